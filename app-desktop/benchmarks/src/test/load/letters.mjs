// The npm client gives up 100,000 messages in a burst; they are listed, searched, mended and sent again.
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { table } from "./cluster.mjs";

const LETTERS = 100000;
const ROUNDS = 5;
/// One for each round of sending: to a station, then to the group.
const CAUSES = ["amount", "region", "customer", "currency", "street", "city", "weight", "colour", "coupon", "carrier"].map((field) => `no ${field}`);
const PER_CAUSE = LETTERS / CAUSES.length;
const PATIENCE_MS = 600000;

async function open(cluster) {
  const { memphis } = createRequire(new URL("../../../../system-tests/src/test/npm/", import.meta.url))("memphis-dev");
  const [station, archive] = [await cluster.station(LETTERS), await cluster.station(LETTERS)];
  const call = cluster.ask;
  const list = (query) => call(`deadletters?${new URLSearchParams({ station, ...query })}`);
  const client = await memphis.connect({ host: "127.0.0.1", port: Number(cluster.node.client.split(":")[1]), ...cluster.root, suppressLogs: true });
  return { station, archive, call, list, client };
}

export async function letters(cluster) {
  const { station, archive, call, list, client } = await open(cluster);
  const consumer = await fill(client, station, LETTERS);
  await take(consumer, LETTERS, (message, number) => message.deadLetter(CAUSES[number % CAUSES.length]));
  await until(async () => (await list()).total >= LETTERS);
  const { total } = await list();

  const rows = [["", "best ms", "worst ms", "CPU ms of gateway and broker, best round"]];
  const best = async (name, work) => {
    const cpuMillis = () => Object.values(cluster.usage()).reduce((sum, part) => sum + part.cpuMicros / 1000, 0);
    const rounds = [];
    for (let round = 0; round < ROUNDS; round++) {
      const [cpu, start] = [cpuMillis(), performance.now()];
      await work(round);
      rounds.push([performance.now() - start, cpuMillis() - cpu]);
    }
    rounds.sort(([one], [other]) => one - other);
    rows.push([name, ...[rounds[0][0], rounds.at(-1)[0], rounds[0][1]].map(Math.round)]);
    return rounds[0][0];
  };
  const lists = [];
  for (const query of [{}, { cause: CAUSES[0] }, { group: "billing" }, { text: "order-777x" }, { text: "nowhere" }, { text: "order" }]) {
    lists.push(await best(`list ${JSON.stringify(query)}`, () => list(query)));
  }
  const resend = async (cause, toStation) => {
    const { id } = await call("jobs", { kind: "resend-dead-letters", station, cause, toStation, edits: ["amount=number(amount)"] });
    if (!toStation) await take(consumer, PER_CAUSE, (message) => message.ack());
    await until(async () => (await call(`jobs/${id}`)).done === PER_CAUSE);
  };
  const sendings = [
    await best(`${PER_CAUSE} mended, to a station`, (round) => resend(CAUSES[round], archive)),
    await best(`${PER_CAUSE} mended, to the group`, (round) => resend(CAUSES[ROUNDS + round])),
  ].map((millis) => Math.round((PER_CAUSE * 1000) / millis));
  table(rows);
  await until(async () => (await list()).total === 0);
  await client.close();
  return [
    [`${LETTERS} given up, ${total} listed`, total === LETTERS],
    ["each list under 200 ms", Math.max(...lists) < 200],
    [`more than 2,000 a second are sent again: ${sendings.join(" and ")}`, Math.min(...sendings) > 2000],
  ];
}

/// PostgreSQL is killed ten times while letters are made; gateway and node half-way through sending 10,000 again.
export async function kills(cluster) {
  const { station, archive, call, list, client } = await open(cluster);
  const ways = [archive, undefined].flatMap((toStation) => ["gateway", "node"].map((victim) => ({ toStation, victim })));
  const count = ways.length * PER_CAUSE;
  const answered = (ask) => until(() => ask().catch(() => false));
  const consumer = await fill(client, station, count);
  for (let kill = 0, made = 0; kill < 10; kill++) {
    await take(consumer, count / 10, (message) => message.deadLetter(CAUSES[made++ % ways.length]));
    await answered(async () => (await list()).total > made - count / 10);
    process.kill(cluster.postgresPid(), "SIGKILL");
  }
  await answered(async () => (await list()).total >= count);
  const { total } = await list();
  const results = [[`PostgreSQL killed ten times: ${count} given up, ${total} listed`, total === count]];

  const acknowledged = new Set();
  const acknowledge = async () => {
    const messages = (await consumer.fetch({ batchSize: 1000 }).catch(() => [])) ?? [];
    for (const message of messages) {
      acknowledged.add(message.getDataAsJson().id);
      message.ack();
    }
    return messages.length;
  };
  const stored = async () => (await answered(() => call(`stations/${archive}/messages?limit=1`))).messages[0]?.sequence ?? 0;
  for (const [round, { toStation, victim }] of ways.entries()) {
    const [cause, { pids }, before] = [CAUSES[round], await cluster.status(), await stored()];
    acknowledged.clear();
    const { id } = await call("jobs", { kind: "resend-dead-letters", station, cause, toStation, edits: ["amount=number(amount)"], itemsPerSecond: 2000 });
    const job = () => acknowledge().then(() => answered(() => call(`jobs/${id}`)));
    await until(async () => (await job()).done >= PER_CAUSE / 2);
    process.kill(pids[victim === "gateway" ? 0 : 1], "SIGKILL");
    await until(async () => (await job()).state !== "running");
    await until(async () => (await acknowledge()) === 0);
    const listed = (await list({ cause })).total;
    const arrived = toStation ? (await stored()) - before : acknowledged.size;
    // An acknowledgement can die with its node: that letter stays listed.
    const holds = toStation ? arrived + listed === PER_CAUSE : arrived + listed >= PER_CAUSE;
    results.push([`${victim} killed: of ${PER_CAUSE}, ${arrived} ${toStation ? "stored" : "acknowledged"} and ${listed} still listed`, holds]);
  }
  await client.close();
  return results;
}

/// A consumer for whom so many messages wait.
async function fill(client, stationName, count) {
  const producer = await client.producer({ stationName, producerName: "shop" });
  for (let number = 1; number <= count; number++) {
    const order = { id: `order-${number}x`, amount: `${number % 500}.50`, note: "handle with care ".repeat(26) };
    await producer.produce({ message: Buffer.from(JSON.stringify(order)), asyncProduce: number % 500 !== 0 });
  }
  return client.consumer({ stationName, consumerName: "billing", maxAckTimeMs: PATIENCE_MS, batchMaxTimeToWaitMs: 100 });
}

async function take(consumer, count, settle) {
  let taken = 0;
  await until(async () => {
    for (const message of (await consumer.fetch({ batchSize: Math.min(5000, count - taken) })) ?? []) settle(message, taken++);
    return taken >= count;
  });
}

async function until(holds) {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(50)) {
    const seen = await holds();
    if (seen) return seen;
    if (Date.now() > end) throw new Error(`not within ${PATIENCE_MS / 1000} s: ${holds}`);
  }
}
