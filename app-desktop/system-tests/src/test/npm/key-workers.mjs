// Eight workers of one group, each with its own connection of an unmodified client:
//   node key-workers.mjs sdk|nats|amqp PORT,PORT STATION ACK_WAIT_MS WORK_MS_MAX CRASH_RATE
// A worker takes a random time for each message, and fails some. The log on stdout has "ready", then "start PAYLOAD" when
// a worker receives a message and "done PAYLOAD" just before its ack. The program ends with stdin.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import amqp from "amqplib";
import { createMemphisInstance } from "memphis-dev";
import nats from "nats";

const WORKERS = 8;
const PREFETCH = 4;
const RETRY_RATE = 0.05;
const HOST = "127.0.0.1";
const LOGIN = { username: "root", password: "memphis" };

const [protocol, portList, station, ...numbers] = process.argv.slice(2);
const [ackWaitMs, workMsMax, crashRate] = numbers.map(Number);
const ports = portList.split(",").map(Number);

const log = (line) => process.stdout.write(`${line}\n`);
console.log = console.warn = console.info = console.error;
// The Memphis SDK does not await some of its own requests.
process.on("unhandledRejection", (error) => console.error("unhandled:", error?.message));

// Each joins the group, sets `session.close`, and calls `session.end` when its connection is lost.
const joins = {
  async sdk(port, name, session) {
    const connection = await createMemphisInstance().connect({ host: HOST, port, ...LOGIN, reconnectIntervalMs: 250, maxReconnect: 9, timeoutMs: 30_000 });
    session.close = () => connection.close();
    connection.brokerManager.closed().then(session.end);
    const consumer = await connection.consumer({
      stationName: station, consumerName: name, consumerGroup: "sdk",
      batchSize: PREFETCH, pullIntervalMs: 150, maxAckTimeMs: ackWaitMs, maxMsgDeliveries: 10,
    });
    session.close = () => {
      consumer.stop();
      return connection.close();
    };
    consumer.on("error", (error) => console.error(name, error.message));
    consumer.on("message", (message) => handle(session, message.getData(), {
      ack: () => message.ack(),
      retry: (delayMs) => (delayMs > 0 ? message.delay(delayMs) : message.nack()),
    }));
  },

  async nats(port, name, session) {
    const connection = await nats.connect({
      servers: `${HOST}:${port}`, name, user: LOGIN.username, pass: LOGIN.password, reconnectTimeWait: 250, maxReconnectAttempts: -1,
    });
    session.close = () => connection.close();
    connection.closed().then(session.end);
    const consumer = await connection.jetstream().consumers.get(`${station}$1`, "nats");
    const work = async () => {
      while (!session.isOver) {
        const message = await consumer.next({ expires: 2000 }).catch(() => sleep(100));
        if (message) await handle(session, message.data, { ack: () => message.ack(), retry: (delayMs) => message.nak(delayMs) });
      }
    };
    Array.from({ length: PREFETCH }, work);
  },

  async amqp(port, name, session) {
    const connection = await amqp.connect({ hostname: HOST, port, ...LOGIN }, { clientProperties: { connection_name: name } });
    session.close = () => connection.close();
    connection.on("error", session.end).on("close", session.end);
    const channel = await connection.createChannel();
    channel.on("error", session.end).on("close", session.end);
    await channel.assertQueue(station);
    await channel.prefetch(PREFETCH);
    await channel.consume(station, (message) => (message === null ? session.end() : handle(session, message.content, {
      ack: () => channel.ack(message),
      retry: () => channel.nack(message),
    })));
  },
};

async function handle(session, data, { ack, retry }) {
  if (session.isOver) return;
  const payload = Buffer.from(data).toString();
  log(`start ${payload}`);
  await sleep(Math.random() * workMsMax);
  if (session.isOver) return;
  const roll = Math.random();
  if (roll < crashRate) {
    session.end();
  } else if (roll < RETRY_RATE) {
    retry(Math.random() < 0.5 ? 0 : 100);
  } else {
    log(`done ${payload}`);
    ack();
  }
}

// A worker whose session ends forgets what it holds and joins again, at the next node.
async function runWorker(number, onJoined) {
  for (let attempt = number; ; attempt++) {
    const session = { isOver: false, close: async () => {} };
    const ended = new Promise((resolve) => {
      session.end = () => {
        session.isOver = true;
        resolve();
      };
    });
    try {
      await joins[protocol](ports[attempt % ports.length], `${protocol}-${number}`, session);
      onJoined();
      await ended;
    } catch (error) {
      console.error(`${protocol}-${number} cannot join: ${error.message}`);
      session.end();
    }
    Promise.resolve().then(session.close).catch(() => {});
    await sleep(200);
  }
}

once(process.stdin.resume(), "end").then(() => process.exit(0));
for (let number = 0; number < WORKERS; number++) {
  await new Promise((resolve) => runWorker(number, resolve));
}
log("ready");
