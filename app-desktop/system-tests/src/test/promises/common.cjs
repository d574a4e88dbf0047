// What javascript.cjs and raw.cjs share: the register of promises, the running cluster, its clients, and a bare client
// for the wire forms of SDKs that are not here.
const { createRequire } = require("node:module");
const { mkdtempSync, writeFileSync, rmSync, readFileSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");
const net = require("node:net");
const readline = require("node:readline");

// Everything that the libraries print themselves goes to stderr: stdout is for results.
console.log = console.warn = console.info = console.error;
const installed = createRequire(join(__dirname, "../npm/package.json"));
const nats = installed("nats");
// The package's entry gives one instance only.
const { createMemphisInstance } = installed("./node_modules/memphis-dev/lib/memphis.js");

const ready = JSON.parse(readFileSync(process.env.READY, "utf8"));
const nodes = ready.nodes.length;
const run = process.env.RUN;
const JSONS = nats.JSONCodec();
const text = (data) => Buffer.from(data).toString();
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const port = (node) => Number(ready.nodes[node - 1].client.split(":").pop());

function eq(seen, right, what = "seen") {
  const [a, b] = [JSON.stringify(seen), JSON.stringify(right)];
  if (a !== b) throw new Error(`${what}: ${a}, right is ${b}`);
}
function yes(holds, what) {
  if (!holds) throw new Error(what);
}
/// The text of what went wrong, or "" where nothing did.
async function wrong(promise) {
  try {
    await promise;
    return "";
  } catch (error) {
    return String(error?.message ?? error) || "error";
  }
}
/// Waits until `look` gives something true; its last value. Generous, because a machine may be slow.
async function until(look, ms = 60000) {
  for (const end = Date.now() + ms; ; await sleep(100)) {
    const value = await look();
    if (value || Date.now() > end) return value;
  }
}

const rejections = [];
process.on("unhandledRejection", (reason) => rejections.push(String(reason?.message ?? reason)));

const promises = [];
/// Registers the test of a promise, or of several that say the same.
function promise(numbers, test) {
  promises.push({ numbers: [numbers].flat(), test });
}

// What happened to the cluster so far, by name, and who waits for what is to come.
const happened = new Map();
const waiters = [];

let login = null;
async function http(method, path, body) {
  const ask = async (verb, target, content, headers) => {
    const answer = await fetch(ready.api + target, {
      method: verb,
      headers: { "content-type": "application/json", ...headers },
      body: content && JSON.stringify(content),
    });
    const said = await answer.text();
    if (!answer.ok) throw new Error(`${verb} ${target}: ${answer.status} ${said}`);
    return said ? JSON.parse(said) : null;
  };
  login ??= ask("POST", "/api/usermgmt/login", { username: "root", password: "memphis" }).catch((error) => {
    login = null;
    throw error;
  });
  return ask(method, path, body, { authorization: `Bearer ${(await login).jwt}` });
}

/// Shared by all promises, so that a retry does not find the stations of its first attempt.
let namesGiven = 0;

/// What one test works with; everything that it opened is closed at its end.
class Tools {
  constructor(number) {
    this.prefix = `${process.env.BY}.${number.replaceAll(" ", "-")}`;
    this.opened = [];
    this.busy = true;
  }

  /// A name that no other test and no earlier run has.
  name(word = "") {
    return `${this.prefix}.${word}${++namesGiven}.${run}`;
  }

  /// The SDK, connected as an application does it.
  async sdk(options = {}) {
    // A broker waits two seconds for the login, and on a slow machine this process is not that quick: it tries again.
    for (const end = Date.now() + 60000; ; ) {
      const memphis = createMemphisInstance();
      this.opened.push(() => memphis.close());
      const error = await wrong(memphis.connect({
        host: "127.0.0.1", port: port(1), username: "root", password: "memphis", timeoutMs: 15000, suppressLogs: true, ...options,
      }));
      if (!error) return memphis;
      if (!/authentication timeout/i.test(error) || Date.now() > end) throw new Error(error);
    }
  }

  /// A plain connection, to the first node that is there.
  async nats() {
    if (!this.plain) this.opened.push(async () => (await this.plain).close());
    this.plain ??= nats.connect({
      servers: ready.nodes.map((node) => node.client), noRandomize: true, user: "root", pass: "memphis",
      timeout: 15000, maxReconnectAttempts: -1, reconnectTimeWait: 200,
    });
    return this.plain;
  }

  /// A request with a JSON body; the answer as text.
  async ask(subject, body = {}) {
    return text((await (await this.nats()).request(subject, JSONS.encode(body), { timeout: 20000 })).data);
  }

  async stream(station, partition = 1) {
    const answer = await this.ask(`$JS.API.STREAM.INFO.${station.toLowerCase().replaceAll(".", "#")}$${partition}`);
    return JSON.parse(answer);
  }

  async group(station, group, partition = 1) {
    const [s, g] = [station, group].map((name) => name.toLowerCase().replaceAll(".", "#"));
    return JSON.parse(await this.ask(`$JS.API.CONSUMER.INFO.${s}$${partition}.${g}`));
  }

  async settings(station) {
    return JSON.parse(await this.ask("$SM.API.STATIONS")).stations.find((row) => row.name === station);
  }

  async letters(station) {
    return (await http("GET", `/api/console/deadletters?station=${encodeURIComponent(station)}`)).deadLetters;
  }

  async lettersOf(station, count) {
    let rows;
    await until(async () => (rows = await this.letters(station)).length >= count);
    eq(rows.length, count, "dead letters");
    return rows;
  }

  /// Publishes a message to a partition and gives its acknowledgement.
  async publish(station, data, headers = {}, partition = 1) {
    const marks = nats.headers();
    for (const [key, value] of Object.entries(headers)) marks.append(key, value);
    const subject = `${station.toLowerCase().replaceAll(".", "#")}$${partition}.final`;
    return JSON.parse(text((await (await this.nats()).request(subject, data, { headers: marks, timeout: 20000 })).data));
  }

  /// The node that leads the station's first partition.
  async leaderOf(station) {
    return until(async () => {
      const group = (await this.settings(station))?.partitions[0].group;
      return JSON.parse(await this.ask("$SM.API.CLUSTER")).groups.find((one) => one.id === group)?.leader;
    });
  }

  /// A way to the first node that can be cut, and that keeps what the client sent.
  async proxy() {
    const way = { sent: "", cuts: [], connections: 0 };
    const server = net.createServer((client) => {
      way.connections++;
      const broker = net.connect(port(1), "127.0.0.1");
      client.on("data", (data) => (way.sent += data.toString("latin1")));
      client.pipe(broker);
      // The client is not told of other ways, so that it comes back by this one.
      const noOthers = (text) => text.replace(/"connect_urls":\[[^\]]*\]/, '"connect_urls":[]');
      broker.on("data", (data) => client.write(data.subarray(0, 5).equals(Buffer.from("INFO ")) ? noOthers(data.toString("latin1")) : data));
      for (const [one, other] of [[client, broker], [broker, client]])
        one.on("error", () => other.destroy()).on("close", () => other.destroy());
      way.cuts.push(() => client.destroy());
    });
    await new Promise((done) => server.listen(0, "127.0.0.1", done));
    this.opened.push(() => server.close());
    way.port = server.address().port;
    way.cut = () => way.cuts.splice(0).forEach((cut) => cut());
    return way;
  }

  file(content, ending) {
    const folder = mkdtempSync(join(tmpdir(), "promises-"));
    this.opened.push(() => rmSync(folder, { recursive: true, force: true }));
    const path = join(folder, `content${ending}`);
    writeFileSync(path, content);
    return path;
  }

  wire(connect, options) {
    return Wire.open(this, connect, options);
  }

  /// Waits for something that happens to the whole cluster, once all other tests are through.
  /// `node`: which one it had best happen to.
  async event(name, node) {
    this.sawEvent = true;
    if (happened.has(name)) return happened.get(name);
    this.busy = false;
    const value = await new Promise((go) => {
      waiters.push({ name, node, tools: this, go });
      tellCalm();
    });
    return value;
  }

  async close() {
    for (const end of this.opened.reverse())
      await Promise.race([Promise.resolve().then(end).catch(() => {}), sleep(2000)]);
  }
}

/// The NATS protocol by hand, in the forms that other SDKs send.
class Wire {
  static async open(tools, connect, { node = 1 } = {}) {
    const wire = new Wire();
    wire.frames = [];
    wire.waiting = [];
    wire.rest = Buffer.alloc(0);
    wire.socket = net.connect(port(node), "127.0.0.1");
    wire.socket.on("data", (data) => wire.take(data)).on("error", () => {});
    wire.socket.on("close", () => wire.put({ verb: "closed" }));
    tools.opened.push(() => wire.socket.destroy());
    wire.info = JSON.parse((await wire.next("INFO")).text);
    wire.send(`CONNECT ${JSON.stringify(connect)}\r\nPING\r\n`);
    return wire;
  }

  take(data) {
    this.rest = Buffer.concat([this.rest, data]);
    for (;;) {
      const end = this.rest.indexOf("\r\n");
      if (end < 0) return;
      const line = this.rest.subarray(0, end).toString();
      const [verb, ...words] = line.split(" ");
      const size = verb === "MSG" || verb === "HMSG" ? Number(words.at(-1)) : -1;
      if (size >= 0 && this.rest.length < end + 4 + size) return;
      const frame = { verb, words, text: line.slice(verb.length + 1) };
      if (size >= 0) {
        const head = verb === "HMSG" ? Number(words.at(-2)) : 0;
        const counts = verb === "HMSG" ? 2 : 1;
        const body = this.rest.subarray(end + 2, end + 2 + size);
        frame.subject = words[0];
        frame.sid = words[1];
        frame.reply = words.length - counts > 2 ? words[2] : "";
        frame.headers = body.subarray(0, head).toString();
        frame.data = body.subarray(head).toString();
      }
      this.rest = this.rest.subarray(end + 2 + (size >= 0 ? size + 2 : 0));
      if (verb === "PING") this.send("PONG\r\n");
      else this.put(frame);
    }
  }

  put(frame) {
    this.frames.push(frame);
    this.waiting.splice(0).forEach((look) => look());
  }

  send(...lines) {
    this.socket.write(lines.join(""));
  }

  /// Takes the first frame of these kinds that came, or waits for it; other frames before it are an error.
  async next(...verbs) {
    const end = Date.now() + 20000;
    while (!this.frames.length) {
      if (Date.now() > end) throw new Error(`no ${verbs.join(" or ")} within 20 s`);
      await Promise.race([new Promise((done) => this.waiting.push(done)), sleep(500)]);
    }
    const frame = this.frames.shift();
    if (!verbs.includes(frame.verb)) throw new Error(`${frame.verb} ${frame.text ?? ""} came instead of ${verbs.join(" or ")}`);
    return frame;
  }

  pub(subject, reply, data) {
    this.send(`PUB ${subject} ${reply ? `${reply} ` : ""}${Buffer.byteLength(data)}\r\n${data}\r\n`);
  }

  hpub(subject, reply, headers, data) {
    const head = `NATS/1.0\r\n${headers.map((line) => `${line}\r\n`).join("")}\r\n`;
    const size = Buffer.byteLength(head);
    this.send(`HPUB ${subject} ${reply ? `${reply} ` : ""}${size} ${size + Buffer.byteLength(data)}\r\n${head}${data}\r\n`);
  }

  /// Asks as an SDK does over an inbox of its own, `sid` 90.
  async ask(subject, body) {
    this.inbox ??= `_INBOX.${Math.random().toString(36).slice(2)}`;
    if (!this.asked) this.send(`SUB ${this.inbox}.*  90\r\n`);
    this.asked = (this.asked ?? 0) + 1;
    this.pub(subject, `${this.inbox}.${this.asked}`, typeof body === "string" ? body : JSON.stringify(body));
    return (await this.next("MSG", "HMSG")).data;
  }
}

const say = (row) => process.stdout.write(`${JSON.stringify(row)}\n`);
const open = new Set();
const queue = [];
/// Promises to run again, each alone.
const retries = [];
/// Tells which events are waited for when nothing else is left to do.
function tellCalm() {
  if (queue.length || retries.length || [...open].some((tools) => tools.busy)) return;
  say({ waits: waiters.map(({ name, node }) => ({ name, node })), heard: happened.size });
}
function happen({ name, value }) {
  happened.set(name, value);
  for (const one of waiters.filter((waiter) => waiter.name === name)) {
    waiters.splice(waiters.indexOf(one), 1);
    one.tools.busy = true;
    one.go(value);
  }
  tellCalm();
}

/// What only says that the machine is slower than a client's or a broker's patience. It proves nothing.
const TOO_SLOW = /time(d )?out|within \d+ s|outcome is unknown|database at \S+ is unavailable|EPIPE|ECONNRESET/i;

const STALL_MS = 1000;
let lastResponse = Date.now();
let lastStall = 0;
/// Records when this process or the broker does not respond. A stall lets ack waits and fetches expire, which changes
/// what a client sees without any error.
async function watchForStalls() {
  const tools = new Tools("stalls");
  for (; ; await sleep(100)) {
    await wrong(tools.ask("$JS.API.STREAM.INFO.none"));
    if (Date.now() - lastResponse > STALL_MS) lastStall = Date.now();
    lastResponse = Date.now();
  }
}
const stalledSince = (time) => lastStall >= time || Date.now() - lastResponse > STALL_MS;

async function perform({ numbers, test }, tries = 3) {
  const tools = new Tools(numbers[0]);
  open.add(tools);
  const start = Date.now();
  // Time that is spent waiting for events of the cluster does not count: those have deadlines of their own.
  let left = 240;
  let timer;
  const tooLate = new Promise((_, fail) => {
    timer = setInterval(() => {
      if (tools.busy && --left === 0) fail(new Error("not through after 240 s"));
    }, 1000);
  });
  let error = null;
  try {
    await Promise.race([test(tools), tooLate]);
  } catch (failure) {
    error = String(failure?.message ?? failure).slice(0, 600) || "failed";
    if (process.env.STACKS) console.error(numbers, failure);
  }
  clearInterval(timer);
  tools.busy = true;
  await tools.close();
  open.delete(tools);
  if (error && tries > 1 && !tools.sawEvent && (TOO_SLOW.test(error) || stalledSince(start))) {
    console.error(`RETRIED: ${numbers}, after a timeout or stall: ${error}`);
    retries.push(() => perform({ numbers, test }, tries - 1));
  } else {
    for (const number of numbers) say({ number, error, ms: Date.now() - start });
  }
}

/// Runs the registered promises side by side: most of them wait most of their time.
async function start() {
  const told = readline.createInterface({ input: process.stdin });
  told.on("line", (line) => happen(JSON.parse(line))).on("close", () => process.exit(1));
  const selected = JSON.parse(process.env.NUMBERS);
  queue.push(...promises.filter((one) => one.numbers.some((number) => selected.includes(number))));
  const working = () => [...open].filter((tools) => tools.busy).length;
  const running = [];
  watchForStalls();
  while (queue.length || retries.length || working()) {
    if (queue.length && working() < 16) running.push(perform(queue.shift()).then(tellCalm));
    else if (retries.length && !working()) running.push(retries.shift()().then(tellCalm));
    else await sleep(20);
  }
  await Promise.all(running);
  process.exit(0);
}

module.exports = { promise, start, eq, yes, wrong, until, sleep, text, http, nats, nodes, ready, port, rejections };
