// One seed: a station or an AMQP queue with random policies, its clients, and the checks after each step.
import assert from "node:assert/strict";
import { connectAmqp, members, publishers, shortenAckWait } from "./clients.mjs";
import { ROOT, Violation, eventually } from "./cluster.mjs";
import * as displays from "./displays.mjs";
import { DEAD, Group, Station, WAITING } from "./model.mjs";

export const PROTOCOLS = ["sdk", "nats", "amqp", "mqtt", "grpc"];

/** Mulberry32. */
export class Random {
  constructor(seed) {
    this.state = Number(BigInt.asUintN(32, BigInt(seed) * 0x9e3779b1n));
  }

  /** An integer from 0 to `bound - 1`. */
  below(bound) {
    this.state = (this.state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 15), this.state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % Math.max(1, bound);
  }

  oneIn(count) {
    return this.below(count) === 0;
  }

  of(choices) {
    return choices[this.below(choices.length)];
  }
}

export class Scenario {
  log = [];
  /** The arguments of a queue; null for a station. */
  queue = null;
  login = ROOT;
  #lastId = 0;
  /** By message: its dispositions when it was last traced. */
  #traced = new Map();

  constructor(cluster, seed, name) {
    Object.assign(this, { cluster, seed, name, random: new Random(seed) });
  }

  /** Where a client connects: any node. */
  target(protocol, group) {
    const port = this.cluster.port(protocol === "session" ? "mqtt" : protocol, this.random.below(this.cluster.size));
    // A session belongs to its user, and would end with that user.
    return { port, login: protocol === "session" ? ROOT : this.login, station: this.name, group: group?.name };
  }

  newMessage(fields) {
    return { id: ++this.#lastId, key: this.random.of(["a", "b", "c"]), ...fields };
  }

  async setUp() {
    await (this.random.below(5) < 2 ? this.#declareQueue() : this.#createStation());
  }

  async #createStation() {
    const retention = this.random.of(["message_age_sec", "message_age_sec", "ack_based", "messages"]);
    this.station = new Station(this.name, retention, retention === "messages" ? 10 : 86400);
    this.log.push(`station with retention ${retention}`);
    await this.cluster.call("POST", "stations", { name: this.name, retentionType: retention, retentionValue: this.station.limit, replicas: this.cluster.size });
    await this.addGroup("first", this.random.of(PROTOCOLS));
    const isSession = retention !== "ack_based" && this.random.oneIn(4);
    await this.addGroup(isSession ? `mqtt-${this.name}` : "second", isSession ? "session" : this.random.of(PROTOCOLS));
  }

  async #declareQueue() {
    const { random } = this;
    this.queue = {
      maxPriority: random.oneIn(2) ? 5 : undefined,
      maxLength: random.oneIn(2) ? 8 : undefined,
      messageTtl: random.oneIn(3) ? 86_400_000 : undefined,
      ...(random.below(3) < 2 && { deadLetterExchange: "", deadLetterRoutingKey: `${this.name}-failed` }),
    };
    if (this.queue.maxLength && random.oneIn(4)) this.queue.overflow = "reject-publish";
    this.station = new Station(this.name, "ack_based");
    this.log.push(`queue ${JSON.stringify(this.queue)}`);
    const { channel, close } = await connectAmqp(this.target("amqp"));
    if (this.forwards) await channel.assertQueue(this.queue.deadLetterRoutingKey);
    await channel.assertQueue(this.name, this.queue);
    await close();
    await this.addGroup("amqp", random.of(["amqp", "amqp", "amqp", "sdk", "nats", "grpc"]));
  }

  get forwards() {
    return this.queue?.deadLetterRoutingKey !== undefined;
  }

  async addGroup(name, protocol) {
    const { random } = this;
    const policy = protocol === "session" ? {} : {
      ...(random.oneIn(3) && { orderBy: "body.key", onDeadLetter: random.of(["wait", "continue"]) }),
      ...(random.oneIn(3) && { retryBackoff: "200ms" }),
    };
    const group = new Group(name, protocol, policy);
    this.log.push(`group ${name} of ${protocol} ${JSON.stringify(policy)}`);
    await (await this.join(group)).close();
    if (!this.queue && (protocol === "mqtt" || protocol === "grpc")) await shortenAckWait(this.target("nats", group));
    this.station.addGroup(group);
    await eventually(() => this.cluster.call("GET", `groups/${this.name}/${name}`));
    if (Object.keys(policy).length > 0) await this.cluster.call("POST", `groups/${this.name}/${name}`, policy);
  }

  join(group) {
    return members[group.protocol](this.target(group.protocol, group));
  }

  /** Only confirmed messages enter the model. `mayBeRefused` tells whether a refusal is right. */
  async publish(protocol, messages, mayBeRefused = () => false) {
    const publisher = await publishers[protocol](this.target(protocol));
    for (const message of messages) {
      const refusal = await publisher.publish(message).then(() => null, (error) => error);
      if (refusal && !mayBeRefused()) throw refusal;
      const stored = refusal ? "refused" : `is ${this.station.add(message).sequence}`;
      this.log.push(`  ${protocol} publishes ${JSON.stringify(message)}: ${stored}`);
      // A full queue refuses a message after it is stored, and counts it.
      if (refusal && this.queue) this.station.remove(this.station.add(message), "size");
      if (!refusal && this.queue) await this.#awaitEviction();
    }
    await publisher.close();
  }

  /** The client of the dead-letter queue tells which message a queue has evicted; without one, the message list does. */
  async #awaitEviction() {
    const [group] = this.station.groups;
    const isExpiring = this.station.messages.at(-1).expiration !== undefined;
    if (!isExpiring && !(group.backlog.length > this.queue.maxLength && !this.queue.overflow)) return;
    const evicted = this.forwards ? await this.takeForwarded() : await eventually(async () => {
      const { messages } = await displays.listMessages(this.cluster, this.station);
      return group.backlog.find((message) => !messages.some((shown) => shown.sequence === message.sequence)) ?? assert.fail("the queue has evicted nothing");
    });
    if (group.fates.get(evicted) !== WAITING) throw new Violation(`the queue has evicted ${evicted.sequence}, which was ${group.fates.get(evicted)}`);
    this.log.push(`  ${evicted.sequence} is evicted`);
    if (this.forwards) this.station.settle(group, evicted, "forwarded");
    else this.station.remove(evicted, isExpiring ? "ttl" : "size");
  }

  async takeForwarded() {
    const { channel, close } = await connectAmqp(this.target("amqp"));
    const { content } = await eventually(async () => await channel.get(this.queue.deadLetterRoutingKey, { noAck: true }) || assert.fail("nothing was forwarded"));
    await close();
    return this.messageOf(JSON.parse(content).id);
  }

  messageOf(id) {
    const message = this.station.messages.find((each) => each.id === id);
    if (!message) throw new Violation(`a client received the message with ID ${id}, which was not confirmed`);
    return message;
  }

  /** Takes up to `count` messages. `choose` returns `ack`, `reject`, `retry`, or `hold`, which also ends the work. */
  async work(group, count, choose) {
    const member = await this.join(group);
    const settled = new Map();
    for (let taken = 0; taken < count && this.station.deliverable(group).length > 0;) {
      const delivery = await eventually(async () => await member.next()
        ?? assert.fail(`${group.name} does not receive ${this.station.deliverable(group).map((message) => message.sequence)}`));
      const message = this.messageOf(delivery.id);
      // On a slow machine, the ack wait can end before the broker has read the settlement.
      if (settled.has(message)) {
        delivery[settled.get(message)]();
        continue;
      }
      const action = this.#checkDelivery(group, message, delivery, choose());
      this.log.push(`  ${group.name}: ${action} ${message.sequence}`);
      if (action === "hold") break;
      taken++;
      delivery[action]();
      if (action === "retry") continue;
      settled.set(message, action);
      const isForwarded = action === "reject" && this.forwards && group.protocol === "amqp";
      if (isForwarded) assert.equal((await this.takeForwarded()).sequence, message.sequence, "the forwarded message");
      this.station.settle(group, message, isForwarded ? "forwarded" : action === "ack" ? "acknowledged" : DEAD);
    }
    await member.close();
  }

  /** Returns the action, or `ack` if the message could otherwise use up its deliveries. */
  #checkDelivery(group, message, delivery, action) {
    const blocker = group.blockerOf(message);
    if (group.fates.get(message) !== WAITING || blocker) {
      const why = blocker ? `behind ${blocker.sequence}` : group.fates.get(message);
      throw new Violation(`${group.name} received ${message.sequence}, which is ${why}`);
    }
    if (action === "ack" || action === "reject") return action;
    group.failures.set(message, (group.failures.get(message) ?? 0) + 1);
    // A queue returns only what an AMQP consumer holds at once, and its limits do not apply to a held message.
    const isPossible = action === "retry" ? delivery.retry : !this.queue || group.protocol === "amqp";
    return isPossible && group.failures.get(message) <= 2 ? action : "ack";
  }

  /** Checks ledgers and lists, and the traces of the messages that have changed. */
  async check() {
    const { cluster, station } = this;
    await eventually(() => displays.checkLedgers(cluster, station));
    this.deadLetters = await eventually(() => displays.checkLists(cluster, station));
    for (const message of station.messages) {
      const fates = `${message.isStored} ${station.groups.map((group) => group.fates.get(message))}`;
      if (this.#traced.get(message) !== fates) await eventually(() => displays.checkTrace(cluster, station, message));
      this.#traced.set(message, fates);
    }
    const group = this.random.of(station.groups);
    await eventually(() => displays.checkSearch(cluster, station, group, this.random.of([...new Set(group.fates.values())]) ?? WAITING));
    if (this.deadLetters.length > 0) await displays.checkComparison(cluster, station, this.deadLetters[0]);
  }

  traceAllAgain() {
    this.#traced.clear();
  }

  /** The parameters of the read routes. */
  get routeValues() {
    const { name } = this;
    const sequence = 1 + this.random.below(this.station.messages.length);
    const id = this.deadLetters[0]?.id;
    return { name, station: name, station_name: name, clientId: name, group: this.random.of(this.station.groups).name, sequence, message_seq: sequence, id, message_id: id };
  }
}
