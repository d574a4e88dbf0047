// What it costs to know about consumer groups: the record of their deliveries, and their lag.
import { setTimeout as sleep } from "node:timers/promises";
import { quantile, rounds, table, timed } from "./cluster.mjs";
import { consume, fill, makeGroups } from "./wire.mjs";

const CONSUMED = 500000;
const STATIONS = 200;
const GROUPS_EACH = 10;
const LAG = 5;

/// Two stations, since a leader goes on recording for a while after the record is switched off.
export async function record(cluster, { seconds = 60 }) {
  const modes = ["off", "always"];
  for (const recording of modes) {
    await fill(cluster, `record-${recording}`, CONSUMED, () => "m".repeat(512));
    await cluster.ask(`stations/record-${recording}/recording`, { recording });
  }
  const pair = async () => {
    const [group, both] = [`g${Date.now()}`, {}];
    for (const mode of modes.reverse()) {
      await makeGroups(cluster, `record-${mode}`, [group]);
      both[mode] = await timed(cluster, () => consume(cluster, `record-${mode}`, group, CONSUMED));
      // The gateway fetches the record each second: its last fetch must not be charged to the other station.
      await sleep(1200);
    }
    return { ...both, group };
  };
  await pair();
  await pair();
  const pairs = [];
  for (const end = Date.now() + seconds * 1000; Date.now() < end; ) pairs.push(await pair());
  const { deliveries } = await cluster.ask(`groups/record-always/${pairs.at(-1).group}/order`);
  const cost = ({ off, always }) => 100 * (1 - off.millis / always.millis);
  const figures = (round) => [(CONSUMED * 1000) / round.millis, round.cpuMillis].map(Math.round);
  table([["off, a second", "CPU ms", "always, a second", "CPU ms", "cost %"], ...pairs.map((one) => [...figures(one.off), ...figures(one.always), cost(one).toFixed(1)])]);
  const median = quantile(pairs.map(cost), 0.5);
  return [
    [`${deliveries} deliveries are on record`, deliveries > 0],
    [`the record costs under 3 %: ${median.toFixed(1)} % in the median pair`, median < 3],
  ];
}

export async function lags(cluster) {
  for (let number = 0; number < STATIONS; number++) {
    await fill(cluster, `lagging-${number}`, LAG, String);
    await makeGroups(cluster, `lagging-${number}`, Array.from({ length: GROUPS_EACH }, (_, group) => `g${group}`));
  }
  // Until the gateway has looked again.
  await sleep(5000);
  const all = await rounds(cluster, () => cluster.ask("groups?limit=10000"));
  table([["ms", "CPU ms", "age of the figures ms"], ...all.map((round) => [round.millis, round.cpuMillis, round.ageMillis].map(Math.round))]);
  const right = all[0].groups.filter((row) => row.station.startsWith("lagging-") && row.lag === LAG).length;
  return [
    [`${right} groups with their lag`, right === STATIONS * GROUPS_EACH],
    ["under 200 ms", all[0].millis < 200],
  ];
}
