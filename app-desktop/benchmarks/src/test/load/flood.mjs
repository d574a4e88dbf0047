// Callers with a login while strangers flood all ports, beside the same flood at an idle process.
import { fork } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { callers } from "./callers.mjs";
import { table } from "./cluster.mjs";
import { KINDS } from "./kinds.mjs";

/// The machine may do other things too: what changes slowly falls on both alike.
const TURNS = ["sink", "gateway", "gateway", "sink", "sink", "gateway"];
const KEPT_MIN = 0.8;

export async function flood(cluster, { seconds = 60, only }) {
  const { rest, api, node } = cluster;
  const own = (file) => fork(fileURLToPath(new URL(file, import.meta.url)));
  const sink = own("sink.mjs");
  const senders = own("senders.mjs");
  const [idle] = await once(sink, "message");
  const port = (address) => Number(address.split(":").at(-1));
  const ports = { rest: port(rest), api: port(api), websocket: port(node.websocket), monitor: port(node.monitor) };
  const ofSink = { rest: idle, api: idle, websocket: idle, monitor: idle };
  const produce = `${rest}/stations/${await cluster.station(100000)}/produce/single`;
  const management = { authorization: `Bearer ${cluster.apiToken}` };
  const known = [
    callers(16, produce, "POST", { authorization: `Bearer ${cluster.restToken}`, "content-type": "text/plain" }, "x".repeat(1024)),
    callers(4, `${api}/api/stations/getAllStations`, "GET", management),
  ];
  const rows = [["", "sent/s", "4444 calls/s", "beside sink", "kept", "9000 calls/s", "beside sink", "kept", "failed", "newcomers", "failed", "CPU µs each", "gateway MB", "brokers MB"]];
  const results = [];

  const all = Object.keys(KINDS);
  const works = [...all.map((kind) => [kind, [kind]]), ["all together", all]].filter(([name]) => only.test(name));
  await sleep(5000);
  for (const [name, names] of works) {
    management.authorization = `Bearer ${await cluster.login()}`;
    const calls = { sink: [0, 0], gateway: [0, 0] };
    const cpuMicros = { sink: 0, gateway: 0 };
    const failedBefore = known.map((seen) => seen.failures);
    const guests = { calls: 0, failures: [] };
    let sent = 0;
    for (const target of TURNS) {
      senders.send({ names, ports: target === "sink" ? ofSink : ports });
      const before = known.map((seen) => seen.calls);
      const usedBefore = used(cluster);
      const end = performance.now() + (seconds * 1000) / 3;
      while (performance.now() < end) {
        if (target === "gateway") await newcomers(cluster, ports, guests);
        await sleep(Math.min(1000, Math.max(0, end - performance.now())));
      }
      known.forEach((seen, i) => (calls[target][i] += seen.calls - before[i]));
      cpuMicros[target] += used(cluster) - usedBefore;
      senders.send(null);
      const [count] = await once(senders, "message");
      if (target === "gateway") sent += count;
    }
    const failed = known.reduce((sum, seen, i) => sum + seen.failures - failedBefore[i], 0);
    const kept = calls.gateway.map((count, i) => count / calls.sink[i]);
    // What the cluster spends on strangers: the rest is for the calls, which cost the same beside the sink.
    const ofCalls = (cpuMicros.sink * sum(calls.gateway)) / sum(calls.sink);
    const rate = (count) => Math.round(count / seconds);
    const { gateway, brokers } = cluster.usage();
    const of = (i) => [rate(calls.gateway[i]), rate(calls.sink[i]), `${Math.round(100 * kept[i])} %`];
    rows.push([name, rate(sent), ...of(0), ...of(1), failed, guests.calls, guests.failures.length, Math.round((cpuMicros.gateway - ofCalls) / sent), gateway.megabytes, brokers.megabytes]);
    const why = [...new Set([...known.map((seen) => seen.last), ...guests.failures])].filter(Boolean).join("; ");
    results.push([`${name}: no call is lost${failed + guests.failures.length ? `: ${why}` : ""}`, failed + guests.failures.length === 0]);
    results.push([`${name}: callers keep ${KEPT_MIN * 100} % of their rate`, Math.min(...kept) >= KEPT_MIN]);
  }
  table(rows);
  await Promise.all(known.map((seen) => seen.stop()));
  senders.kill();
  sink.kill();
  return results;
}

const sum = (numbers) => numbers.reduce((one, other) => one + other, 0);

function used(cluster) {
  const { gateway, brokers } = cluster.usage();
  return gateway.cpuMicros + brokers.cpuMicros;
}

/// One on each port who comes from another address than the flood.
async function newcomers(cluster, ports, guests) {
  const json = { "content-type": "application/json" };
  const upgrade = { connection: "upgrade", upgrade: "websocket", "sec-websocket-version": 13, "sec-websocket-key": "MDEyMzQ1Njc4OWFiY2RlZg==" };
  const calls = [
    ["rest", "POST", "/auth/authenticate", json, 200],
    ["api", "POST", "/api/usermgmt/login", json, 200],
    ["websocket", "GET", "/", upgrade, 101],
    ["monitor", "GET", "/healthz", {}, 200],
  ];
  await Promise.all(
    calls.map(async ([name, method, path, headers, expected]) => {
      guests.calls++;
      const sent = request({ host: "127.0.0.1", port: ports[name], localAddress: "127.0.0.2", agent: false, method, path, headers, timeout: 30000 });
      sent.once("timeout", () => sent.destroy(new Error("no answer in 30 s")));
      const status = new Promise((done) => {
        sent.once("response", (answer) => done(answer.resume().statusCode));
        sent.once("upgrade", (answer, socket) => done(answer.statusCode, socket.destroy()));
        sent.on("error", (e) => done(e.message));
      });
      sent.end(method === "POST" ? JSON.stringify(cluster.root) : undefined);
      const said = await status;
      if (said !== expected) guests.failures.push(`${path} of a newcomer on ${name}: ${said}`);
    }),
  );
}
