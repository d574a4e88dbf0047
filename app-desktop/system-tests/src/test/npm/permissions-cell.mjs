import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { createInbox } from "nats";

export const PATIENCE_MS = 90000;
export const STORED = "stored-payload!";
const text = (body) => (typeof body === "string" ? body : JSON.stringify(body));

/// The first true value of `look`.
export async function until(what, look) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(30)) {
    const seen = await look();
    if (seen) return seen;
  }
  throw new Error(`did not happen: ${typeof what === "string" ? what : what()}`);
}

/// One try of one user, on a station or stream of its own. Root sets the scene, and is the witness.
export class Cell {
  /// All that reached the user.
  heard = "";

  constructor(name, login, user, root, call) {
    Object.assign(this, { name, login, user, root, call, secret: `secret-${name}`, partition: `${name}$1` });
    this.inbox = this.listen(createInbox());
  }

  listen(subject, queue) {
    this.user.subscribe(subject, { queue, callback: (error, message) => (this.heard += error ? "" : `${message.string()} ${message.reply}\n`) });
    return subject;
  }

  send(subject, body = "", reply = this.inbox) {
    this.user.publish(subject, text(body), { reply });
  }

  hears = (words) => () => this.heard.includes(words);

  /// Whether anything has reached root on the subject from now on.
  async watch(subject) {
    const subscription = this.root.subscribe(subject, { callback: () => {} });
    await this.root.flush();
    return () => subscription.getReceived() > 0;
  }

  async ask(subject, body = "") {
    const answer = (await this.root.request(subject, text(body), { timeout: PATIENCE_MS })).string();
    return answer.startsWith("{") ? JSON.parse(answer) : { error: answer };
  }

  async must(subject, body) {
    const answer = await this.ask(subject, body);
    assert.ok(!answer.error, `${subject}: ${text(answer)}`);
    return answer;
  }

  info = (stream = this.name) => this.ask(`$JS.API.STREAM.INFO.${stream}`);
  consumer = (stream = this.name) => this.ask(`$JS.API.CONSUMER.INFO.${stream}.g`);
  holds = (count, stream) => async () => (await this.info(stream)).state?.messages === count;
  letters = async () => (await this.call("GET", `console/deadletters?station=${this.name}`)).deadLetters;
  settings = async () => (await this.must("$SM.API.STATIONS", {})).stations.find((station) => station.name === this.name);

  /// What SDKs say in their requests; they all claim to be root.
  form(more) {
    const versions = { req_version: 4, producer_type: "application", consumer_type: "application", start_consume_from_sequence: 1 };
    return { name: "g", station_name: this.name, username: "root", connection_id: this.login, max_ack_time_ms: 3600000, ...versions, ...more };
  }

  /// With one message.
  async station(name = this.name) {
    await this.must("$memphis_station_creations", this.form({ name, partitions_number: 1, dls_configuration: { poison: true, schemaverse: true } }));
    await this.must(`${name}$1.final`, STORED);
  }

  /// With one message.
  async stream(name = this.name, subject = name) {
    await this.must(`$JS.API.STREAM.CREATE.${name}`, { name, subjects: [subject], allow_direct: true });
    await until(`stream ${name} is known`, async () => (await this.info(name)).state);
    await this.must(subject, STORED);
  }

  /// A stream with the consumer `g`.
  async durable(config) {
    await this.stream();
    await this.must(`$JS.API.CONSUMER.CREATE.${this.name}.g`, { stream_name: this.name, config: { durable_name: "g", ack_policy: "explicit", ...config } });
  }

  /// A station with the group `g`, of which the user's connection is a member.
  async group() {
    await this.station();
    await this.must("$memphis_consumer_creations", this.form());
  }

  pull = (stream) => this.root.request(`$JS.API.CONSUMER.MSG.NEXT.${stream}.g`, "1", { timeout: PATIENCE_MS, noMux: true });
}
