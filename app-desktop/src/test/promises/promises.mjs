#!/usr/bin/env node
// What is promised to clients, line by line, with the unmodified SDKs against a started cluster: see README.md.
//   promises.mjs [-o REGEX]                      starts a cluster of one node and one of three, prints the table
//   promises.mjs -o REGEX --ready FILE --data DIR  tries a running cluster, prints each result as a line of JSON
import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { python } from "./python.mjs";

const here = dirname(fileURLToPath(import.meta.url));
const module = join(here, "../../..");
const command = process.env.STATIONMASTER ?? join(module, "../stationmaster");
const PROMISES = JSON.parse(readFileSync(join(here, "promises.json"), "utf8")).map(([number, text, open = {}, nodes]) => ({ number, text, open, nodes }));
const COLUMNS = ["javascript", "python", "raw"];
const { only, ready, data } = parseArgs({
  options: { only: { type: "string", short: "o", default: "" }, ready: { type: "string" }, data: { type: "string" } },
}).values;

let login;
/// Kills, stops or starts nodes through the management API, which every cluster has beside them.
async function node(api, action, ...numbers) {
  const post = async (path, body, more) => {
    const headers = { "content-type": "application/json", ...more };
    const answer = await fetch(api + path, { method: "POST", headers, body: JSON.stringify(body) });
    const said = await answer.text();
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${said}`);
    return said && JSON.parse(said);
  };
  login ??= post("/api/usermgmt/login", { username: "root", password: "memphis" });
  const { jwt } = await login;
  await Promise.all(numbers.map((number) => post(`/api/console/nodes/${number}/${action}`, {}, { authorization: `Bearer ${jwt}` })));
}
/// Halts all processes of the database, or lets them go on.
function database(signal) {
  const first = Number(readFileSync(join(data, "postgres/postmaster.pid"), "utf8").split("\n")[0]);
  const processes = spawnSync("ps", ["-A", "-o", "pid=,ppid="], { encoding: "utf8" }).stdout.trim().split("\n").map((line) => line.trim().split(/\s+/).map(Number));
  for (const [pid, parent] of processes) if (pid === first || parent === first) process.kill(pid, signal);
}

/// Stops all nodes and starts them again, while their database comes seconds later than they do.
async function restart(api, all) {
  await node(api, "stop", ...all);
  database("SIGSTOP");
  const later = setTimeout(() => database("SIGCONT"), 10000);
  try {
    await node(api, "start", ...all);
  } finally {
    clearTimeout(later);
    database("SIGCONT");
  }
}

const mostly = (list) => [...list].sort((a, b) => list.filter((one) => one === b).length - list.filter((one) => one === a).length)[0];

/// What happens to the whole cluster, in this order; `undo` happens even when nobody waits for it.
const events = (api, nodes) => {
  const all = Array.from({ length: nodes }, (_, i) => i + 1);
  let victim;
  return [
    { name: "calm", act: () => {} },
    { name: "database stopped", act: () => database("SIGSTOP") },
    { name: "database back", act: () => database("SIGCONT"), undo: true },
    { name: "killed", act: (wanted) => node(api, "kill", (victim = mostly(wanted))) },
    { name: "back", act: () => node(api, "start", victim), undo: true },
    { name: "minority", act: () => node(api, "kill", 2, 3) },
    { name: "whole", act: () => node(api, "start", 2, 3), undo: true },
    { name: "restarted", act: () => restart(api, all) },
  ];
};

/// A program with its share of the tests: gives results, and tells when all that is left waits for an event.
class Driver {
  constructor(by, file, words, environment) {
    this.by = by;
    this.results = new Map();
    this.heard = 0;
    this.process = spawn(file, words, { env: { ...process.env, ...environment }, stdio: ["pipe", "pipe", "pipe"] });
    this.process.stderr.on("data", (data) => (this.said = ((this.said ?? "") + data).slice(-2000)));
    this.process.stdin.on("error", () => {}); // it has ended
    this.ended = new Promise((done) => {
      this.process.on("error", () => done(1));
      this.process.on("close", done);
    });
    this.ended.then((code) => {
      if (code) console.error(`${by} ended with ${code}: ${this.said}`);
      this.calm([]);
      this.waits = Promise.resolve([]);
      this.over = true;
    });
    this.expect();
    createInterface({ input: this.process.stdout }).on("line", (line) => {
      const row = JSON.parse(line);
      if (process.env.STACKS) console.error(by, line);
      if (row.number) this.results.set(row.number, row);
      else if (row.heard === this.heard) this.calm(row.waits);
    });
  }
  expect() {
    if (!this.over) this.waits = new Promise((calm) => (this.calm = calm));
  }
  tell(name) {
    this.heard++;
    this.expect();
    this.process.stdin.write(`${JSON.stringify({ name })}\n`);
  }
}

/// Runs all tests against a running cluster and judges them.
async function tryAll(readyFile) {
  const cluster = JSON.parse(readFileSync(readyFile, "utf8"));
  const nodes = cluster.nodes.length;
  const snake = python();
  const environment = { READY: readyFile, ONLY: only, RUN: Date.now().toString(36), PYTHON: snake.program ?? "" };
  const drivers = [
    new Driver("javascript", process.execPath, [join(here, "javascript.cjs")], { ...environment, BY: "javascript" }),
    new Driver("raw", process.execPath, [join(here, "raw.cjs")], { ...environment, BY: "raw" }),
  ];
  if (snake.program) drivers.push(new Driver("python", snake.program, ["-B", join(here, "python.py")], environment));
  let before = false;
  try {
    for (const { name, act, undo } of events(cluster.api, nodes)) {
      const waited = (await Promise.all(drivers.map((driver) => driver.waits))).flat();
      const waiting = waited.filter((one) => one.name === name);
      const happens = waiting.length > 0 || (undo && before);
      before = happens;
      if (!happens) continue;
      const start = Date.now();
      await act(waiting.map((one) => one.node));
      if (process.env.STACKS) console.error(`${name} after ${Date.now() - start} ms`);
      for (const driver of drivers) driver.tell(name);
    }
    await Promise.all(drivers.map((driver) => driver.ended));
  } finally {
    for (const driver of drivers) if (!driver.over) driver.process.kill();
  }
  return PROMISES.filter((one) => new RegExp(only).test(one.number) && (!one.nodes || one.nodes === nodes)).map((one) => judge(one, nodes, drivers, snake.reason));
}

function judge({ number, text, open }, nodes, drivers, noPython) {
  const cells = {};
  for (const by of COLUMNS) {
    const result = drivers.find((driver) => driver.by === by)?.results.get(number);
    const reason = typeof open[by] === "object" ? open[by][nodes] : open[by];
    if (reason?.startsWith("sometimes ")) cells[by] = { is: "open", why: reason };
    else if (reason && result && !result.error) cells[by] = { is: "fails", why: `passes but is listed as open ("${reason}"): take that out of promises.json` };
    else if (reason) cells[by] = { is: "open", why: reason };
    else if (result) cells[by] = result.error ? { is: "fails", why: result.error } : { is: "passes", ms: result.ms };
    else if (by === "python" && noPython) cells[by] = { is: "skipped", why: noPython };
  }
  if (!Object.values(cells).some((cell) => cell.is !== "skipped") && !noPython) cells.raw = { is: "fails", why: "no result: its program ended early, or it has no test" };
  return { number, text, nodes, cells };
}

/// Starts a cluster for the time of the tests.
function withCluster(nodes) {
  const folder = mkdtempSync(join(module, "target", "promises-"));
  const readyFile = join(folder, "ready.json");
  const cluster = join(folder, "data");
  try {
    const up = spawnSync(command, ["up", "--nodes", String(nodes), "--token", "letmein", "--ports", "auto", "--data", cluster, "--detach", "--json"], { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
    if (up.status !== 0) throw new Error(`the cluster does not start: ${up.stdout}`);
    writeFileSync(readyFile, up.stdout);
    const words = [fileURLToPath(import.meta.url), "--only", only, "--ready", readyFile, "--data", cluster];
    const { stdout } = spawnSync(process.execPath, words, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"], maxBuffer: 1 << 26 });
    return stdout.trim().split("\n").filter(Boolean).map((line) => JSON.parse(line));
  } finally {
    spawnSync(command, ["down", "--data", cluster], { stdio: "ignore" });
    rmSync(folder, { recursive: true, force: true });
  }
}

function table(rows) {
  const cell = (number, nodes, by) => rows.find((row) => row.number === number && row.nodes === nodes)?.cells[by]?.is ?? "–";
  const wide = Math.max(...PROMISES.map((one) => one.number.length));
  const line = (number, cells, text) => `${number.padEnd(wide)}  ${cells.map((one) => one.padEnd(7)).join(" ")}  ${text}`;
  const columns = [1, 3].flatMap((nodes) => COLUMNS.map((by) => [nodes, by]));
  const out = [line("", ["1 node", "", "", "3 nodes", "", ""], ""), line("promise", ["JS", "Python", "raw", "JS", "Python", "raw"], "")];
  for (const { number, text } of PROMISES.filter((one) => rows.some((row) => row.number === one.number)))
    out.push(line(number, columns.map(([nodes, by]) => cell(number, nodes, by)), text));
  const reasons = new Map();
  for (const row of rows)
    for (const [by, { is, why }] of Object.entries(row.cells)) {
      const key = `${is}: ${why}`;
      if (is !== "passes") reasons.set(key, [...(reasons.get(key) ?? []), `${row.number} ${by} (${row.nodes})`]);
    }
  out.push("", ...[...reasons].sort().map(([why, where]) => `${why}\n    ${where.length > 12 ? `${where.length} results` : where.join(", ")}`));
  const count = (is) => rows.flatMap((row) => Object.values(row.cells)).filter((one) => one.is === is).length;
  out.push("", ["passes", "fails", "open", "skipped"].map((is) => `${count(is)} ${is}`).join(", "));
  return { text: out.join("\n"), failed: count("fails") > 0 || !rows.length };
}

mkdirSync(join(module, "target"), { recursive: true });
if (ready) {
  for (const row of await tryAll(ready)) process.stdout.write(`${JSON.stringify(row)}\n`);
  process.exit(0);
}
const { text, failed } = table([1, 3].flatMap(withCluster));
console.log(text);
process.exit(failed ? 1 : 0);
