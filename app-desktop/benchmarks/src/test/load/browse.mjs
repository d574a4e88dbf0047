// Large stations are searched and opened, by the requests that the console makes.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { rounds, table, timed } from "./cluster.mjs";
import { fill } from "./wire.mjs";

const SEARCHED = 1000000;
const DEEP = 20000000;
const RATE = 5000;

const page = (cluster, station, query) => cluster.ask(`stations/${station}/messages?${new URLSearchParams(query)}`);

/// 512 bytes, with the field that is looked for at their end.
function order(id) {
  const items = [1, 2, 3].map((place) => ({ sku: `TK-${(id * place) % 977}`, quantity: place, price: 19.5 }));
  const text = (note) => JSON.stringify({ id, customer: { name: "Ada Lovelace", city: "London" }, items, note, amount: id % 10000 });
  return text("n".repeat(512 - text("").length));
}

export async function search(cluster, { seconds = 10 }) {
  await fill(cluster, "searched", SEARCHED, order);
  const all = async () => {
    const begun = performance.now();
    let [from, looked, found, longest, first] = ["newest", 0, 0, 0];
    while (from) {
      const answer = await timed(cluster, () => page(cluster, "searched", { from, where: "amount = 7" }));
      from = answer.next;
      looked += answer.searched.looked;
      found += answer.messages.length;
      longest = Math.max(longest, answer.millis);
      if (found) first ??= performance.now() - begun;
    }
    if (looked !== SEARCHED || found !== SEARCHED / 10000) throw new Error(`${found} found among ${looked}`);
    return { first, longest };
  };
  const alone = await rounds(cluster, all);

  const { username: user, password: pass } = cluster.root;
  const wish = { port: Number(cluster.node.client.split(":")[1]), user, pass, station: await cluster.station(SEARCHED), rate: RATE, seconds };
  const publishing = promisify(execFile)(process.execPath, [fileURLToPath(new URL("publisher.mjs", import.meta.url)), JSON.stringify(wish)]);
  const beside = [];
  do beside.push(await timed(cluster, all));
  while (publishing.child.exitCode === null);
  // The publisher ended in the middle of the last one.
  if (beside.length > 1) beside.pop();
  const published = JSON.parse((await publishing).stdout);

  const rate = (round) => (SEARCHED * 1000) / round.millis;
  const row = (name) => (round) => [name, ...[rate(round), round.first, round.longest, round.cpuMillis].map(Math.round)];
  table([["", "a second", "first hits ms", "longest request ms", "CPU ms"], ...alone.map(row("alone")), ...beside.map(row("beside the publisher"))]);
  return [
    ["first hits within 1 s", alone[0].first < 1000],
    ["at least 150,000 messages a second", rate(alone[0]) >= 150000],
    ["stopped within 200 ms", alone[0].longest < 200],
    [`the publisher keeps its rate: ${Math.round(published.rate)} a second, p99 ${Math.round(published.p99)} ms`, published.rate > 0.99 * RATE && !published.refused],
  ];
}

/// A million messages in four stations. Each ID is in all of them, at the same depth.
export async function follow(cluster) {
  const stations = ["followed-a", "followed-b", "followed-c", "followed-d"];
  const each = SEARCHED / stations.length;
  for (const station of stations) await fill(cluster, station, each, order);
  const all = async (id) => {
    const begun = performance.now();
    let [from, searched, found, first] = ["", 0, 0];
    do {
      const page = await cluster.ask("follow", { text: String(id), from });
      from = page.next;
      searched += page.searched;
      found += page.hits.filter((hit) => stations.includes(hit.station)).length;
      if (found) first ??= performance.now() - begun;
    } while (from);
    if (found !== stations.length) throw new Error(`${found} found among ${searched}`);
    return [searched, first, performance.now() - begun].map(Math.round);
  };
  const rows = [];
  for (const percent of [1, 50, 95]) rows.push([`${percent} % back`, ...(await all(each - (each * percent) / 100))]);
  table([["", "searched", "first hits ms", "complete ms"], ...rows]);
  // Without an index, an older ID takes as long as the scan back to it.
  return [["first hits of a recent ID within 1 s", rows[0][2] < 1000]];
}

export async function depth(cluster) {
  await fill(cluster, "deep", DEEP, (id) => `{"id":${id},"state":"paid"}`);
  const open = async (from) => {
    const { messages } = await page(cluster, "deep", { from });
    if (messages.length !== 100) throw new Error(`${messages.length} messages from ${from}`);
    return messages[0];
  };
  const places = { newest: await rounds(cluster, () => open("newest")), oldest: await rounds(cluster, () => open("oldest")) };
  for (const percent of [10, 30, 50, 70, 90]) {
    const [begin, end] = [places.oldest[0].storedMillis, places.newest[0].storedMillis];
    // Each round at a time that was not read before.
    places[`at ${percent} % of its time`] = await rounds(cluster, (round) => open(`time:${Math.round(begin + ((end - begin) * (percent + 2 * round)) / 100)}`));
  }
  const row = ([name, all]) => [name, ...[all[0].sequence, all[0].millis, all.at(-1).millis, all[0].cpuMillis].map(Math.round)];
  table([["", "sequence", "best ms", "worst ms", "CPU ms"], ...Object.entries(places).map(row)]);
  return [["each place within 300 ms", Object.values(places).every((all) => all[0].millis < 300)]];
}
