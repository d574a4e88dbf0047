// MQTT and AMQP clients for the end-to-end tests: protocols.mjs COMMAND MQTT_PORT AMQP_PORT STATION
import assert from "node:assert/strict";
import { once } from "node:events";
import amqp from "amqplib";
import mqtt from "mqtt";

const [command, mqttPort, amqpPort, station] = process.argv.slice(2);
const login = { username: "root", password: "memphis" };
const connectMqtt = (name, options = {}) => mqtt.connect({
  host: "127.0.0.1", port: Number(mqttPort), protocolVersion: 5, clientId: `${station}-${name}`, ...login, ...options,
});
const connectAmqp = () => amqp.connect(
  { hostname: "127.0.0.1", port: Number(amqpPort), ...login },
  { clientProperties: { connection_name: `${station}-worker` } },
);

const commands = {
  /** Publishes four messages, prints "ready" once all are consumed, and stays connected until stdin ends. */
  async hold() {
    const watcher = connectMqtt("watcher", { clean: false, properties: { sessionExpiryInterval: 600 } });
    const watched = new Promise(resolve => watcher.on("message", (_, payload) => `${payload}` === "third" && resolve()));
    await watcher.subscribeAsync(`${station}/room1/+`, { qos: 1 });

    const sensor = connectMqtt("sensor");
    await sensor.publishAsync(`${station}/room1/temp`, "first", { qos: 1 });
    await sensor.publishAsync(`${station}/room2/temp`, "second", { qos: 1, retain: true });
    await sensor.publishAsync(`${station}/room1/temp`, "third", { qos: 1 });

    const worker = await connectAmqp();
    const channel = await worker.createConfirmChannel();
    await channel.assertExchange(`${station}-events`, "fanout");
    await channel.assertQueue(`${station}/billing`);
    channel.publish("", station, Buffer.from("fourth"));
    await channel.waitForConfirms();
    const consumed = new Promise((resolve, reject) => {
      channel.consume(`${station}/billing`, message => {
        channel.ack(message);
        if (`${message.content}` === "fourth") resolve();
      }).catch(reject);
    });

    await Promise.all([watched, consumed]);
    console.log("ready");
    await once(process.stdin.resume(), "end");
    await Promise.all([watcher.endAsync(), sensor.endAsync(), worker.close()]);
  },

  /** Checks that the session, the retained message and the exchange of `hold` still exist. */
  async check() {
    const watcher = connectMqtt("watcher", { clean: false, properties: { sessionExpiryInterval: 600 } });
    const [connack] = await once(watcher, "connect");
    assert.equal(connack.sessionPresent, true);

    const reader = connectMqtt("reader");
    const retained = once(reader, "message");
    await reader.subscribeAsync(`${station}/room2/#`, { qos: 1 });
    assert.equal(`${(await retained)[1]}`, "second");

    const worker = await connectAmqp();
    await (await worker.createChannel()).checkExchange(`${station}-events`);
    await Promise.all([watcher.endAsync(), reader.endAsync(), worker.close()]);
  },
};

await commands[command]();
