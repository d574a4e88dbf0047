// The promises as the unmodified JavaScript SDK sees them. Started by promises.mjs.
const { promise, start, eq, yes, wrong, until, sleep, text, http, nodes, ready, rejections } = require("./common.cjs");

const PERSON = '{"type":"object","properties":{"id":{"type":"integer"}},"required":["id"]}';
const SCHEMAS = {
  json: [PERSON, ".json"],
  avro: ['{"type":"record","name":"Person","fields":[{"name":"id","type":"long"}]}', ".avsc"],
  graphql: ["type Query { person(id: Int!): String }", ".graphql"],
  protobuf: ['syntax = "proto3";\nmessage Person { string name = 1; int32 id = 2; }\n', ".proto"],
};
// This SDK asks again after each second; 30 times give a slow machine its time: `destroy(30)`.
const sync = (message, more = {}) => ({ message: Buffer.from(message), asyncProduce: false, ...more });
const dataOf = (messages) => messages.map((message) => message.getData().toString());

/// Produces texts one after the other, and gives the producer.
async function fill(memphis, stationName, messages) {
  const producer = await memphis.producer({ stationName, producerName: "filler" });
  for (const message of messages) await producer.produce(sync(message));
  return producer;
}
const member = (memphis, stationName, consumerGroup, more = {}) =>
  memphis.consumer({ stationName, consumerName: `of-${consumerGroup}`, consumerGroup, maxAckTimeMs: 60000, batchMaxTimeToWaitMs: 5000, ...more });

/// Fetches until `count` messages came, or for `ms` when fewer come.
async function take(consumer, count, { ack = true, ms = 30000 } = {}) {
  const got = [];
  await until(async () => {
    for (const message of (await consumer.fetch({ batchSize: Math.min(1000, Math.max(1, count - got.length)) })) ?? []) {
      got.push(message);
      if (ack) message.ack();
    }
    return got.length >= count;
  }, ms);
  return got;
}
const nothing = async (consumer, ms = 2000) => eq(dataOf(await take(consumer, 1, { ms })), [], "still delivered");
/// Destroys a member. A broker whose database is seconds behind on a slow machine says "not now".
async function leave(consumer) {
  let error;
  yes(await until(async () => !(error = await wrong(consumer.destroy(30)))), `it cannot leave: ${error}`);
}
const numbers = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => String(from + i));
async function schema(t, memphis, kind = "json") {
  const schemaName = t.name("schema");
  await memphis.createSchema({ schemaName, schemaType: kind, schemaFilePath: t.file(...SCHEMAS[kind]) });
  return schemaName;
}

promise("sdk 1", async (t) => {
  const way = await t.proxy();
  const memphis = await t.sdk({ port: way.port });
  const before = way.connections;
  await t.event("calm"); // it idles while all others work
  yes(memphis.isConnected(), "no longer connected");
  eq(way.connections, before, "connections");
  await fill(memphis, t.name(), ["x"]);
});

promise("sdk 2", async (t) => {
  const way = await t.proxy();
  const error = await wrong(t.sdk({ port: way.port, password: "not-this-one" }));
  yes(/authorization.violation/i.test(error), `it says ${error}`);
  eq([...way.sent.matchAll(/"user":"([^"]*)"/g)].map((found) => found[1]), ["root$1", "root"], "attempts");
});

promise("sdk 4", async (t) => {
  yes((await t.sdk({ password: undefined, connectionToken: "letmein" })).isConnected(), "not connected");
});

promise("sdk 7", async (t) => {
  const way = await t.proxy();
  const memphis = await t.sdk({ port: way.port, reconnect: true });
  const station = t.name();
  const producer = await fill(memphis, station, ["before"]);
  const consumer = await member(memphis, station, "g");
  eq(dataOf(await take(consumer, 1)), ["before"]);
  way.cut();
  yes(await until(async () => !(await wrong(producer.produce(sync("after"))))), "no produce after the cut");
  eq(dataOf(await take(consumer, 1)), ["after"]);
  const active = async () => (await http("GET", `/api/console/stations/${station}`)).producers[0]?.active;
  yes(await until(active), "the producer is not shown as active again");
  await memphis.close();
  yes(await until(async () => (await active()) === false), "the producer is still shown as active");
});

promise("sdk 8", async (t) => {
  const memphis = await t.sdk();
  yes(!memphis.brokerManager.info.tls_available, "TLS is offered to a plain client");
});

promise(["sdk 9", "sdk 10"], async (t) => {
  const memphis = await t.sdk();
  const name = `My.${t.name()}`;
  await memphis.station({ name, partitionsNumber: 3 });
  for (const partition of [1, 2, 3]) eq((await t.stream(name, partition)).config.name, `${name.toLowerCase().replaceAll(".", "#")}$${partition}`);
  yes((await t.stream(name, 4)).error, "a fourth partition");
  const before = (await t.stream(name)).config;
  yes(await t.settings(name.toLowerCase()), "not listed in lower case");
  const again = await memphis.station({ name, partitionsNumber: 5, retentionType: "messages", retentionValue: 7, storageType: "memory" });
  eq(again.name, name.toLowerCase());
  eq((await t.stream(name)).config, before, "stream");
  yes((await t.stream(name, 4)).error, "a fourth partition");
});

promise("sdk 11", async (t) => {
  const memphis = await t.sdk();
  const limits = async (retentionType, retentionValue) => {
    const name = t.name();
    await memphis.station({ name, retentionType, retentionValue });
    const { retention, max_age, max_msgs, max_bytes } = (await t.stream(name)).config;
    return [retention, max_age / 1e9, max_msgs, max_bytes];
  };
  eq(await limits("message_age_sec", 4000), ["limits", 4000, -1, -1], "by age");
  eq(await limits("messages", 10), ["limits", 0, 10, -1], "by count");
  eq(await limits("bytes", 5000), ["limits", 0, -1, 5000], "by size");
  eq((await limits("ack_based", 0))[0], "interest", "by acks");
  const name = t.name();
  await memphis.station({ name, retentionType: "messages", retentionValue: 10, partitionsNumber: 3 });
  await fill(memphis, name, numbers(1, 36));
  for (const partition of [1, 2, 3]) eq((await t.stream(name, partition)).state.messages, 10, `kept in partition ${partition}`);
});

promise("sdk 12", async (t) => {
  const memphis = await t.sdk();
  const texts = {
    "": "Station name can not be empty",
    ["a".repeat(129)]: "Station should be under 128 characters",
    "a b": "Only alphanumeric and the '_', '-', '.' characters are allowed in Station",
    "-a": "Station name can not start or end with non alphanumeric character",
    a_: "Station name can not start or end with non alphanumeric character",
  };
  for (const [name, right] of Object.entries(texts)) {
    const error = await wrong(memphis.station({ name }));
    yes(error.includes(right), `"${name}": ${error || "taken"}`);
  }
  const name = `A.B${t.name()}`;
  await memphis.station({ name });
  yes(await t.settings(name.toLowerCase()), "not in lower case");
});

promise("sdk 13", async (t) => {
  const error = await wrong((await t.sdk()).station({ name: t.name(), retentionValue: 60 }));
  yes(error.includes("idempotency window cannot be greater than the station retention"), error || "taken");
});

promise("sdk 15", async (t) => {
  const memphis = await t.sdk();
  const error = await wrong(memphis.station({ name: t.name(), replicas: nodes + 2 }));
  yes(error.includes("replicas count is larger than the cluster size"), error || "taken");
  const name = t.name();
  await memphis.station({ name, replicas: 0 });
  eq((await t.stream(name)).config.num_replicas, 1);
});

promise("sdk 16", async (t) => {
  const dlsStation = t.name("letters");
  await (await t.sdk()).station({ name: t.name(), dlsStation });
  eq((await t.stream(dlsStation)).config.max_age, 604800e9, "its retention");
});

promise("sdk 17", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const station = await memphis.station({ name });
  await station.destroy(30);
  yes(!(await t.settings(name)), "still listed");
  yes((await t.stream(name)).error, "its stream is there");
  await station.destroy(30);
});

promise("sdk 18", async (t) => {
  const name = t.name();
  await (await t.sdk()).producer({ stationName: name, producerName: "first" });
  const { settings } = await http("GET", `/api/console/stations/${name}`);
  const { retentionType, retentionValue, storage, replicas, partitions, idempotencyWindowMillis, dlsPoison, dlsSchemaverse, schema } = settings;
  eq(
    [retentionType, retentionValue, storage, replicas, partitions, idempotencyWindowMillis, dlsPoison, dlsSchemaverse, schema],
    ["message_age_sec", 604800, "file", 1, 1, 120000, true, true, ""]
  );
});

promise("sdk 19", async (t) => {
  const memphis = await t.sdk();
  const producer = await fill(memphis, t.name(), ["x"]);
  await producer.destroy(30);
  await producer.destroy(30); // a second time is no error
});

promise("sdk 20", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await memphis.producer({ stationName: name, producerName: "Shop" });
  const headers = memphis.headers();
  headers.add("Trace-Id", "aBc");
  await producer.produce(sync("x", { headers }));
  const stored = JSON.parse(await t.ask(`$JS.API.STREAM.MSG.GET.${name.replaceAll(".", "#")}$1`, { seq: 1 })).message;
  const lines = Buffer.from(stored.hdrs, "base64").toString().trim().split("\r\n").slice(1).map((line) => line.replace(": ", ":"));
  eq(lines.sort(), [`$memphis_connectionId:${memphis.connectionId}`, "$memphis_producedBy:shop", "Trace-Id:aBc"]);
});

promise("sdk 21", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await memphis.station({ name });
  const producer = await fill(memphis, name, []);
  for (const msgId of ["a", "a", "b"]) await producer.produce(sync(msgId, { msgId }));
  eq((await t.stream(name)).state.messages, 2, "stored within the window");
  const brief = t.name("brief");
  await memphis.station({ name: brief, idempotencyWindowMs: 500 });
  const late = await fill(memphis, brief, []);
  await late.produce(sync("a", { msgId: "a" }));
  await sleep(1500);
  await late.produce(sync("a", { msgId: "a" }));
  eq((await t.stream(brief)).state.messages, 2, "stored after the window");
});

promise("sdk 22", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await memphis.station({ name, partitionsNumber: 3 });
  await fill(memphis, name, ["1", "2", "3"]);
  for (const partition of [1, 2, 3]) {
    const stored = JSON.parse(await t.ask(`$JS.API.STREAM.MSG.GET.${name.replaceAll(".", "#")}$${partition}`, { seq: 1 })).message;
    eq(Buffer.from(stored.data, "base64").toString(), String(partition));
  }
});

promise("sdk 23", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await memphis.station({ name, partitionsNumber: 3 });
  const producer = await fill(memphis, name, []);
  // This SDK takes the index for the number: `a` is for partition 0, which stands for the last one.
  for (const [key, partition] of [["user-1", 2], ["key", 1], ["a", 3]]) {
    await producer.produce(sync(key, { producerPartitionKey: key }));
    eq((await t.stream(name, partition)).state.messages, 1, `"${key}" in partition ${partition}`);
  }
});

promise("sdk 24", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, ["x"]);
  eq(await t.ask("$memphis_station_destructions", { station_name: name, username: "root" }), "");
  const error = await wrong(producer.produce(sync("y")));
  yes(error.includes("please check whether Station/Producer still exist"), error || "taken");
});

promise("sdk 25", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, []);
  const limit = memphis.brokerManager.info.max_payload;
  const head = `NATS/1.0\r\n$memphis_connectionId: ${memphis.connectionId}\r\n$memphis_producedBy: filler\r\n\r\n`.length;
  // The client waits 5 s for the ack, which a slow machine can exceed with a message of this size.
  const error = await wrong(producer.produce({ message: Buffer.alloc(limit - head, "x"), asyncProduce: false }));
  yes(!error || error === "TIMEOUT", error);
  yes(await until(async () => (await t.stream(name)).state.messages === 1), "the largest message is not stored");
  yes(await wrong(producer.produce({ message: Buffer.alloc(limit - head + 1, "x"), asyncProduce: false })), "a byte more is taken");
  eq((await t.stream(name)).state.messages, 1);
});

promise("sdk 26", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, []);
  const before = rejections.length;
  for (let sent = 0; sent < 10000; ) {
    for (const end = sent + 1000; sent < end; sent++) producer.produce({ message: Buffer.from(`${sent}`) });
    // The client waits 5 s for each acknowledgement, so a slow machine is not sent all of them at once.
    yes(await until(async () => (await t.stream(name)).state.messages === sent), `not all of ${sent} are stored`);
  }
  eq(rejections.slice(before), [], "unhandled");
});

promise("sdk 27", async (t) => {
  const way = await t.proxy();
  const memphis = await t.sdk({ port: way.port });
  const name = t.name();
  await fill(memphis, name, ["1", "2"]);
  const consumer = await member(memphis, name, "g", { batchMaxTimeToWaitMs: 5000 });
  eq(dataOf(await consumer.fetch({ batchSize: 5 })), ["1", "2"]);
  eq(way.sent.split("CONSUMER.MSG.NEXT").length - 1, 1, "pull requests");
});

promise("sdk 31", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, numbers(1, 100));
  const other = await t.sdk();
  const members = [await member(memphis, name, "shared"), await member(other, name, "shared", { consumerName: "second" })];
  const got = await Promise.all(members.map((consumer) => take(consumer, 50)));
  eq(dataOf(got.flat()).sort((a, b) => a - b), numbers(1, 100), "what both got");
  eq(dataOf(await take(await member(memphis, name, "alone"), 100)), numbers(1, 100), "the other group");
});

// Beside it the Python SDK runs its half: two languages in one group.
promise("sdk 31 together", async (t) => {
  const memphis = await t.sdk();
  const [name, log] = [`together.${process.env.RUN}`, `together-log.${process.env.RUN}`];
  for (const one of [name, log]) await memphis.station({ name: one });
  const consumer = await member(memphis, name, "both", { consumerName: "javascript" });
  const members = async () => (await http("GET", `/api/console/stations/${name}`)).groups[0]?.memberNames.length === 2;
  yes(await until(members, 60000), "the member in Python does not come");
  // A second attempt of the test would fill the same station again, so a publish that times out is repeated here.
  const producer = await fill(memphis, name, []);
  for (const number of numbers(1, 200)) {
    const publish = () => producer.produce(sync(number, { msgId: number })).then(() => true, () => false);
    yes(await until(publish), `message ${number} is not acknowledged`);
  }
  // Longer than the ack wait: messages that reach a stalled SDK after its fetch has timed out come only then.
  const ms = 100000;
  await fill(memphis, log, [dataOf(await take(consumer, 100, { ms })).join()]);
  const lists = dataOf(await take(await member(memphis, log, "judge"), 2, { ms }));
  eq(lists.join().split(",").sort((a, b) => a - b), numbers(1, 200), "what both got");
});

promise("sdk 32", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["poison"]);
  const consumer = await member(memphis, name, "g", { maxAckTimeMs: 1000, maxMsgDeliveries: 2 });
  eq(dataOf(await take(consumer, 1, { ack: false })), ["poison"], "first");
  eq(dataOf(await take(consumer, 1, { ack: false })), ["poison"], "second");
  await nothing(consumer, 3000);
  const [row] = await t.lettersOf(name, 1);
  eq([row.kind, row.groups], ["poison", ["g"]]);
});

promise(["sdk 33", "semantics 4"], async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["1"]);
  const consumer = await member(memphis, name, "g", { maxMsgDeliveries: 3 });
  // The time for its ack is a minute: what comes sooner comes because of the nack.
  (await take(consumer, 1, { ack: false }))[0].nack();
  const [again] = await take(consumer, 1, { ack: false });
  eq(again.getData().toString(), "1", "after the nack");
  const start = Date.now();
  again.delay(5000);
  await fill(memphis, name, ["2", "3"]);
  eq(dataOf(await take(consumer, 2)), ["2", "3"], "meanwhile");
  const [late] = await take(consumer, 1, { ack: false });
  eq(late.getData().toString(), "1", "after the delay");
  yes(Date.now() - start >= 4900, `after ${Date.now() - start} ms already`);
  late.nack(); // the third attempt was the last
  await nothing(consumer);
  await t.lettersOf(name, 1);
});

promise(["sdk 34", "semantics 9"], async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, numbers(1, 8));
  const from = async (group, more, right) => eq(dataOf(await take(await member(memphis, name, group, more), right.length)), right, group);
  await from("from-5", { startConsumeFromSequence: 5 }, numbers(5, 8));
  await from("last-3", { lastMessages: 3 }, numbers(6, 8));
  await from("all", { lastMessages: -1 }, numbers(1, 8));
  const fresh = await member(memphis, name, "new", { lastMessages: 0 });
  await producer.produce(sync("9"));
  eq(dataOf(await take(fresh, 1)), ["9"], "only new ones");

  const wide = t.name("wide");
  await memphis.station({ name: wide, partitionsNumber: 2 });
  await fill(memphis, wide, numbers(1, 20));
  const last = dataOf(await take(await member(memphis, wide, "last-5", { lastMessages: 5 }), 10)).sort((a, b) => a - b);
  eq(last, numbers(11, 20), "the last five of each partition");
});

promise("sdk 35", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await memphis.station({ name });
  yes(await wrong(member(memphis, name, "g", { startConsumeFromSequence: 3, lastMessages: 3 })), "both are taken");
});

promise("sdk 36", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["1", "2"]);
  eq(dataOf(await take(await member(memphis, name, "g", { maxMsgDeliveries: 4 }), 1)), ["1"]);
  const before = (await t.group(name, "g")).config;
  const second = await member(await t.sdk(), name, "g", { consumerName: "b", maxAckTimeMs: 45000, maxMsgDeliveries: 4, startConsumeFromSequence: 2 });
  eq((await t.group(name, "g")).config, { ...before, ack_wait: 45e9 });
  eq(dataOf(await take(second, 1)), ["2"]);
});

promise(["sdk 37", "semantics 14"], async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["1", "2", "3"]);
  const first = await member(memphis, name, "g", { consumerName: "a" });
  const gone = await t.sdk();
  const second = await member(gone, name, "g", { consumerName: "b" });
  eq(dataOf(await take(first, 1)), ["1"]);
  await leave(first);
  eq(dataOf(await take(second, 1)), ["2"], "the other member goes on");
  await gone.close();
  yes(!(await t.group(name, "g")).error, "the group went with a closed connection");
  const third = await member(memphis, name, "g", { consumerName: "c" });
  eq(dataOf(await take(third, 1)), ["3"], "after all were away");
  const errors = [];
  third.on("error", (error) => errors.push(error.message));
  await leave(third);
  // The SDK repeats its request after a second, and the repeat may be answered before the group is removed.
  yes(await until(async () => (await t.group(name, "g")).error?.err_code === 10014), "the group outlives its last member");
  await third._pingConsumer();
  yes(errors[0]?.includes("station/consumer were not found"), `the ping of a leftover client: ${errors}`);
});

promise("sdk 38", async (t) => {
  const way = await t.proxy();
  const name = t.name();
  const memphis = await t.sdk();
  await memphis.station({ name });
  const lost = await t.sdk({ port: way.port, reconnect: false });
  const waiting = await member(lost, name, "g", { consumerName: "lost", batchMaxTimeToWaitMs: 60000 });
  const fetched = wrong(waiting.fetch({ batchSize: 100 }));
  yes(await until(async () => (await t.group(name, "g")).num_waiting === 1), "its request does not wait");
  way.cut();
  await Promise.race([fetched, until(async () => (await t.group(name, "g")).num_waiting === 0)]);
  await fill(memphis, name, numbers(1, 5));
  eq(dataOf(await take(await member(memphis, name, "g"), 5)), numbers(1, 5));
  eq((await t.group(name, "g")).num_redelivered, 0, "delivered before to nobody");
});

promise("sdk 40", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["wrong"]);
  const consumer = await member(memphis, name, "g", { maxAckTimeMs: 1000, maxMsgDeliveries: 5 });
  (await take(consumer, 1, { ack: false }))[0].deadLetter("bad");
  await nothing(consumer, 2500);
  const [row] = await t.lettersOf(name, 1);
  eq([row.reason, row.groups], ["bad", ["g"]]);
});

promise("sdk 41", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const headers = memphis.headers();
  headers.add("trace", "abc");
  await (await fill(memphis, name, [])).produce(sync("wrong", { headers }));
  const consumer = await member(memphis, name, "g");
  (await take(consumer, 1, { ack: false }))[0].deadLetter("bad");
  const [row] = await t.lettersOf(name, 1);
  await http("POST", "/api/stations/resendPoisonMessages", { poison_message_ids: [row.id], station_name: name });
  const [back] = await take(consumer, 1, { ack: false });
  eq([back.getData().toString(), back.getHeaders().trace], ["wrong", "abc"]);
  await nothing(consumer);
  await t.lettersOf(name, 1);
  back.ack();
  yes(await until(async () => !(await t.letters(name)).length), "the ack does not remove it");
});

promise(["sdk 42", "semantics 5"], async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["wrong"]);
  const [a, b, c] = [await member(memphis, name, "a"), await member(memphis, name, "b"), await member(memphis, name, "c")];
  eq(dataOf(await take(c, 1)), ["wrong"]);
  const groups = async () => (await t.letters(name)).map((row) => row.groups.sort().join());
  (await take(a, 1, { ack: false }))[0].deadLetter("bad");
  yes(await until(async () => (await groups())[0] === "a"), "no row of the first group");
  (await take(b, 1, { ack: false }))[0].deadLetter("bad");
  yes(await until(async () => (await groups())[0] === "a,b"), `not one row for both groups: ${await groups()}`);
  const [row] = await t.letters(name);
  await http("POST", "/api/stations/resendPoisonMessages", { poison_message_ids: [row.id], station_name: name });
  eq(dataOf(await take(a, 1)), ["wrong"], "resent to a");
  yes(await until(async () => (await groups()).join("|") === "b"), `after the ack of one: ${await groups()}`);
  eq(dataOf(await take(b, 1)), ["wrong"], "resent to b");
  yes(await until(async () => !(await groups()).length), "the row stays");
  await nothing(c);
});

promise(["sdk 43", "semantics 6"], async (t) => {
  const memphis = await t.sdk();
  const [name, dlsStation, off] = [t.name(), t.name("letters"), t.name("off")];
  await memphis.station({ name, dlsStation });
  await memphis.station({ name: off, dlsStation, sendPoisonMsgToDls: false });
  for (const station of [off, name]) {
    await fill(memphis, station, [station]);
    (await take(await member(memphis, station, "g"), 1, { ack: false }))[0].deadLetter("bad");
  }
  await t.lettersOf(name, 1);
  const copies = await take(await member(memphis, dlsStation, "g"), 2, { ms: 4000 });
  eq(dataOf(copies), [name]);
  const { station, type } = copies[0].getHeaders();
  eq([station, type], [name, "unacked"]);
  eq(await t.letters(off), [], "with the switch off");
});

const created = (kind) => async (t) => {
  const memphis = await t.sdk();
  const schemaName = await schema(t, memphis, kind);
  const again = (schemaType) => memphis.createSchema({ schemaName, schemaType, schemaFilePath: t.file(...SCHEMAS[schemaType]) });
  await again(kind);
  const error = await wrong(again(kind === "json" ? "avro" : "json"));
  yes(error.includes(`already exist with type - ${kind}`), error || "another type is taken");
};
promise("sdk 44", async (t) => {
  for (const kind of ["json", "avro", "graphql"]) await created(kind)(t);
});
promise("sdk 44 protobuf", created("protobuf"));

// Of each kind a message that fits and one that does not.
const MESSAGES = {
  json: ['{"id":1}', '{"id":"x"}'],
  avro: ['{"id":1}', '{"id":"x"}'],
  graphql: ["{ person(id: 1) }", "{ nobody }"],
  // No byte of the bad one is below 16: this SDK writes those into its dead letter with one hex digit.
  protobuf: ["\n\x03Ada\x10\x01", "\x10\x21\x10"],
};
const isRefused = async (producer, message) =>
  /schema validation has failed/i.test(await wrong(producer.produce({ message, asyncProduce: false })));
const forEachKind = (test) => async (t) => {
  const memphis = await t.sdk();
  for (const [kind, messages] of Object.entries(MESSAGES)) {
    const error = await wrong(test(t, memphis, await schema(t, memphis, kind), ...messages.map((one) => Buffer.from(one))));
    yes(!error, `${kind}: ${error}`);
  }
};

promise(["sdk 45", "semantics 15"], forEachKind(async (t, memphis, schemaName, good, bad) => {
  const name = t.name();
  const producer = await fill(memphis, name, [bad]);
  await memphis.enforceSchema({ name: schemaName, stationName: name });
  yes(await until(() => isRefused(producer, bad)), "a bad message is taken");
  await producer.produce(sync(good));
  await memphis.detachSchema({ stationName: name });
  yes(await until(async () => !(await wrong(producer.produce(sync(bad))))), "the schema is not lifted");
}));

promise(["sdk 46", "sdk 47"], forEachKind(async (t, memphis, schemaName, good, bad) => {
  const [name, off] = [t.name(), t.name("off")];
  await memphis.station({ name, schemaName });
  await memphis.station({ name: off, schemaName, sendSchemaFailedMsgToDls: false });
  for (const station of [off, name]) yes(await isRefused(await fill(memphis, station, [good]), bad), "a bad message is taken");
  const [row] = await t.lettersOf(name, 1);
  eq([row.kind, row.payload], ["schema", bad.toString("base64")]);
  eq(await t.letters(off), [], "with the switch off");

  await http("POST", `/api/console/stations/${name}/schema`, { enforced: true });
  yes(await until(async () => /does not match schema .*\(rule /.test((await t.publish(name, bad)).error?.description)), "the broker takes a bad message");
  await fill(memphis, name, [good]);
}));

promise("sdk 49", async (t) => {
  const memphis = await t.sdk();
  const [name, schemaName] = [t.name(), await schema(t, memphis, "protobuf")];
  await memphis.station({ name, schemaName });
  const producer = await fill(memphis, name, []);
  await producer.produce({ message: { age: "old", id: 1 }, asyncProduce: false });
  const second = SCHEMAS.protobuf[0].replace("}", "int32 age = 3; }");
  await memphis.createSchema({ schemaName, schemaType: "protobuf", schemaFilePath: t.file(second, ".proto") });
  await http("POST", `/api/console/schemas/${schemaName}/activate`, { version: 2 });
  yes(await until(() => isRefused(producer, { age: "old", id: 1 })), "version 2 is not used");
  await producer.produce({ message: { age: 36 }, asyncProduce: false });
});

promise("sdk 48", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const produce = () => memphis.produce({ stationName: name, producerName: "p", message: Buffer.from("x"), asyncProduce: false });
  await memphis.station({ name, partitionsNumber: 2 });
  await produce();
  await http("DELETE", "/api/stations/removeStation", { station_names: [name] });
  yes(await until(async () => !(await wrong(produce()))), "it is not made again");
  eq((await t.settings(name)).partitions.length, 1, "partitions of the default station");
});

promise(["sdk 50", "semantics 18"], async (t) => {
  const memphis = await t.sdk({ reconnect: true });
  const [name, schemaName] = [t.name(), await schema(t, memphis)];
  await memphis.station({ name, replicas: nodes });
  const producer = await fill(memphis, name, numbers(1, 10));
  const consumer = await member(memphis, name, "g");
  const [first, second] = await take(consumer, 2, { ack: false });
  first.ack();
  second.deadLetter("bad");
  await t.lettersOf(name, 1);
  await memphis.enforceSchema({ name: schemaName, stationName: name });
  await t.event("calm");
  // What was acknowledged less than two seconds before its group changed its leader may come again.
  const again = 2 - (await t.group(name, "g")).ack_floor.stream_seq;
  if (again) {
    await take(consumer, again);
    await sleep(2000);
  }
  await t.event("restarted");
  yes(await until(async () => !(await wrong(producer.produce(sync('{"id":1}')))), 60000), "no produce after the restart");
  eq(dataOf(await take(consumer, 9)), [...numbers(3, 10), '{"id":1}'], "from its position");
  eq((await t.letters(name)).map((row) => row.reason), ["bad"], "dead letters");
  yes(/schema/i.test(await wrong((await fill(await t.sdk(), name, [])).produce(sync('{"id":"x"}')))), "the schema is gone");
});

promise("semantics 1", async (t) => {
  const count = 10000;
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, []);
  for (let from = 0; from < count; from += 1000)
    await Promise.all(numbers(from + 1, from + 1000).map((message) => producer.produce(sync(message))));
  for (const group of ["a", "b"]) {
    const read = async (consumerName) => take(await member(await t.sdk(), name, group, { consumerName }), count / 2, { ms: 60000 });
    const seen = dataOf((await Promise.all([read("one"), read("two")])).flat());
    eq([seen.length, new Set(seen).size], [count, count], `group ${group}: seen, different`);
    yes(await until(async () => (await t.group(name, group)).ack_floor.stream_seq === count), `group ${group} is not through`);
  }
});

promise("semantics 2", async (t) => {
  const memphis = await t.sdk({ reconnect: true });
  const name = t.name();
  await memphis.station({ name, replicas: nodes });
  const producer = await fill(memphis, name, numbers(1, 30));
  const consumer = await member(memphis, name, "g");
  const seen = [];
  const redelivered = [];
  let settled = 0;
  const readUntil = (done) =>
    until(async () => {
      while (!(await done())) {
        const [message] = await consumer.fetch({ batchSize: 1 }).catch(() => []); // no leader for a moment
        if (!message) return false;
        // Leadership may move at any time. That can lose a fetch or an ack, and the message is then delivered again.
        const sequence = message.getSequenceNumber();
        if (message.message.info.redelivered) redelivered.push(sequence);
        if (sequence <= settled || !seen.includes(sequence)) seen.push(sequence);
        message.ack();
      }
      return true;
    }, 150000);
  const acksRecorded = async () => seen.length >= 30 && (await t.group(name, "g")).ack_floor?.stream_seq === 30;
  yes(await readUntil(acksRecorded), "the acks are not counted");
  settled = 30;
  for (const message of numbers(31, 60)) await producer.produce(sync(message));
  await sleep(2000);
  await t.event("killed", await t.leaderOf(name));
  if (nodes === 1) await t.event("back");
  await readUntil(() => seen.length >= 60);
  const ascending = (sequences) => [...sequences].sort((a, b) => a - b);
  eq(ascending(seen), Array.from({ length: 60 }, (_, i) => i + 1), "sequences");
  const firstDeliveries = seen.filter((sequence) => !redelivered.includes(sequence));
  eq(firstDeliveries, ascending(firstDeliveries), "order of first deliveries");
});

promise("semantics 3", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  await fill(memphis, name, ["1", "2", "3"]);
  const consumer = await member(memphis, name, "g", { maxAckTimeMs: 3000, maxMsgDeliveries: 3 });
  const other = await member(memphis, name, "other");
  const [first, second, third] = await take(consumer, 3, { ack: false });
  first.ack();
  third.ack();
  // One fetch each: a fetch of two expires after 5 s, too close to the redelivery at 6 s, which the client would drop.
  const redelivered = [...(await take(consumer, 1, { ack: false })), ...(await take(consumer, 1, { ack: false }))];
  const seen = dataOf([first, second, third, ...redelivered]);
  eq(seen, ["1", "2", "3", "2", "2"], "seen");
  await nothing(consumer, 4000);
  eq((await t.lettersOf(name, 1))[0].groups, ["g"], "dead letters");
  eq(dataOf(await take(other, 3)), ["1", "2", "3"], "the other group");
  eq((await t.stream(name)).state.messages, 3, "still in the station");
});

promise("semantics 8", async (t) => {
  const memphis = await t.sdk();
  const make = async (retentionType, retentionValue, messages) => {
    const name = t.name();
    await memphis.station({ name, retentionType, retentionValue, idempotencyWindowMs: 1000 });
    await fill(memphis, name, messages);
    return name;
  };
  const left = async (name) => (await t.stream(name)).state.messages;

  const aged = t.name("aged");
  await memphis.station({ name: aged, retentionType: "message_age_sec", retentionValue: 2, idempotencyWindowMs: 1000 });
  const consumer = await member(memphis, aged, "g", { maxAckTimeMs: 3000, maxMsgDeliveries: 1 });
  await fill(memphis, aged, ["x"]);
  await take(consumer, 1, { ack: false, ms: 1500 });
  yes(await until(async () => !(await left(aged))), "an old message stays");

  const small = await make("bytes", 5000, Array(20).fill("x".repeat(1000)));
  const { bytes, messages } = (await t.stream(small)).state;
  yes(messages >= 2 && bytes <= 5000, `${messages} messages, ${bytes} bytes`);

  const done = t.name("done");
  await memphis.station({ name: done, retentionType: "ack_based" });
  const groups = [await member(memphis, done, "a"), await member(memphis, done, "b")];
  await fill(memphis, done, ["1", "2"]);
  await take(groups[0], 2);
  eq(await left(done), 2, "after one of two groups");
  await take(groups[1], 2);
  yes(await until(async () => !(await left(done))), "it stays after both groups");

  await nothing(consumer, 3000);
  eq(await t.letters(aged), [], "dead letters of a message that expired");
});

/// Publishes with ids until told otherwise, each again until it is acknowledged.
function load(producer) {
  const done = { acked: 0, longest: 0, stop: false };
  done.ended = (async () => {
    for (let last = Date.now(); !done.stop; last = Date.now()) {
      const msgId = String(done.acked + 1);
      while (await wrong(producer.produce(sync(msgId, { msgId })))) await sleep(50);
      done.acked++;
      done.longest = Math.max(done.longest, Date.now() - last);
    }
  })();
  return done;
}
async function holdsAll(t, memphis, name, count) {
  const consumer = await member(memphis, name, "judge");
  eq(dataOf(await take(consumer, count)), numbers(1, count), "stored");
  eq((await t.stream(name)).state.messages, count, "messages");
}

promise(["semantics 7", nodes === 1 ? "semantics 13" : "semantics 11"], async (t) => {
  const memphis = await t.sdk({ reconnect: true });
  const name = t.name();
  await memphis.station({ name, replicas: nodes });
  const producer = await fill(memphis, name, []);
  await t.event("calm"); // the load would only slow the other tests down
  const work = load(producer);
  yes(await until(() => work.acked > 20, 60000), "no publish before the kill");
  await t.event("killed", await t.leaderOf(name));
  if (nodes === 1) await t.event("back");
  const sofar = work.acked;
  yes(await until(() => work.acked > sofar + 20, 60000), "no publish after the kill");
  work.stop = true;
  await work.ended;
  await holdsAll(t, memphis, name, work.acked);
});

promise("semantics 12", async (t) => {
  const memphis = await t.sdk({ reconnect: true });
  const name = t.name();
  await memphis.station({ name, replicas: 3 });
  const producer = await fill(memphis, name, numbers(1, 20));
  const consumer = await member(memphis, name, "g", { maxMsgDeliveries: 2 });
  await take(consumer, 10);
  (await take(consumer, 1, { ack: false }))[0].nack();
  await take(consumer, 1, { ack: false });
  await t.event("minority");
  yes(await wrong(producer.produce(sync("lonely"))), "one of three nodes acknowledges");
  await t.event("whole");
  yes(await until(async () => !(await wrong(producer.produce(sync("again")))), 60000), "no publish with all nodes back");
  const got = [];
  await until(async () => got.push(...dataOf(await take(consumer, 1))) && got.includes("again"), 60000);
  if (got[9] === "lonely") got.splice(9, 1); // what was not acknowledged may be stored, or not
  eq(got, [...numbers(12, 20), "again"], "from its position");
});

promise("semantics 17", async (t) => {
  const memphis = await t.sdk();
  const name = t.name();
  const producer = await fill(memphis, name, ["1"]);
  const consumer = await member(memphis, name, "g");
  await t.event("database stopped");
  await producer.produce(sync("2"));
  const [first, second] = await take(consumer, 2, { ack: false });
  first.deadLetter("while it was away");
  second.ack();
  await t.event("database back");
  await t.lettersOf(name, 1);
});

start();
