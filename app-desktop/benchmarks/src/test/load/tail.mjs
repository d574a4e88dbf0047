// A station is followed by one who reads all and by one who reads a few KB a second, while it is published to.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { table } from "./cluster.mjs";

const RATE = 20000;
const SLOW_BYTES_A_SECOND = 4000;
const SLOW_SECONDS_MIN = 45;
/// Few enough for the slow reader to miss some.
const KEPT = 100000;
const CATCH_UP_SECONDS_MAX = 120;

export async function tail(cluster, { seconds = 20 }) {
  const station = await cluster.station(KEPT);
  const publish = async () => {
    const [port, count] = [Number(cluster.node.client.split(":")[1]), RATE * seconds];
    const task = { port, user: cluster.root.username, pass: cluster.root.password, station, rate: RATE, seconds };
    const { stdout } = await promisify(execFile)(process.execPath, [fileURLToPath(new URL("publisher.mjs", import.meta.url)), JSON.stringify(task)]);
    return { ...JSON.parse(stdout), count };
  };
  const row = (name, { rate, p50, p99 }, { gateway }) => [name, Math.round(rate), p50.toFixed(1), p99.toFixed(1), gateway.megabytes];
  const rows = [["published while followed by", "rate/s", "ack p50 ms", "ack p99 ms", "gateway MB"]];

  const fast = await follow(cluster, station);
  const alone = await publish();
  rows.push(row("the fast reader", alone, cluster.usage()));
  const slow = await follow(cluster, station, SLOW_BYTES_A_SECOND);
  const begun = performance.now();
  const both = await publish();
  rows.push(row("the slow one too", both, cluster.usage()));
  table(rows);
  const last = 2 * both.count;
  await until(() => fast.last >= last);
  await sleep(Math.max(0, SLOW_SECONDS_MIN * 1000 - (performance.now() - begun)));
  const early = slow.received;
  slow.hurry();
  await until(() => slow.last >= last);
  const { gateway } = cluster.usage();
  fast.end();
  slow.end();
  const total = both.count;
  return [
    [`every message was taken: ${alone.refused + both.refused} refused, ${alone.unanswered + both.unanswered} unanswered`, alone.refused + both.refused + alone.unanswered + both.unanswered === 0],
    [`the fast reader got ${fast.received} of ${last} messages, ${fast.missed} missed, ${fast.faults} out of turn`, fast.received === last && !fast.faults],
    [`the slow one got ${slow.received} (${early} while slow), was told that it missed ${slow.missed} of ${total}, ${slow.faults} out of turn${slow.ended}`, slow.received + slow.missed === total && !slow.faults && !slow.ended],
    [`with the slow one publishers kept ${Math.round((100 * both.rate) / alone.rate)} % of their rate`, both.rate >= 0.8 * alone.rate],
    [`the gateway holds ${gateway.megabytes} MB`, gateway.megabytes < 600],
  ];
}

async function until(isDone) {
  for (const end = performance.now() + CATCH_UP_SECONDS_MAX * 1000; !isDone() && performance.now() < end; ) await sleep(100);
}

/// Counts what comes, and what comes neither as a message nor as a gap in its turn.
async function follow(cluster, station, bytesASecond) {
  const { hostname, port } = new URL(cluster.rest);
  const seen = { received: 0, missed: 0, faults: 0, last: 0, ended: "" };
  const socket = connect(port, hostname);
  // HTTP/1.0: no chunk lengths between the events.
  socket.write(`GET /stations/${station}/tail HTTP/1.0\r\nhost: load\r\nauthorization: Bearer ${cluster.restToken}\r\n\r\n`);
  let unread = "";
  const take = (bytes) => {
    const events = (unread + bytes.toString("latin1")).split("\n\n");
    unread = events.pop();
    for (const event of events) {
      const gap = /^event: gap\ndata: .*"first":(\d+),"last":(\d+)/m.exec(event);
      const first = Number(gap?.[1] ?? /"sequence":(\d+)/.exec(event)?.[1]);
      if (event.includes("event: end")) seen.ended = `, then: ${event}`;
      if (!first) continue;
      if (seen.last && first !== seen.last + 1) seen.faults++;
      seen.last = Number(gap?.[2] ?? first);
      if (gap) seen.missed += seen.last - first + 1;
      else seen.received++;
    }
  };
  const end = (why) => (seen.ended ||= `, then was cut off after ${seen.received}: ${why}`);
  socket.once("error", (e) => end(e.message)).once("end", () => end("end of the answer"));
  // The head, and where it begins.
  const [head] = await once(socket, "data");
  if (!head.toString().startsWith("HTTP/1.1 200")) throw new Error(`the tail answers ${head}`);
  take(head);
  seen.end = () => socket.removeAllListeners("end").destroy();
  if (!bytesASecond) socket.on("data", take);
  else {
    socket.pause();
    const reads = setInterval(() => take(socket.read(bytesASecond / 4) ?? ""), 250);
    seen.hurry = () => {
      clearInterval(reads);
      socket.on("data", take).resume();
    };
  }
  return seen;
}
