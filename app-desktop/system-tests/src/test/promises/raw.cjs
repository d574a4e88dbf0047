// The promises to SDKs that are not here (Go, Java, .NET), in their own wire forms, and those that no SDK can put to the
// test because it refuses to misbehave. Started by promises.mjs.
const { randomUUID } = require("node:crypto");
const { promise, start, eq, yes, until, http, sleep, nodes, ready } = require("./common.cjs");

const account = { user: "root$1", pass: "memphis" };
const named = (user = "root") => `${randomUUID()}::${user}`;
const GO = () => ({ verbose: false, pedantic: false, ...account, tls_required: false, name: named(), lang: "go", version: "1.31.0", protocol: 1, echo: true, headers: true, no_responders: true });
const JAVA = () => ({ lang: "java", version: "2.16.9", name: named(), protocol: 1, verbose: false, pedantic: false, tls_required: false, echo: true, headers: true, no_responders: true, ...account });
const NET = () => ({ verbose: true, pedantic: false, ...account, ssl_required: false, name: named(), auth_token: "", lang: ".NET", version: "1.1.0", protocol: 1, jwt: "", nkey: "", sig: "", echo: true, headers: true, no_responders: true });

const by = (wire) => ({ username: "root", connection_id: wire.id });
const stationOf = (name, more = {}) => ({
  name, retention_type: "message_age_sec", retention_value: 3600, storage_type: "file", replicas: 1, idempotency_window_in_ms: 120000,
  schema_name: "", dls_configuration: { poison: true, schemaverse: true }, username: "root", tiered_storage_enabled: false,
  partitions_number: 1, dls_station: "", ...more,
});
const producerOf = (wire, name, more = {}) => ({
  name: "shop", station_name: name, producer_type: "application", req_version: 4, app_id: randomUUID(), sdk_lang: "go", ...by(wire), ...more,
});
const consumerOf = (wire, name, group, more = {}) => ({
  name: group, station_name: name, consumer_type: "application", consumers_group: group, max_ack_time_ms: 30000, max_msg_deliveries: 2,
  start_consume_from_sequence: 1, last_messages: -1, req_version: 4, app_id: randomUUID(), sdk_lang: "go", ...by(wire), ...more,
});
const internal = (name) => name.toLowerCase().replaceAll(".", "#");

async function connected(t, connect) {
  const wire = await t.wire(connect);
  wire.id = connect.name.split("::")[0]; // as SDKs name themselves in their requests
  if (connect.verbose) await wire.next("+OK");
  await wire.next("PONG");
  return wire;
}
async function refused(t, connect) {
  const wire = await t.wire(connect);
  eq((await wire.next("-ERR", "PONG", "closed")).text, "'Authorization Violation'");
}
async function station(t, wire, more) {
  const name = t.name();
  eq(await wire.ask("$memphis_station_creations", stationOf(name, more)), "", "the answer");
  return name;
}

promise("sdk 1", async (t) => {
  const wires = [];
  for (const connect of [GO(), JAVA(), NET()]) wires.push(await connected(t, connect));
  await t.event("calm"); // they idle while all others work
  for (const wire of wires) {
    wire.send("PING\r\n");
    await wire.next("PONG");
  }
});

promise("sdk 3", async (t) => {
  for (const user of ["root", "root$1", "Root$1"]) await connected(t, { ...GO(), user });
  await refused(t, { ...GO(), user: "root$2" });
});

promise("sdk 4", async (t) => {
  const byToken = (auth_token) => ({ user: undefined, pass: undefined, auth_token });
  for (const form of [GO, JAVA]) await connected(t, { ...form(), ...byToken("letmein") });
  await refused(t, { ...GO(), ...byToken("another") });
  await connected(t, NET());
});

promise("sdk 5", async (t) => {
  await refused(t, { ...GO(), name: named("nobody") });
});

promise("sdk 6", async (t) => {
  const wire = await connected(t, NET());
  const send = async (...lines) => {
    wire.send(...lines);
    await wire.next("+OK");
  };
  const ask = async (subject, body) => {
    const data = JSON.stringify(body);
    await send(`PUB ${subject} inbox.net.1 ${Buffer.byteLength(data)}\r\n${data}\r\n`);
    return (await wire.next("MSG")).data;
  };
  const name = t.name();
  await send("SUB inbox.net.* 1\r\n");
  // Its name for the window has a plural, its station names are in the form of streams.
  const { idempotency_window_in_ms: window, ...more } = stationOf(name);
  eq(await ask("$memphis_station_creations", { ...more, idempotency_windows_in_ms: window }), "");
  eq(JSON.parse(await ask("$memphis_producer_creations", producerOf(wire, internal(name), { sdk_lang: ".NET" }))).error, "");
  const head = "NATS/1.0\r\n$memphis_producedBy: shop\r\n\r\n";
  await send(`HPUB ${internal(name)}$1.final inbox.net.2 ${head.length} ${head.length + 1}\r\n${head}x\r\n`);
  eq(JSON.parse((await wire.next("MSG")).data).seq, 1);
  eq(JSON.parse(await ask("$memphis_consumer_creations", consumerOf(wire, name, "g", { sdk_lang: ".NET" }))).error, "");
  const pull = '{"batch":1,"expires":5000000000,"idle_heartbeat":2500000000}';
  await send(`PUB $JS.API.CONSUMER.MSG.NEXT.${internal(name)}$1.g inbox.net.3 ${pull.length}\r\n${pull}\r\n`);
  const message = await wire.next("HMSG");
  eq([message.subject, message.data], [`${internal(name)}$1.final`, "x"]);
  await send(`PUB ${message.reply} 4\r\n+ACK\r\n`);
  await send("UNSUB 1 \r\n");
});

promise("sdk 9", async (t) => {
  await station(t, await connected(t, GO()), { partitions_number: 3 });
});

promise("sdk 13", async (t) => {
  const wire = await connected(t, GO());
  const { idempotency_window_in_ms: window, ...more } = stationOf(t.name(), { retention_value: 60 });
  const answer = await wire.ask("$memphis_station_creations", { ...more, idempotency_windows_in_ms: window });
  yes(answer.includes("idempotency window cannot be greater than the station retention"), answer || "taken");
});

promise("sdk 14", async (t) => {
  const wire = await connected(t, GO());
  const { partitions_number: _, ...old } = stationOf(t.name());
  eq(await wire.ask("$memphis_station_creations", old), "you are using an old SDK, make sure to update your SDK");
  const answer = await wire.ask("$memphis_station_creations", stationOf(t.name(), { partitions_number: -1 }));
  yes(answer.startsWith("cannot create station with -1 partitions"), answer || "taken");
});

promise("sdk 15", async (t) => {
  const name = await station(t, await connected(t, GO()), { replicas: 0 });
  eq((await t.stream(name)).config.num_replicas, 1);
});

promise("sdk 17", async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire);
  const remove = () => wire.ask("$memphis_station_destructions", { station_name: name, username: "root" });
  eq(await remove(), "");
  const again = await remove();
  yes(again === "" || again.includes("not exist"), again);
});

promise("sdk 19", async (t) => {
  const name = t.name();
  for (const [connect, more] of [[GO(), {}], [JAVA(), { req_version: 3, app_id: undefined, sdk_lang: undefined }]]) {
    const wire = await connected(t, connect);
    const { station_version, ...answer } = JSON.parse(await wire.ask("$memphis_producer_creations", producerOf(wire, name, more)));
    yes(station_version >= 2, `version ${station_version}`);
    eq(answer, {
      schema_update: { schema_name: "", active_version: { version_number: 0, descriptor: "", schema_content: "", message_struct_name: "" }, type: "" },
      partitions_update: { partitions_list: [1] }, schemaverse_to_dls: true, send_notification: false,
      station_partitions_first_functions: {}, error: "",
    });
    eq(await wire.ask("$memphis_producer_destructions", { name: "shop", station_name: name, ...by(wire), req_version: 1 }), "");
  }
});

promise("sdk 21", async (t) => {
  const name = await station(t, await connected(t, GO()));
  const first = await t.publish(name, "x", { "msg-id": "a" });
  eq([first.stream, first.seq, first.duplicate ?? false], [`${internal(name)}$1`, 1, false]);
  const second = await t.publish(name, "x", { "msg-id": "a" });
  eq([second.seq, second.duplicate], [1, true]);
});

promise("sdk 24", async (t) => {
  const wire = await connected(t, GO());
  wire.send("SUB _INBOX.abcdef.*  5\r\n");
  wire.hpub(`${internal(t.name())}$1.final`, "_INBOX.abcdef.1", ["$memphis_producedBy:shop"], "x");
  const frame = await wire.next("HMSG");
  eq([frame.headers.trim(), frame.data], ["NATS/1.0 503", ""]);
});

promise("sdk 25", async (t) => {
  const wire = await connected(t, GO());
  wire.send(`PUB x ${wire.info.max_payload + 1}\r\n`);
  eq((await wire.next("-ERR")).text, "'Maximum Payload Violation'");
});

promise("sdk 28", async (t) => {
  const wire = await connected(t, GO());
  for (const partitions_number of [1, 3]) {
    const name = await station(t, wire, { partitions_number });
    const answer = JSON.parse(await wire.ask("$memphis_consumer_creations", consumerOf(wire, name, "Readers")));
    eq([answer.error, answer.partitions_update.partitions_list.length], ["", partitions_number]);
    for (const partition of answer.partitions_update.partitions_list) {
      const info = JSON.parse(await wire.ask(`$JS.API.CONSUMER.INFO.${internal(name)}$${partition}.readers`, ""));
      eq([info.error, info.config?.filter_subject], [undefined, `${internal(name)}$${partition}.final`]);
    }
  }
});

promise("sdk 30", async (t) => {
  const wire = await connected(t, JAVA());
  const name = await station(t, wire);
  await t.publish(name, "x");
  const request = consumerOf(wire, name, "g", { req_version: 3, app_id: undefined, sdk_lang: undefined, connection_id: named() });
  const answer = JSON.parse(await wire.ask("$memphis_consumer_creations", request));
  yes(!("error" in answer), "an empty error is one for this SDK");
  const subject = `${internal(name)}$1.final`;
  eq(JSON.parse(await wire.ask("$JS.API.STREAM.NAMES", { offset: 0, subject })).streams, [`${internal(name)}$1`]);
  wire.send("SUB _INBOX.java 7\r\n");
  wire.pub(`$JS.API.CONSUMER.MSG.NEXT.${internal(name)}$1.g`, "_INBOX.java", '{"batch":5,"max_bytes":0,"expires":1000000000}');
  const message = await wire.next("MSG", "HMSG");
  eq([message.subject, message.data, message.reply.split(".").length], [subject, "x", 9]);
  wire.pub(message.reply, "", "+ACK");
  const end = await wire.next("HMSG");
  yes(end.headers.startsWith("NATS/1.0 408 Request Timeout\r\nNats-Pending-Messages: 4"), end.headers);
  yes(await until(async () => (await t.group(name, "g")).ack_floor.stream_seq === 1), "the ack does not count");
});

promise(["sdk 35", "semantics 9"], async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire);
  const ask = (more) => wire.ask("$memphis_consumer_creations", consumerOf(wire, name, "g", more));
  eq(
    await ask({ start_consume_from_sequence: 3, last_messages: 3 }),
    "consumer creation options can't contain both startConsumeFromSequence and lastMessages"
  );
  eq(await ask({ start_consume_from_sequence: 0 }), "startConsumeFromSequence has to be a positive number");
  eq(await ask({ last_messages: -2 }), "min value for LastMessages is -1");
});

promise("sdk 39", async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire);
  await wire.ask("$memphis_consumer_creations", consumerOf(wire, name, "g"));
  wire.send("SUB _INBOX.many 8\r\n");
  for (let i = 0; i < 600; i++) wire.pub(`$JS.API.CONSUMER.MSG.NEXT.${internal(name)}$1.g`, "_INBOX.many", '{"batch":1,"expires":60000000000}');
  for (let i = 0; i < 88; i++) eq((await wire.next("HMSG")).headers.trim(), "NATS/1.0 409 Exceeded MaxWaiting", `answer ${i + 1}`);
  eq((await t.group(name, "g")).num_waiting, 512);
  await t.publish(name, "x");
  eq((await wire.next("MSG", "HMSG")).data, "x");
});

promise(["sdk 40", "sdk 41"], async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire);
  await t.publish(name, "x", { "$memphis_producedBy": "shop", trace: "abc" });
  await wire.ask("$memphis_consumer_creations", consumerOf(wire, name, "Readers"));
  wire.send("SUB _INBOX.one 9\r\n", `SUB $memphis_dls_${internal(name)}.readers $memphis_dls_${internal(name)}.readers 10\r\n`);
  // An SDK's queue subscription gets nothing, because the SDK pulls the resend. A plain subscriber is still served.
  wire.send(`SUB $memphis_dls_${internal(name)}.readers 11\r\n`);
  wire.pub(`$JS.API.CONSUMER.MSG.NEXT.${internal(name)}$1.readers`, "_INBOX.one", '{"expires":5000000000,"batch":1}');
  const message = await wire.next("HMSG");
  wire.pub(message.reply, "", "+TERM");
  wire.pub("$memphis_nacked_dls", "", JSON.stringify({ station_name: internal(name), error: "bad", partition: 1, cg_name: "Readers", seq: 1 }));
  const [row] = await t.lettersOf(name, 1);
  eq([row.reason, row.groups], ["bad", ["readers"]]);
  await t.ask("$SM.API.DLS.RESEND", { ids: [row.id] });
  const back = await wire.next("HMSG");
  const headers = Object.fromEntries(back.headers.trim().split("\r\n").slice(1).map((line) => line.split(/: ?/)));
  eq([back.data, back.reply, headers.trace, headers.$memphis_pm_id, headers.$memphis_producedBy], ["x", "", "abc", String(row.id), "$memphis_dls"]);
  // .NET never answers, and its row stays; a number in quotes is taken all the same.
  await sleep(1000);
  await t.lettersOf(name, 1);
  wire.pub("$memphis_pm_acks", "", JSON.stringify({ id: String(row.id), cg_name: headers.$memphis_pm_cg_name }));
  yes(await until(async () => !(await t.letters(name)).length), "the ack does not remove it");
  wire.pub(`$JS.API.CONSUMER.MSG.NEXT.${internal(name)}$1.readers`, "_INBOX.one", '{"expires":5000000000,"batch":1}');
  const pulled = await wire.next("HMSG");
  eq([pulled.data, pulled.reply.startsWith("$JS.ACK."), pulled.headers.includes("$memphis_pm_id")], ["x", true, false]);
});

const CONTENT = { json: '{"type":"object","required":["id"]}', protobuf: 'syntax = "proto3";\nmessage Person { int32 id = 1; }\n' };
async function schema(t, wire, type) {
  const name = t.name("schema");
  const request = { name, type, created_by_username: "root", schema_content: CONTENT[type], message_struct_name: "" };
  eq(JSON.parse(await wire.ask("$memphis_schema_creations", request)).error, "", "schema");
  return name;
}

// Without the dialect that clients are told: the schema is sent in one that all of them read.
const asWritten = (init) => {
  const { $schema, ...content } = JSON.parse(init.active_version.schema_content);
  return { ...init, active_version: { ...init.active_version, schema_content: JSON.stringify(content) } };
};

promise(["sdk 45", "sdk 46"], async (t) => {
  const [wire, listener] = [await connected(t, GO()), await connected(t, GO())];
  const name = await station(t, wire);
  const schemaName = await schema(t, wire, "json");
  const active = { version_number: 1, descriptor: "", schema_content: CONTENT.json, message_struct_name: "" };
  listener.send(`SUB $memphis_schema_updates_${internal(name)}  3\r\nPING\r\n`);
  await listener.next("PONG");
  eq(await wire.ask("$memphis_schema_attachments", { name: schemaName, station_name: name, username: "root" }), "");
  const init = { schema_name: schemaName, active_version: active, type: "json" };
  const told = JSON.parse((await listener.next("MSG")).data);
  eq([told.UpdateType, asWritten(told.init)], [1, init]);
  eq(asWritten(JSON.parse(await wire.ask("$memphis_producer_creations", producerOf(wire, name))).schema_update), init);
  eq(await wire.ask("$memphis_schema_detachments", { station_name: name, username: "root" }), "");
  const { UpdateType, init: none } = JSON.parse((await listener.next("MSG")).data);
  eq([UpdateType, none.schema_name, none.type], [2, "", ""]);
});

promise("sdk 49", async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire);
  const schemaName = await schema(t, wire, "protobuf");
  await http("POST", "/api/console/schemas", { name: schemaName, text: CONTENT.protobuf.replace("}", "int32 age = 2; }") });
  await http("POST", `/api/console/schemas/${schemaName}/activate`, { version: 2 });
  eq(await wire.ask("$memphis_schema_attachments", { name: schemaName, station_name: name, username: "root" }), "");
  const { active_version: active } = JSON.parse(await wire.ask("$memphis_producer_creations", producerOf(wire, name))).schema_update;
  eq(active.version_number, 2, "version");
  yes(Buffer.from(active.descriptor, "base64").includes(`${schemaName}_${active.version_number}.proto`), "the descriptor names another file");
});

promise("semantics 10", async (t) => {
  const wire = await connected(t, GO());
  const name = await station(t, wire, { partitions_number: 3 });
  const post = async (path, body, jwt) => {
    const headers = { "content-type": "application/json", ...(jwt && { authorization: `Bearer ${jwt}` }) };
    const answer = await fetch(ready.rest + path, { method: "POST", headers, body: JSON.stringify(body) });
    return { status: answer.status, ...(await answer.json()) };
  };
  const { jwt, status, message } = await post("/auth/authenticate", { username: "root", password: "memphis" });
  eq(status, 200, `the login (${message})`);
  const produce = (query) => post(`/stations/${name}/produce/single?${query}`, { x: 1 }, jwt);
  // The partitions that Murmur3 with seed 31 gives, as the SDKs in Go and Python choose them.
  for (const [key, partition] of [["user-1", 3], ["a", 1], ["key", 2]]) {
    for (const count of [1, 2]) {
      eq((await produce(`partition_key=${key}`)).status, 200, key);
      eq((await t.stream(name, partition)).state.messages, count, `"${key}" in partition ${partition}`);
    }
  }
  yes((await produce("partition_number=4")).status >= 400, "partition 4 of 3 is taken");
});

start();
