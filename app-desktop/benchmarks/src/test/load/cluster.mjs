// One node with its gateway, what it uses of the machine, and tables.
import { execFile, execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

export const command = process.env.STATIONMASTER ?? fileURLToPath(new URL("../../../../../stationmaster", import.meta.url));
const TICKS_A_SECOND = 100;

/// @param running data directory of a cluster that is left running; without it one is started, and ended by `stop`
export async function start(running) {
  const folder = mkdtempSync(join(tmpdir(), "stationmaster-load-"));
  const data = running ?? join(folder, "data");
  const run = async (...words) => {
    const { stdout } = await promisify(execFile)(command, [...words, "--data", data], { timeout: 300000 });
    return stdout;
  };
  const stop = () => {
    if (!running) execFileSync(command, ["down", "--data", data], { stdio: "ignore", timeout: 120000 });
    rmSync(folder, { recursive: true, force: true });
  };
  const status = async () => {
    const now = JSON.parse(await run("status", "--json"));
    return { ...now, pids: [now.gateway.pid, ...now.nodes.map((node) => node.pid)] };
  };
  try {
    if (!running) await run("up", "--ports", "auto", "--detach", "--json");
    const { rest, api, nodes, pids } = await status();
    const root = { username: "root", password: "memphis" };
    const call = async (url, body, token) => {
      const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
      const answer = await fetch(url, { method: body ? "POST" : "GET", headers, body: JSON.stringify(body) });
      if (!answer.ok) throw new Error(`${url}: ${answer.status} ${await answer.text()}`);
      return answer.json();
    };
    const restToken = (await call(`${rest}/auth/authenticate`, { ...root, token_expiry_in_minutes: 600 })).jwt;
    let apiToken;
    /// A token of the management API lasts a quarter of an hour.
    const login = async () => (apiToken = (await call(`${api}/api/usermgmt/login`, root)).jwt);
    await login();
    /// A new station that keeps so many messages.
    const station = async (kept) => {
      const name = `load-${Date.now()}`;
      await call(`${api}/api/stations/createStation`, { name, retention_type: "messages", retention_value: kept }, apiToken);
      return name;
    };
    /// The name of a new user.
    const user = async (kind, password) => (await call(`${api}/api/console/users`, { name: `load-${Date.now()}`, kind, password }, apiToken)).name;
    /// What the console would get; with a body it is a change.
    const ask = (path, body) => call(`${api}/api/console/${path}`, body, apiToken);
    const postgresPid = () => parseInt(readFileSync(join(data, "postgres/postmaster.pid"), "utf8"));
    return { ask, data, folder, postgresPid, user, rest, api, node: nodes[0], root, restToken, get apiToken() { return apiToken; }, login, pids, station, status, stop, usage: () => usage(pids) };
  } catch (e) {
    stop();
    throw e;
  }
}

export const cpuMicros = (pid) => {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ");
  return ((Number(fields[11]) + Number(fields[12])) / TICKS_A_SECOND) * 1e6;
};
export const megabytes = (pid) => Math.round(Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1]) / 1024);

/// CPU time so far and resident memory, of the gateway and of the brokers together.
function usage([gateway, ...brokers]) {
  const of = (pids) => ({
    cpuMicros: pids.reduce((sum, pid) => sum + cpuMicros(pid), 0),
    megabytes: pids.reduce((sum, pid) => sum + megabytes(pid), 0),
  });
  return { gateway: of([gateway]), brokers: of(brokers) };
}

/// How long some work takes, and how much CPU time of gateway and brokers; with what it returns.
export async function timed(cluster, work) {
  const cpuMillis = () => Object.values(cluster.usage()).reduce((sum, part) => sum + part.cpuMicros / 1000, 0);
  const [cpu, begun] = [cpuMillis(), performance.now()];
  const outcome = await work();
  return { ...outcome, millis: performance.now() - begun, cpuMillis: cpuMillis() - cpu };
}

/// Five rounds of `timed`, the quickest first.
export async function rounds(cluster, work) {
  const all = [];
  for (let round = 0; round < 5; round++) all.push(await timed(cluster, () => work(round)));
  return all.sort((one, other) => one.millis - other.millis);
}

/// Value below which that part of the numbers lies.
export function quantile(numbers, part) {
  const sorted = Float64Array.from(numbers).sort();
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? NaN;
}

/// Prints rows, the first being the heading.
export function table(rows) {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => String(row[column]).length)));
  for (const row of rows) console.log(row.map((cell, column) => (column ? String(cell).padStart(widths[column]) : String(cell).padEnd(widths[column]))).join("  "));
}
