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

export async function letters(cluster) {
  const { memphis } = createRequire(new URL("../../../../app-desktop/src/test/npm/", import.meta.url))("memphis-dev");
  const [station, archive] = [await cluster.station(LETTERS), await cluster.station(LETTERS)];
  const call = async (path, body) => {
    const headers = { "content-type": "application/json", authorization: `Bearer ${cluster.apiToken}` };
    const answer = await fetch(`${cluster.api}/api/console/${path}`, { method: body ? "POST" : "GET", headers, body: JSON.stringify(body) });
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
    return answer.json();
  };
  const list = (query) => call(`deadletters?${new URLSearchParams({ station, ...query })}`);
  const client = await memphis.connect({ host: "127.0.0.1", port: Number(cluster.node.client.split(":")[1]), ...cluster.root, suppressLogs: true });
  const consumer = await giveUpAll(client, station);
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

async function giveUpAll(client, stationName) {
  const producer = await client.producer({ stationName, producerName: "shop" });
  for (let number = 1; number <= LETTERS; number++) {
    const order = { id: `order-${number}x`, amount: `${number % 500}.50`, note: "handle with care ".repeat(26) };
    await producer.produce({ message: Buffer.from(JSON.stringify(order)), asyncProduce: number % 500 !== 0 });
  }
  const consumer = await client.consumer({ stationName, consumerName: "billing", maxAckTimeMs: PATIENCE_MS, batchMaxTimeToWaitMs: 100 });
  await take(consumer, LETTERS, (message, number) => message.deadLetter(CAUSES[number % CAUSES.length]));
  return consumer;
}

async function take(consumer, count, settle) {
  let taken = 0;
  await until(async () => {
    for (const message of (await consumer.fetch({ batchSize: 5000 })) ?? []) settle(message, taken++);
    return taken >= count;
  });
}

async function until(holds) {
  for (const end = Date.now() + PATIENCE_MS; !(await holds()); await sleep(50)) {
    if (Date.now() > end) throw new Error(`not within ${PATIENCE_MS / 1000} s: ${holds}`);
  }
}
