// The load of installers/try: node numbered.mjs send|read FOLDER. FOLDER has the cluster's ready line in ready.json.
//   send   numbered messages to three replicas, 5,500 a second, each until it is acknowledged. Makes the file `sending`
//          when it is under way and ends when that is gone; the file `sent` has the count of all runs.
//   read   fails unless the stream has each of those numbers, once.
import assert from "node:assert";
import fs from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import nats from "nats";

// A rate stays below what is offered, and 5,000 are to be shown.
const PER_SECOND = 5500;
const UNANSWERED_MAX = 5000;
const AGAIN_AFTER_SECONDS = 5;
const PATIENCE_MS = 300_000;
const STREAM = "NUMBERED";

const [verb, folder] = process.argv.slice(2);
process.chdir(folder);
const before = fs.existsSync("sent") ? Number(fs.readFileSync("sent", "utf8")) : 0;
const connection = await nats.connect({
  servers: JSON.parse(fs.readFileSync("ready.json", "utf8")).nodes.map((node) => node.client),
  user: "root",
  pass: "memphis",
  maxReconnectAttempts: -1,
  reconnectTimeWait: 250,
  noAsyncTraces: true,
});
const js = connection.jetstream();

// Nodes come and go during the trial.
async function insist(call) {
  const giveUp = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (Date.now() > giveUp) throw error;
      await sleep(500);
    }
  }
}

async function send() {
  if (before === 0) {
    const manager = await connection.jetstreamManager();
    await manager.streams.add({ name: STREAM, num_replicas: 3, duplicate_window: nats.nanos(PATIENCE_MS) });
  }
  const began = Date.now();
  const seconds = () => (Date.now() - began) / 1000;
  const inbox = nats.createInbox();
  // By number, in the order in which they were last sent.
  const unanswered = new Map();
  let sent = 0;
  let longestWait = 0;
  // A promise and a timer for each message, as `js.publish` makes them, would cost more than the brokers' work.
  function publish(number, firstAt) {
    const headers = nats.headers();
    headers.set("Nats-Msg-Id", number);
    unanswered.delete(number);
    unanswered.set(number, { firstAt, lastAt: seconds() });
    connection.publish(STREAM, number.padEnd(128), { headers, reply: `${inbox}.${number}` });
  }
  connection.subscribe(`${inbox}.*`, {
    callback(_, answer) {
      const number = answer.subject.slice(inbox.length + 1);
      if (unanswered.has(number) && answer.data.length > 0 && !answer.json().error) {
        longestWait = Math.max(longestWait, seconds() - unanswered.get(number).firstAt);
        unanswered.delete(number);
      }
    },
  });
  async function sendWhile(goesOn, mayBegin = true) {
    while (goesOn()) {
      const now = seconds();
      for (const [number, { firstAt, lastAt }] of unanswered) {
        if (now - lastAt < AGAIN_AFTER_SECONDS) break;
        assert.ok(now - firstAt < PATIENCE_MS / 1000, `message ${number} was never acknowledged`);
        publish(number, firstAt);
      }
      while (mayBegin && sent < now * PER_SECOND && unanswered.size < UNANSWERED_MAX) publish(String(before + sent++), now);
      await sleep(10);
    }
  }
  await sendWhile(() => sent - unanswered.size < 2 * PER_SECOND);
  fs.writeFileSync("sending", "");
  await sendWhile(() => fs.existsSync("sending"));
  await sendWhile(() => unanswered.size > 0, false);
  fs.writeFileSync("sent", String(before + sent));
  console.log(`${sent} messages acknowledged in ${seconds().toFixed(1)} s: ${Math.round(sent / seconds())} a second`);
  console.log(`the longest wait for an acknowledgement was ${longestWait.toFixed(1)} s`);
  console.log(`sending took ${((process.cpuUsage().user + process.cpuUsage().system) / 1e6).toFixed(1)} CPU s`);
}

async function read() {
  setTimeout(() => assert.fail("the messages did not all come"), PATIENCE_MS);
  const { state } = await insist(async () => (await js.streams.get(STREAM)).info());
  assert.strictEqual(state.messages, before, `${before} were acknowledged, ${state.messages} are stored`);
  const missing = new Set(Array(before).keys());
  const consumer = await js.consumers.get(STREAM);
  for await (const message of await consumer.consume({ max_messages: 5000 })) {
    assert.ok(missing.delete(Number(message.string())), `message ${message.seq} was not sent, or is there twice`);
    if (missing.size === 0) break;
  }
  assert.strictEqual(missing.size, 0);
  console.log(`${before} messages read: none lost, none twice`);
}

await { send, read }[verb]();
await connection.close();
process.exit(0);
