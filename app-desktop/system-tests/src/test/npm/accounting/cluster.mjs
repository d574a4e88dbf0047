// The operator's side of the accounting test: the management API, the logs and the faults of the whole cluster.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export const ROOT = { username: "root", password: "memphis" };
export const TIMEOUT_MS = Number(process.env.STATIONMASTER_ACCOUNTING_TIMEOUT ?? 120) * 1000;
const RESTART_TIMEOUT_MS = 300_000;
const POLL_INTERVAL_MS = 300;
const STACK_FRAME = /^\s+at [\w.$/]+\(/m;
/** The gateway's response when the brokers are slower than its own timeout, as on a loaded machine. */
const GATEWAY_TIMEOUT = /"Timed out waiting for the state of station [^"]+; try again"/;

/** A failure that repeating the check must not hide. */
export class Violation extends Error {}

/** Repeats a check until it passes. */
export async function eventually(check, timeoutMs = TIMEOUT_MS) {
  for (const deadline = Date.now() + timeoutMs; ; await sleep(POLL_INTERVAL_MS)) {
    try {
      return await check();
    } catch (error) {
      if (error instanceof Violation || Date.now() > deadline) throw error;
    }
  }
}

export class Cluster {
  /** While it is false, a 5xx and a logged exception are expected. */
  isHealthy = true;
  #token = "";
  #logOffsets = new Map();

  constructor(ready) {
    this.ready = ready;
    this.logs = join(ready.data, "logs");
    this.size = ready.nodes.length;
  }

  /** The port of a protocol on a node, which is counted from 0. */
  port(protocol, node) {
    const addresses = this.ready.nodes[node % this.size];
    return Number((addresses.protocols[protocol] ?? addresses.client).split(":").at(-1));
  }

  async logIn() {
    this.#token = (await this.request("POST", "/api/usermgmt/login", ROOT)).json.jwt;
  }

  /** A read that times out in the gateway is repeated until the deadline. */
  async request(method, path, body, deadline = Date.now() + TIMEOUT_MS) {
    const response = await fetch(this.ready.api + path, {
      method,
      headers: { "content-type": "application/json", authorization: `Bearer ${this.#token}` },
      body: body && JSON.stringify(body),
    });
    const type = response.headers.get("content-type") ?? "";
    const text = type.includes("event-stream") ? await response.body.cancel() : await response.text();
    if (response.status >= 500 && this.isHealthy) {
      if (method !== "GET" || !GATEWAY_TIMEOUT.test(text) || Date.now() > deadline) {
        throw new Violation(`${method} ${path}: ${response.status} ${text}`);
      }
      await sleep(POLL_INTERVAL_MS);
      return this.request(method, path, body, deadline);
    }
    return { status: response.status, text, get json() { return text ? JSON.parse(text) : undefined; } };
  }

  /** A call of the console's API that must succeed. */
  async call(method, path, body) {
    const response = await this.request(method, `/api/console/${path}`, body);
    assert(response.status < 300, `${method} ${path}: ${response.status} ${response.text}`);
    return response.json;
  }

  /** Kills a node and starts it again. The gateway's read routes may fail until `isReadable` has passed. */
  async restart(node, isReadable) {
    await this.during(async () => {
      await this.call("POST", `nodes/${node + 1}/kill`, {});
      await eventually(() => this.call("POST", `nodes/${node + 1}/start`, {}));
      await eventually(async () => {
        const monitor = await fetch(`http://${this.ready.nodes[node].monitor.replace("http://", "")}/healthz`);
        assert.equal(monitor.status, 200, await monitor.text());
        await isReadable();
      }, RESTART_TIMEOUT_MS);
      await this.awaitBalancedLeaders();
    });
  }

  /**
   * Waits until the balancer has no leadership left to transfer. A transfer can lose a settlement that the client
   * has not confirmed, and the clients' logs would not show that.
   */
  async awaitBalancedLeaders() {
    await eventually(async () => {
      const { partitions } = await this.call("GET", "cluster");
      const replicated = partitions.filter((partition) => partition.members.length > 1);
      const leaders = [...new Map(replicated.map(({ group, leader }) => [group, leader])).values()];
      assert(!leaders.includes(0) && new Set(leaders).size === leaders.length, `the leaders stay on nodes ${leaders}`);
    }, RESTART_TIMEOUT_MS);
  }

  /** Runs a fault. What the processes log meanwhile is ignored, unless it shows a programming error. */
  async during(fault) {
    this.isHealthy = false;
    await fault();
    this.checkLogs(/NullPointerException|IndexOutOfBounds|ClassCastException|ConcurrentModification/);
    this.isHealthy = true;
  }

  checkLogs(forbidden = STACK_FRAME) {
    for (const file of readdirSync(this.logs)) {
      const text = readFileSync(join(this.logs, file), "latin1");
      const offset = this.#logOffsets.get(file) ?? 0;
      const added = text.slice(offset <= text.length ? offset : 0);
      this.#logOffsets.set(file, text.length);
      const at = added.search(forbidden);
      if (at >= 0) throw new Violation(`${file} has an exception:\n${added.slice(Math.max(0, at - 500), at + 500)}`);
    }
  }
}
