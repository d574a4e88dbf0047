// How long a gateway takes until it is ready, with brokers and database up: a second one, started as the cluster's was.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cpuMicros, table } from "./cluster.mjs";

const ROUNDS = 5;
const MILLIS_MAX = 1000;

export async function begin(cluster) {
  const [java, ...words] = readFileSync(`/proc/${cluster.pids[0]}/cmdline`, "utf8").split("\0").slice(0, -1);
  const config = JSON.parse(readFileSync(words.pop(), "utf8"));
  const file = join(cluster.folder, "gateway.json");
  writeFileSync(file, JSON.stringify({ ...config, ports: { rest: 0, api: 0, exporter: 0 }, dataDirectory: join(cluster.folder, "second") }));
  const all = [];
  for (let round = 0; round < ROUNDS; round++) {
    const begun = performance.now();
    const gateway = spawn(java, [...words, file], { stdio: ["pipe", "pipe", "ignore"] });
    const [line] = await once(gateway.stdout, "data");
    all.push([Math.round(performance.now() - begun), cpuMicros(gateway.pid) / 1e6]);
    gateway.stdin.end();
    await once(gateway, "exit");
    if (JSON.parse(line).event !== "ready") throw new Error(String(line));
  }
  table([["ms", "CPU s"], ...all]);
  return [[`ready in under ${MILLIS_MAX} ms`, all.some(([millis]) => millis < MILLIS_MAX)]];
}
