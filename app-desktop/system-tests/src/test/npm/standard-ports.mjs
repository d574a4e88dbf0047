// The clients of StandardPortsTest: node standard-ports.mjs CLIENT WEBSOCKET MQTT AMQP GRPC. Each knows one port, publishes
// numbered messages to its own station until they are confirmed, and consumes them. Commands on stdin, one a line:
//   progress   waits until all flows have moved on, connects a new client of each protocol at the first attempt, and
//              prints the number of lost connections so far and the node that accepted the new NATS client
//   finish     stops publishing, and waits until every confirmed message has been consumed
import { once } from "node:events";
import http2 from "node:http2";
import readline from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import amqp from "amqplib";
import { memphis } from "memphis-dev";
import mqtt from "mqtt";
import nats from "nats";
import WebSocket from "ws";

const PAUSE_MS = 100;
const ACK_WAIT_MS = 2000;
const TIMEOUT_MS = 120_000;
const host = "127.0.0.1";
const login = { username: "root", password: "memphis" };
const [clientPort, webSocketPort, mqttPort, amqpPort, grpcPort] = process.argv.slice(2).map(Number);

const reply = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);
console.log = console.warn = console.info = console.error;
// The Memphis SDK does not await some of its own requests.
process.on("unhandledRejection", (error) => console.error("unhandled:", error?.message));

let publishing = true;
let disconnects = 0;

async function retry(call) {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      console.error(new Date().toISOString(), error.message);
      await sleep(PAUSE_MS);
    }
  }
}

async function forever(call) {
  for (;;) await retry(call);
}

async function countDisconnects(connection) {
  for await (const status of connection.status()) if (status.type === nats.Events.Disconnect) disconnects++;
}

const connectNats = () => nats.connect({
  servers: `${host}:${clientPort}`, user: login.username, pass: login.password, ignoreClusterUpdates: true, reconnectTimeWait: 250,
});
const connectMqtt = (options) => mqtt.connectAsync({ host, port: mqttPort, protocolVersion: 5, ...login, ...options });
const connectAmqp = () => amqp.connect({ hostname: host, port: amqpPort, ...login });

// Each takes a callback for the consumed numbers, and returns a function that publishes one.
const clients = {
  async sdk(received) {
    const connection = await memphis.connect({ host, port: clientPort, ...login, reconnectIntervalMs: 250, timeoutMs: 30_000 });
    countDisconnects(connection.brokerManager);
    const producer = await connection.producer({ stationName: "sdk", producerName: "load" });
    const consumer = await connection.consumer({
      stationName: "sdk", consumerName: "load", maxAckTimeMs: ACK_WAIT_MS, maxMsgDeliveries: 10, batchMaxTimeToWaitMs: 1000,
    });
    forever(async () => {
      for (const message of await consumer.fetch({ batchSize: 100 })) {
        received(message.getData());
        message.ack();
      }
      await sleep(PAUSE_MS);
    });
    return (text) => producer.produce({ message: Buffer.from(text), asyncProduce: false });
  },

  async nats(received) {
    const connection = await connectNats();
    countDisconnects(connection);
    const manager = await connection.jetstreamManager();
    await manager.streams.add({ name: "EVENTS", subjects: ["events"], num_replicas: 3 });
    await manager.consumers.add("EVENTS", { durable_name: "load", ack_policy: nats.AckPolicy.Explicit, ack_wait: nats.nanos(ACK_WAIT_MS) });
    const consumer = await connection.jetstream().consumers.get("EVENTS", "load");
    forever(async () => {
      for await (const message of await consumer.fetch({ max_messages: 100, expires: 1000 })) {
        received(message.string());
        message.ack();
      }
    });
    return (text) => connection.jetstream().publish("events", text);
  },

  async mqtt(received) {
    const client = await connectMqtt({ clientId: "load", clean: false, reconnectPeriod: 250, reconnectOnConnackError: true, properties: { sessionExpiryInterval: 600 } });
    client.on("close", () => disconnects++).on("error", (error) => console.error(error.message));
    client.on("message", (_, payload) => received(payload));
    await client.subscribeAsync("sensors/+", { qos: 1 });
    return (text) => client.publishAsync("sensors/temperature", text, { qos: 1 });
  },

  // amqplib leaves reconnecting to the application.
  async amqp(received) {
    let opened;
    const open = async () => {
      const connection = await connectAmqp();
      connection.on("error", (error) => console.error(error.message));
      try {
        const channel = await connection.createConfirmChannel();
        channel.on("error", (error) => console.error(error.message));
        await channel.assertQueue("tasks");
        await channel.consume("tasks", (message) => {
          received(message.content);
          channel.ack(message);
        });
        channel.once("close", () => {
          disconnects++;
          opened = retry(open);
        });
        return channel;
      } catch (error) {
        connection.close().catch(() => {});
        throw error;
      }
    };
    await (opened = open());
    return async (text) => {
      const channel = await opened;
      await new Promise((resolve, reject) => {
        channel.sendToQueue("tasks", Buffer.from(text), { persistent: true }, (error) => (error ? reject(error) : resolve()));
      });
    };
  },
};

async function startFlow(name) {
  const flow = { name, confirmed: 0, consumed: new Set() };
  const publish = await clients[name]((payload) => flow.consumed.add(Number(`${payload}`)));
  flow.done = (async () => {
    while (publishing) {
      await retry(() => publish(String(flow.confirmed + 1)));
      flow.confirmed++;
      await sleep(PAUSE_MS);
    }
  })();
  return flow;
}

async function awaitConsumed(flow, count) {
  const deadline = Date.now() + TIMEOUT_MS;
  for (let number = 1; number <= count; number++) {
    while (!flow.consumed.has(number)) {
      if (Date.now() > deadline) throw new Error(`${flow.name}: message ${number} was not consumed; ${flow.confirmed} are confirmed`);
      await sleep(PAUSE_MS);
    }
  }
}

async function connectNewClients() {
  const plain = await connectNats();
  const server = plain.info.server_name;
  const webSocket = new WebSocket(`ws://${host}:${webSocketPort}`);
  const grpc = http2.connect(`http://${host}:${grpcPort}`);
  await Promise.all([
    plain.close(),
    once(webSocket, "message").then(() => webSocket.close()),
    once(grpc, "remoteSettings").then(() => grpc.close()),
    connectMqtt({ reconnectPeriod: 0 }).then((client) => client.endAsync()),
    connectAmqp().then((connection) => connection.close()),
  ]);
  return server;
}

async function main() {
  const flows = await Promise.all(Object.keys(clients).map(startFlow));
  for await (const command of readline.createInterface({ input: process.stdin })) {
    if (command === "progress") {
      await Promise.all(flows.map((flow) => awaitConsumed(flow, flow.confirmed + 3)));
      reply({ server: await connectNewClients(), disconnects });
    } else {
      publishing = false;
      await Promise.all(flows.map((flow) => flow.done.then(() => awaitConsumed(flow, flow.confirmed))));
      reply(Object.fromEntries(flows.map((flow) => [flow.name, flow.confirmed])));
    }
  }
}

await main().catch((error) => reply({ error: error.message }));
process.exit(0);
