// POST /stations/S/produce/single of 1 KB over 64 connections, by wrk where it is installed.
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { callers } from "./callers.mjs";
import { quantile, table } from "./cluster.mjs";

const CONNECTIONS = 64;
const WARM_UP_SECONDS = 5;

export async function produce(cluster, { seconds = 20 }) {
  const url = `${cluster.rest}/stations/${await cluster.station(100000)}/produce/single`;
  const headers = { authorization: `Bearer ${cluster.restToken}`, "content-type": "text/plain" };
  const send = spawnSync("wrk", ["-v"]).error ? byNode : byWrk;
  await send(cluster, url, headers, WARM_UP_SECONDS);
  const before = cluster.usage();
  const sent = await send(cluster, url, headers, seconds);
  const after = cluster.usage();
  const cpu = (who) => Math.round((after[who].cpuMicros - before[who].cpuMicros) / sent.calls);
  const memory = (who) => `${before[who].megabytes} -> ${after[who].megabytes}`;
  table([
    ["", "rate/s", "p50 ms", "p99 ms", "CPU µs a message", "resident MB"],
    [send === byWrk ? "with wrk" : "with Node.js", Math.round(sent.calls / seconds), sent.p50.toFixed(1), sent.p99.toFixed(1), "", ""],
    ["gateway", "", "", "", cpu("gateway"), memory("gateway")],
    ["brokers", "", "", "", cpu("brokers"), memory("brokers")],
  ]);
  return [[`each call was answered with 200: ${sent.failures} of ${sent.calls} were not`, sent.failures === 0]];
}

function byWrk(cluster, url, headers, seconds) {
  const script = join(cluster.folder, "wrk.lua");
  writeFileSync(
    script,
    `wrk.method = "POST"
    wrk.body = string.rep("x", 1024)
    ${Object.entries(headers).map(([name, value]) => `wrk.headers["${name}"] = "${value}"`).join("\n")}
    done = function(sum, delay)
      local e = sum.errors
      print(string.format('{"calls":%d,"failures":%d,"p50":%f,"p99":%f}', sum.requests,
        e.status + e.connect + e.read + e.write + e.timeout, delay:percentile(50) / 1000, delay:percentile(99) / 1000))
    end`,
  );
  const { stdout } = spawnSync("wrk", ["-t1", `-c${CONNECTIONS}`, `-d${seconds}s`, "--timeout", "30s", "-s", script, url], { encoding: "utf8" });
  return JSON.parse(stdout.trim().split("\n").at(-1));
}

async function byNode(_, url, headers, seconds) {
  const seen = callers(CONNECTIONS, url, "POST", headers, "x".repeat(1024));
  await sleep(seconds * 1000);
  await seen.stop();
  return { ...seen, p50: quantile(seen.millis, 0.5), p99: quantile(seen.millis, 0.99) };
}
