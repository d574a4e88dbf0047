// Drains backlogs with the unmodified npm clients, all at the same time: node drains.cjs PORT '[{"station":…},…]'.
// Prints one line of JSON with the times at which each drain started and caught up, as the client saw them.
//
// backlog         messages on each partition
// perSecond       messages that a producer goes on sending to each partition
// reader          "sdk": the SDK's consume loop, with batchSize, pullIntervalMs, ackMillis and members
//                 "shared": NATS consumers of all partitions with one handler that takes ackMillis
//                 "parallel": the same with one handler for each partition
console.log = console.warn = console.info = console.error;
const { setTimeout: sleep } = require("node:timers/promises");
const { createMemphisInstance } = require("memphis-dev");
const nats = require("nats");

const GROUP = "drain";
const PUBLISHES_IN_FLIGHT = 200;
const port = Number(process.argv[2]);
const connect = () =>
  createMemphisInstance().connect({ host: "127.0.0.1", port, username: "root", password: "memphis", timeoutMs: 60000 });

/** Creates the station, its group and the backlog. Returns a function that publishes to a partition. */
async function fill({ station, backlog }) {
  const connection = await connect();
  await connection.station({ name: station, partitionsNumber: backlog.length });
  const creator = await connect();
  await creator.consumer({ stationName: station, consumerName: "member-0", consumerGroup: GROUP });
  await creator.close();
  const producer = await connection.producer({ stationName: station, producerName: "source" });
  const publish = (index) => producer.produce({ message: Buffer.from("m"), producerPartitionNumber: index + 1, asyncProduce: false });
  for (const [index, count] of backlog.entries()) {
    for (let sent = 0; sent < count; sent += PUBLISHES_IN_FLIGHT) {
      await Promise.all(Array.from({ length: Math.min(PUBLISHES_IN_FLIGHT, count - sent) }, () => publish(index)));
    }
  }
  return publish;
}

async function readWithSdk({ station, batchSize, pullIntervalMs, ackMillis = 0, members = 1 }, onAck) {
  for (let member = 0; member < members; member++) {
    const connection = await connect();
    const consumer = await connection.consumer({
      stationName: station, consumerName: `member-${member}`, consumerGroup: GROUP, batchSize, pullIntervalMs,
    });
    consumer.on("error", console.error);
    consumer.on("message", async (message) => {
      await sleep(ackMillis);
      message.ack();
      onAck(message.message.info);
    });
  }
}

async function readWithNats({ station, backlog, reader, batchSize, ackMillis }, onAck) {
  const connection = await nats.connect({ servers: `127.0.0.1:${port}`, user: "root", pass: "memphis" });
  const handlers = [];
  for (const index of backlog.keys()) {
    const consumer = await connection.jetstream().consumers.get(`${station}$${index + 1}`, GROUP);
    const handler = reader === "shared" ? 0 : index;
    const handle = async (message) => {
      await sleep(ackMillis);
      message.ack();
      onAck(message.info);
    };
    (async () => {
      for await (const message of await consumer.consume({ max_messages: batchSize })) {
        handlers[handler] = (handlers[handler] ?? Promise.resolve()).then(() => handle(message));
        await handlers[handler];
      }
    })().catch(console.error);
  }
}

/** A drain has caught up once it has acknowledged, on each partition, a message with no other behind it. */
async function drain(options, publish) {
  const timers = (options.perSecond ?? []).flatMap((rate, index) =>
    rate > 0 ? [setInterval(() => publish(index).catch(console.error), 1000 / rate)] : []);
  const finished = new Set();
  const startMillis = Date.now();
  await new Promise((resolve, reject) => {
    const read = options.reader === "sdk" ? readWithSdk : readWithNats;
    read(options, ({ stream, pending }) => {
      if (pending === 0 && finished.add(stream).size === options.backlog.length) resolve();
    }).catch(reject);
  });
  timers.forEach(clearInterval);
  return [options.station, { startMillis, endMillis: Date.now() }];
}

(async () => {
  const drains = JSON.parse(process.argv[3]);
  const publishers = [];
  for (const options of drains) publishers.push(await fill(options));
  const times = await Promise.all(drains.map((options, index) => drain(options, publishers[index])));
  process.stdout.write(`${JSON.stringify(Object.fromEntries(times))}\n`, () => process.exit(0));
})().catch((error) => {
  console.error(error);
  process.exit(1);
});
