// What the gateway holds while somebody looks at a station of 1 MiB messages, with the calls that the console makes.
import { readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { table } from "./cluster.mjs";

const MESSAGES = 60;

export async function memory(cluster, { seconds = 20 }) {
  const resident = () => cluster.usage().gateway.megabytes;
  const station = await cluster.station(MESSAGES);
  await fill(cluster, station);
  const end = new AbortController();
  const get = async (path) => {
    const answer = await fetch(`${cluster.api}/api/console/${path}`, { headers: { authorization: `Bearer ${cluster.apiToken}` }, signal: end.signal });
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
    return answer.arrayBuffer();
  };
  const before = resident();
  // From here on the kernel keeps the highest mark anew.
  writeFileSync(`/proc/${cluster.pids[0]}/clear_refs`, "5");
  get("events").catch(() => {});
  for (let second = 0; second < seconds; second++) {
    const messages = `stations/${station}/messages`;
    for (const path of ["overview", "cluster", `stations/${station}`, messages, `${messages}/1/${1 + (second % MESSAGES)}`]) await get(path);
    await sleep(1000);
  }
  end.abort();
  const most = Math.round(Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${cluster.pids[0]}/status`, "utf8"))[1]) / 1024);
  table([["", "before", "at most", "after"], ["resident MB", before, most, resident()]]);
  return [];
}

/// Straight at the broker, as an SDK does.
async function fill({ node, root }, station) {
  const socket = connect(Number(node.client.split(":").at(-1)), "127.0.0.1");
  const payload = JSON.stringify({ text: "x".repeat(1024 * 1024 - 11) });
  socket.write(`CONNECT ${JSON.stringify({ user: root.username, pass: root.password, verbose: false })}\r\nSUB _INBOX.fill 1\r\n`);
  for (let i = 0; i < MESSAGES; i++) socket.write(`PUB ${station}$1.final _INBOX.fill ${payload.length}\r\n${payload}\r\n`);
  for await (const line of createInterface({ input: socket })) {
    if (/^-ERR|"error"/.test(line)) throw new Error(line);
    if (line.startsWith("{") && JSON.parse(line).seq === MESSAGES) break;
  }
  socket.destroy();
}
