// The unmodified clients of each protocol, behind one interface.
//
// A publisher has `publish(message)`, which resolves when the broker has confirmed it, and `close()`.
// A member has `next()` and `close()`. A delivery has `id`, `ack()`, `reject()` and, if the protocol can, `retry()`.
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import grpc from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import amqp from "amqplib";
import { createMemphisInstance } from "memphis-dev";
import mqtt from "mqtt";
import nats from "nats";
import { TIMEOUT_MS } from "./cluster.mjs";

const HOST = "127.0.0.1";
const ACK_WAIT_MS = 4000;
const POLL_MS = 1000;
const MQTT_UNSPECIFIED_ERROR = 0x80;
const PROTO = "../../../../../../broker-engine/protocols/grpc/src/main/protobuf/stationmaster/v1/broker.proto";
const { Broker } = grpc.loadPackageDefinition(loadSync(fileURLToPath(new URL(PROTO, import.meta.url)))).stationmaster.v1;

const payloadOf = ({ id, key, padding }) => Buffer.from(JSON.stringify({ id, key, padding }));
const idOf = (payload) => JSON.parse(Buffer.from(payload)).id;

const connectSdk = ({ port, login }) => createMemphisInstance().connect({ host: HOST, port, ...login, reconnect: false, timeoutMs: TIMEOUT_MS });
const connectNats = ({ port, login }) => nats.connect({ servers: `${HOST}:${port}`, user: login.username, pass: login.password, reconnect: false, timeout: TIMEOUT_MS });
const mqttClient = ({ port, login }, options) => mqtt.connect(`mqtt://${HOST}:${port}`, { ...login, protocolVersion: 5, reconnectPeriod: 0, connectTimeout: TIMEOUT_MS, ...options })
  .on("error", () => {});

export async function connectAmqp({ port, login }) {
  const connection = await amqp.connect({ hostname: HOST, port, ...login });
  const channel = await connection.on("error", () => {}).createConfirmChannel();
  return { channel: channel.on("error", () => {}), close: () => channel.close().finally(() => connection.close()) };
}

function connectGrpc({ port, login }) {
  const metadata = new grpc.Metadata();
  metadata.set("authorization", `Basic ${Buffer.from(`${login.username}:${login.password}`).toString("base64")}`);
  const options = { "grpc.use_local_subchannel_pool": 1, "grpc.enable_http_proxy": 0 };
  return { broker: new Broker(`${HOST}:${port}`, grpc.credentials.createInsecure(), options), metadata };
}

/** The groups of MQTT and gRPC have an ack wait of 30 s, which a message can wait for after a restart or a reset. */
export async function shortenAckWait(target) {
  const connection = await connectNats(target);
  const manager = await connection.jetstreamManager({ timeout: TIMEOUT_MS });
  await manager.consumers.update(`${target.station}$1`, target.group, { ack_wait: nats.nanos(ACK_WAIT_MS) });
  await connection.close();
}

export const publishers = {
  async sdk(target) {
    const connection = await connectSdk(target);
    const producer = await connection.producer({ stationName: target.station, producerName: "publisher" });
    return {
      publish: (message) => producer.produce({ message: payloadOf(message), asyncProduce: false, ackWaitSec: TIMEOUT_MS / 1000 }),
      close: () => connection.close(),
    };
  },

  async nats(target) {
    const connection = await connectNats(target);
    return {
      publish: (message) => connection.jetstream().publish(`${target.station}$1.final`, payloadOf(message), { timeout: TIMEOUT_MS }),
      close: () => connection.close(),
    };
  },

  async amqp(target) {
    const { channel, close } = await connectAmqp(target);
    const publish = (message) => {
      channel.sendToQueue(target.station, payloadOf(message), { priority: message.priority, expiration: message.expiration });
      return channel.waitForConfirms();
    };
    return { publish, close };
  },

  async mqtt(target) {
    const client = mqttClient(target, {});
    await once(client, "connect");
    return {
      publish: (message) => client.publishAsync(`${target.station}/${message.key}`, payloadOf(message), { qos: 1 }),
      close: () => client.endAsync(),
    };
  },

  async grpc(target) {
    const { broker, metadata } = connectGrpc(target);
    const publish = (message) => new Promise((resolve, reject) => {
      broker.publish({ station: target.station, messages: [{ payload: payloadOf(message) }] }, metadata, (error, response) => (
        response?.results[0].stored ? resolve() : reject(error ?? new Error(JSON.stringify(response)))));
    });
    return { publish, close: async () => broker.close() };
  },
};

/** The deliveries that a client was sent and the test has not taken yet. */
function inbox() {
  const deliveries = [];
  let wake = () => {};
  return {
    add(delivery) {
      deliveries.push(delivery);
      wake();
    },
    async next() {
      if (deliveries.length === 0) await new Promise((resolve) => { wake = resolve; setTimeout(resolve, POLL_MS); });
      return deliveries.shift();
    },
  };
}

async function joinMqtt(target, filter, options, properties) {
  const { add, next } = inbox();
  const client = mqttClient(target, {
    ...options,
    properties: { receiveMaximum: 1, ...properties },
    // MQTT.js reads no further packet until a message is acknowledged.
    customHandleAcks: (topic, payload, packet, done) => add({ id: idOf(payload), ack: () => done(0), reject: () => done(MQTT_UNSPECIFIED_ERROR) }),
  });
  const [connack] = await once(client, "connect");
  // A delivery can arrive first, and holds up the SUBACK.
  if (!connack.sessionPresent) await Promise.race([client.subscribeAsync(filter, { qos: 1 }), once(client, "packetreceive")]);
  return { next, close: () => client.endAsync() };
}

/** Each creates its group if that is missing. `next()` resolves to undefined if nothing came for a second. */
export const members = {
  async sdk(target) {
    const connection = await connectSdk(target);
    const consumer = await connection.consumer({
      stationName: target.station, consumerName: "worker", consumerGroup: target.group,
      batchMaxTimeToWaitMs: POLL_MS, maxAckTimeMs: ACK_WAIT_MS, maxMsgDeliveries: 10,
    });
    const next = async () => {
      const [message] = await consumer.fetch({ batchSize: 1 });
      return message && { id: idOf(message.getData()), ack: () => message.ack(), reject: () => message.deadLetter("invalid"), retry: () => message.nack() };
    };
    return { next, destroy: () => consumer.destroy(), close: () => connection.brokerManager.flush().then(() => connection.close()) };
  },

  async nats(target) {
    const connection = await connectNats(target);
    const stream = `${target.station}$1`;
    const open = () => connection.jetstream({ timeout: TIMEOUT_MS }).consumers.get(stream, target.group);
    const consumer = await open().catch(async () => {
      const manager = await connection.jetstreamManager({ timeout: TIMEOUT_MS });
      await manager.consumers.add(stream, { durable_name: target.group, ack_policy: "explicit", ack_wait: nats.nanos(ACK_WAIT_MS) });
      return open();
    });
    const next = async () => {
      const message = await consumer.next({ expires: POLL_MS });
      return message && { id: idOf(message.data), ack: () => message.ack(), reject: () => message.term("invalid"), retry: () => message.nak() };
    };
    return { next, close: () => connection.flush().then(() => connection.close()) };
  },

  async amqp(target) {
    const { channel, close } = await connectAmqp(target);
    const { add, next } = inbox();
    await channel.prefetch(1);
    await channel.consume(target.group === "amqp" ? target.station : `${target.station}/${target.group}`, (message) => message && add({
      id: idOf(message.content), ack: () => channel.ack(message), reject: () => channel.reject(message, false), retry: () => channel.reject(message, true),
    }));
    return { next, close };
  },

  mqtt: (target) => joinMqtt(target, `$share/${target.group}/${target.station}/#`, {}, {}),

  /** A persistent MQTT session, whose group is `mqtt-` and its client ID. */
  session: (target) => joinMqtt(
    target, `${target.station}/#`, { clientId: target.group.replace("mqtt-", ""), clean: false }, { sessionExpiryInterval: 86400 }),

  async grpc(target) {
    const { broker, metadata } = connectGrpc(target);
    const { add, next } = inbox();
    const call = broker.consume(metadata).on("error", () => {});
    const settle = (id, action) => call.write({ settle: { deliveryIds: [id], action } });
    call.on("data", (response) => response.deliveries?.deliveries.forEach(({ id, message }) => add({
      id: idOf(message.payload), ack: () => settle(id, "ACTION_ACK"), reject: () => settle(id, "ACTION_REJECT"), retry: () => settle(id, "ACTION_RETRY"),
    })));
    call.write({ join: { station: target.station, group: target.group, credit: 1 } });
    await once(call, "data");
    return { next, close: () => once(call.end(), "status").finally(() => broker.close()) };
  },
};
