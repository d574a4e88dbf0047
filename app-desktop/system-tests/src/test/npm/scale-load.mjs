// The clients of ScalingUnderLoadTest: node scale-load.mjs PORT. They publish and consume numbered messages through the
// unmodified SDKs, and retry under the same message ID until each is acknowledged. Commands on stdin, one a line:
//   port N   node 1 has restarted on this port
//   pause    prints the longest wait for an acknowledgement since the last `pause`, after all publishers have progressed
//   finish   stops publishing, checks what was stored and consumed, and exits
import assert from "node:assert";
import readline from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { memphis } from "memphis-dev";
import nats from "nats";

const INTERVAL_MS = 40;
const ACK_WAIT_MS = 5000;
const WINDOW_MS = 3_600_000;
const DRAIN_TIMEOUT_MS = 120_000;
const STATION = "orders";
const PARTITIONS = 2;
const STREAM = "EVENTS";

const reply = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);
console.log = console.warn = console.info = console.error;
// The Memphis SDK does not await some of its own requests.
process.on("unhandledRejection", (error) => console.error("unhandled:", error?.message));

let port = Number(process.argv[2]);
let publishing = true;

async function retry(call) {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      console.error(new Date().toISOString(), error.message);
      await sleep(100);
    }
  }
}

// Opens a client once, and again when its SDK has given up reconnecting.
function reopening(open, isClosed) {
  let opened;
  return async () => {
    const before = (opened ??= retry(open));
    if (isClosed(await before) && opened === before) opened = retry(open);
    return opened;
  };
}

const sdk = reopening(async () => {
  const connection = await memphis.connect({
    host: "127.0.0.1", port, username: "root", password: "memphis", reconnectIntervalMs: 250, maxReconnect: 9, timeoutMs: 10_000,
  });
  await connection.station({ name: STATION, partitionsNumber: PARTITIONS, idempotencyWindowMs: WINDOW_MS });
  const producer = await connection.producer({ stationName: STATION, producerName: "load" });
  const consumer = await connection.consumer({
    stationName: STATION, consumerName: "load", consumerGroup: "load", maxAckTimeMs: ACK_WAIT_MS, maxMsgDeliveries: 10,
  });
  return { broker: connection.brokerManager, producer, consumer };
}, ({ broker }) => broker.isClosed());

const plain = reopening(
  () => nats.connect({ servers: `127.0.0.1:${port}`, user: "root", pass: "memphis", reconnectTimeWait: 250, maxReconnectAttempts: 9 }),
  (connection) => connection.isClosed(),
);

async function readAll(consumer, max, onMessage) {
  for await (const message of await consumer.fetch({ max_messages: max, expires: 1000 })) onMessage(message);
}

const partitionFlow = (partition) => ({
  stream: `${STATION}$${partition}`,
  async publish(number) {
    const { producer } = await sdk();
    await producer.produce({ message: Buffer.from(String(number)), asyncProduce: false, msgId: `id-${number}`, producerPartitionNumber: partition });
  },
  async consume(received) {
    const { consumer } = await sdk();
    for (const message of await consumer.fetch({ batchSize: 100, consumerPartitionNumber: partition })) {
      received(Number(message.getData().toString()), message.getSequenceNumber());
      message.ack();
    }
  },
});

const streamFlow = {
  stream: STREAM,
  async publish(number) {
    await (await plain()).jetstream().publish("events", String(number), { msgID: `id-${number}` });
  },
  async consume(received) {
    await readAll(await (await plain()).jetstream().consumers.get(STREAM, "load"), 100, (message) => {
      received(Number(message.string()), message.seq);
      message.ack();
    });
  },
};

// Message N is published once N - 1 is acknowledged, so it must be stored at sequence N.
async function publish(flow) {
  while (publishing) {
    const start = Date.now();
    await retry(() => flow.publish(flow.acknowledged + 1));
    flow.acknowledged++;
    flow.longestMs = Math.max(flow.longestMs, Date.now() - start);
    await sleep(INTERVAL_MS);
  }
}

async function consume(flow) {
  const received = (number, sequence) => {
    if (number !== sequence) flow.faults.push(`message ${number} was delivered with sequence ${sequence}`);
    if (flow.consumed.has(number)) flow.redelivered++;
    flow.consumed.add(number);
  };
  for (;;) await retry(() => flow.consume(received));
}

async function verify(flow) {
  const deadline = Date.now() + DRAIN_TIMEOUT_MS;
  while (flow.consumed.size < flow.acknowledged && Date.now() < deadline) await sleep(100);
  assert.deepStrictEqual(flow.faults.slice(0, 5), [], flow.stream);
  assert.strictEqual(flow.consumed.size, flow.acknowledged, `messages that the consumer of ${flow.stream} received`);
  const js = (await plain()).jetstream();
  const { state } = await retry(async () => (await js.streams.get(flow.stream)).info());
  assert.strictEqual(state.messages, flow.acknowledged, `messages stored in ${flow.stream}`);
  const reader = await js.consumers.get(flow.stream);
  let read = 0;
  while (read < flow.acknowledged) {
    assert.ok(Date.now() < deadline, `read ${read} of ${flow.acknowledged} messages of ${flow.stream}`);
    await readAll(reader, Math.min(1000, flow.acknowledged - read), (message) => {
      assert.strictEqual(Number(message.string()), ++read, `sequence ${message.seq} of ${flow.stream}`);
    });
  }
  // The IDs must have moved with the stream.
  await retry(() => flow.publish(1));
  const after = await retry(async () => (await js.streams.get(flow.stream)).info());
  assert.strictEqual(after.state.messages, flow.acknowledged, `messages in ${flow.stream} after repeating the first`);
  return { stream: flow.stream, acknowledged: flow.acknowledged, redelivered: flow.redelivered };
}

async function longestPause(flows) {
  const before = flows.map((flow) => flow.acknowledged);
  while (flows.some((flow, index) => flow.acknowledged < before[index] + 5)) await sleep(50);
  const longestMs = Math.max(...flows.map((flow) => flow.longestMs));
  flows.forEach((flow) => (flow.longestMs = 0));
  return { longestMs };
}

async function main() {
  const manager = await (await plain()).jetstreamManager();
  await manager.streams.add({ name: STREAM, subjects: ["events"], duplicate_window: nats.nanos(WINDOW_MS) });
  await manager.consumers.add(STREAM, { durable_name: "load", ack_policy: nats.AckPolicy.Explicit, ack_wait: nats.nanos(ACK_WAIT_MS) });
  const flows = [partitionFlow(1), partitionFlow(2), streamFlow].map((flow) => ({
    ...flow, acknowledged: 0, longestMs: 0, redelivered: 0, consumed: new Set(), faults: [],
  }));
  const publishers = flows.map(publish);
  flows.forEach(consume);
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, argument] = line.split(" ");
    if (command === "port") {
      port = Number(argument);
      reply({});
    } else if (command === "pause") {
      reply(await longestPause(flows));
    } else {
      publishing = false;
      await Promise.all(publishers);
      reply({ streams: await Promise.all(flows.map(verify)) });
    }
  }
}

await main().catch((error) => reply({ error: error.message }));
process.exit(0);
