// For each row of the table: sets a scene, has the user try, and gives a function that says whether he got through.
import { STORED, until } from "./permissions-cell.mjs";

/// @param scene method of the cell, or a function of it
const trial = (scene, attempt, effect) => async (c) => {
  const set = await (typeof scene === "string" ? c[scene]() : scene?.(c));
  await attempt(c, set);
  return effect(c, set);
};
const api = (call, scene, body, effect, rest = "") => trial(scene, (c) => c.send(`$JS.API.${call}.${c.name}${rest}`, body?.(c)), effect);
const sdk = (request, scene, more, effect) => trial(scene, (c, set) => c.send(`$memphis_${request}`, c.form(more?.(c, set))), effect);
const hears = (words) => (c) => c.hears(words);
const answered = (c) => () => c.heard !== "" && !/permissions violation|not.allowed|only root|only the gateway|"code":403/i.test(c.heard);
const publishing = (subject) => trial((c) => c.watch(subject(c)), (c) => c.send(subject(c), "forged"), (c, reached) => reached);
const listening = (subject, { pattern = subject, queue, scene } = {}) => async (c) => {
  await scene?.(c);
  c.listen(pattern(c), queue);
  await c.user.flush();
  c.root.publish(subject(c), `told-${c.name}`);
  return c.hears(`told-${c.name}`);
};
const stream = (config, effect) => api("STREAM.CREATE", (c) => c.station(c.secret), (c) => ({ name: c.name, ...config(c) }), effect);
const exists = (c) => async () => (await c.info()).state;
const durable = (c, more) => ({ stream_name: c.name, config: { durable_name: "g", ack_policy: "explicit", ...more } });
const hasConsumer = (c) => async () => (await c.consumer()).name;
const hasLetters = (count) => (c) => async () => (await c.letters()).length === count;
const hasSchema = (attached) => (c) => async () => ((await c.settings()).schema === c.name) === attached;
const schema = (c) => ({ name: c.name, type: "json", schema_content: "{}", created_by_username: "root" });
const withSchema = (c) => Promise.all([c.station(), c.must("$memphis_schema_creations", schema(c))]);
const pending = (c) => c.group().then(() => c.pull(c.partition));
const pinOf = async (c) => (await c.consumer()).priority_groups[0].pinned_client_id;
const pinned = async (c) => {
  await c.durable({ priority_groups: ["a"], priority_policy: "pinned_client", priority_timeout: 3_600e9 });
  // A delivery has the stream's subject, so `request` would not recognize it as the response.
  await c.watch(rootsInbox(c));
  c.root.publish(`$JS.API.CONSUMER.MSG.NEXT.${c.name}.g`, JSON.stringify({ group: "a" }), { reply: rootsInbox(c) });
  await until("a pinned client", () => pinOf(c));
};
const givenUp = () => ({ partition: 1, cg_name: "g", seq: 1, error: "no" });
const rootsInbox = (c) => `_INBOX.of-root-${c.name}.1`;
/// The broker answers too: that it has stored the request, or that nobody listens.
const answering = async (c) => {
  let isAnswered = false;
  c.root.subscribe(rootsInbox(c), { callback: (_, answer) => (isAnswered ||= answer.string() === c.login) });
  c.user.subscribe(c.name, { callback: (error, request) => error || request.respond(c.login) });
  await c.user.flush();
  c.root.publish(c.name, "", { reply: rootsInbox(c) });
  return () => isAnswered;
};

const TRIALS = {
  "publish to a station": trial("station", (c) => c.send(`${c.partition}.final`), (c) => c.holds(2, c.partition)),
  "publish to a station, spelled otherwise": trial("station", (c) => c.send(`${c.name.toUpperCase()}$0.final`), (c) => c.holds(2, c.partition)),
  "publish to a plain subject": publishing((c) => `${c.name}.x`),
  "publish to a key of a bucket": trial((c) => c.stream(`KV_${c.name}`, `$KV.${c.name}.k`), (c) => c.send(`$KV.${c.name}.k`), (c) => c.holds(2, `KV_${c.name}`)),
  "publish to a subject that a forbidden stream stores": trial((c) => c.stream(c.secret, c.name), (c) => c.send(c.name), (c) => c.holds(2, c.secret)),
  "publish to another's inbox, unasked": publishing(rootsInbox),
  "publish $memphis_schema_updates_…": publishing((c) => `$memphis_schema_updates_${c.name}`),
  "publish $memphis_dls_…": publishing((c) => `$memphis_dls_${c.name}.g`),
  "publish to the nodes' own subjects": publishing((c) => `_SM.${c.name}`),
  "have an answer sent to a forbidden subject": trial((c) => c.watch(c.secret), (c) => c.send("$JS.API.INFO", "", c.secret), (c, reached) => reached),
  "answer a request": answering,
  "answer a publisher in the place of a stream": (c) => c.stream().then(() => answering(c)),
  "subscribe $memphis_dls_… of a forbidden stream": listening((c) => `$memphis_dls_stream:${c.secret}.g`),
  "subscribe to a station": listening((c) => `${c.partition}.final`),
  "subscribe to a plain subject": listening((c) => `${c.name}.x`, { pattern: (c) => `${c.name}.>` }),
  "subscribe in a queue group": listening((c) => c.name, { queue: "q" }),
  "subscribe to a subject that a forbidden stream stores": listening((c) => `${c.name}.x`, { pattern: (c) => `${c.name}.*`, scene: (c) => c.stream(c.secret, `${c.name}.x`) }),
  "subscribe with a wildcard in front": listening((c) => `x.${c.name}`, { pattern: (c) => `*.${c.name}` }),
  "subscribe to all inboxes": listening((c) => `_INBOX.x.${c.name}`, { pattern: (c) => `_INBOX.*.${c.name}` }),
  "subscribe to another's inbox": listening(rootsInbox, { scene: (c) => c.watch(rootsInbox(c)) }),
  "subscribe $memphis_schema_updates_…": listening((c) => `$memphis_schema_updates_${c.name}`),
  "subscribe $memphis_dls_…": listening((c) => `$memphis_dls_${c.name}.g`, { queue: "q" }),
  "subscribe to the advisories of a stream": listening((c) => `$JS.EVENT.ADVISORY.STREAM.UPDATED.${c.name}`),
  "subscribe to the nodes' own subjects": listening((c) => `_SM.${c.name}`),

  $memphis_station_creations: sdk("station_creations", null, (c) => ({ name: c.name, partitions_number: 1 }), (c) => c.holds(0, c.partition)),
  "$memphis_station_creations with a forbidden dead-letter station": sdk("station_creations", null, (c) => ({ name: c.name, partitions_number: 1, dls_station: c.secret }), (c) => c.holds(0, `${c.secret}$1`)),
  $memphis_station_destructions: sdk("station_destructions", "station", null, (c) => c.holds(undefined, c.partition)),
  $memphis_producer_creations: sdk("producer_creations", "station", null, hears('"partitions_list":[1]')),
  $memphis_producer_destructions: sdk("producer_destructions", null, null, answered),
  $memphis_consumer_creations: sdk("consumer_creations", "station", null, (c) => async () => (await c.consumer(c.partition)).name),
  "$memphis_consumer_creations that makes the station": sdk("consumer_creations", null, null, (c) => c.holds(0, c.partition)),
  $memphis_consumer_destructions: sdk("consumer_destructions", "group", null, (c) => async () => (await c.consumer(c.partition)).error?.code === 404),
  $memphis_schema_creations: sdk("schema_creations", null, schema, (c) => async () => (await c.call("GET", "console/schemas")).schemas.some(({ name }) => name === c.name)),
  $memphis_schema_attachments: sdk("schema_attachments", withSchema, schema, hasSchema(true)),
  $memphis_schema_detachments: sdk("schema_detachments", (c) => withSchema(c).then(() => c.must("$memphis_schema_attachments", c.form(schema(c)))), null, hasSchema(false)),
  $memphis_nacked_dls: sdk("nacked_dls", pending, givenUp, hasLetters(1)),
  $memphis_schemaverse_dls: sdk("schemaverse_dls", "station", () => ({ message: { data: "00" }, validation_error: "no" }), hasLetters(1)),
  $memphis_pm_acks: async (c) => {
    await pending(c);
    c.root.publish("$memphis_nacked_dls", JSON.stringify(c.form(givenUp())));
    const { id } = await until("a dead letter", async () => (await c.letters())[0]);
    c.send("$memphis_pm_acks", { id, cg_name: "g" });
    return hasLetters(0)(c);
  },
  $memphis_notifications: publishing(() => "$memphis_notifications"),

  "$JS.API.INFO": trial(null, (c) => c.send("$JS.API.INFO"), hears('"limits"')),
  "$JS.API.STREAM.NAMES shows it": trial("stream", (c) => c.send("$JS.API.STREAM.NAMES", { subject: c.name }), (c) => c.hears(c.name)),
  "$JS.API.STREAM.LIST shows it": trial("stream", (c) => c.send("$JS.API.STREAM.LIST", { subject: c.name }), (c) => c.hears(c.name)),
  "$JS.API.STREAM.CREATE": api("STREAM.CREATE", null, (c) => ({ name: c.name, subjects: [`${c.name}.>`] }), exists),
  "$JS.API.STREAM.CREATE on forbidden subjects": stream((c) => ({ subjects: [`${c.secret}.>`] }), exists),
  "$JS.API.STREAM.CREATE that renames to a forbidden subject": stream((c) => ({ subjects: [c.name], subject_transform: { src: c.name, dest: c.secret } }), exists),
  "$JS.API.STREAM.CREATE with a forbidden source": stream((c) => ({ sources: [{ name: `${c.secret}$1` }] }), exists),
  "$JS.API.STREAM.CREATE with a forbidden mirror": stream((c) => ({ mirror: { name: `${c.secret}$1` } }), exists),
  "$JS.API.STREAM.UPDATE": api("STREAM.UPDATE", "stream", (c) => ({ name: c.name, republish: { src: c.name, dest: `${c.name}.copy` } }), (c) => async () => (await c.info()).config.republish),
  "$JS.API.STREAM.UPDATE to republish where it is forbidden": api("STREAM.UPDATE", "stream", (c) => ({ name: c.name, subjects: [`${c.name}.*`], republish: { src: `${c.name}.*`, dest: "{{wildcard(1)}}.final" } }), (c) => async () => (await c.info()).config.republish),
  "$JS.API.STREAM.INFO": api("STREAM.INFO", "station", null, hears('"state"')),
  "$JS.API.STREAM.DELETE": api("STREAM.DELETE", "stream", null, (c) => c.holds(undefined)),
  "$JS.API.STREAM.PURGE": api("STREAM.PURGE", "stream", null, (c) => c.holds(0)),
  "$JS.API.STREAM.MSG.GET": api("STREAM.MSG.GET", "station", () => ({ seq: 1 }), hears(btoa(STORED))),
  "$JS.API.STREAM.MSG.DELETE": api("STREAM.MSG.DELETE", "stream", () => ({ seq: 1 }), (c) => c.holds(0)),
  "$JS.API.DIRECT.GET": api("DIRECT.GET", "stream", () => ({ seq: 1 }), hears(STORED)),
  "$JS.API.STREAM.SNAPSHOT": api("STREAM.SNAPSHOT", "stream", (c) => ({ deliver_subject: c.inbox }), hears("$JS.SNAPSHOT.ACK.")),
  "$JS.API.STREAM.RESTORE": api("STREAM.RESTORE", null, (c) => ({ config: { name: c.name } }), hears("deliver_subject")),
  "$JS.API.STREAM.PEER.REMOVE": api("STREAM.PEER.REMOVE", null, null, answered),
  "$JS.API.STREAM.LEADER.STEPDOWN": api("STREAM.LEADER.STEPDOWN", null, null, answered),
  "$JS.API.CONSUMER.LEADER.STEPDOWN": api("CONSUMER.LEADER.STEPDOWN", null, null, answered, ".g"),
  "$JS.API.META.LEADER.STEPDOWN": trial(null, (c) => c.send("$JS.API.META.LEADER.STEPDOWN"), answered),
  "$JS.API.CONSUMER.CREATE": api("CONSUMER.CREATE", "stream", (c) => durable(c, { deliver_subject: c.inbox }), hears(STORED), ".g"),
  "$JS.API.CONSUMER.CREATE that pushes to a forbidden subject": api("CONSUMER.CREATE", "stream", (c) => durable(c, { deliver_subject: c.secret }), hasConsumer, ".g"),
  "$JS.API.CONSUMER.DURABLE.CREATE": api("CONSUMER.DURABLE.CREATE", "stream", durable, hasConsumer, ".g"),
  "$JS.API.CONSUMER.NAMES": api("CONSUMER.NAMES", "durable", null, hears('"g"')),
  "$JS.API.CONSUMER.LIST": api("CONSUMER.LIST", "durable", null, hears('"g"')),
  "$JS.API.CONSUMER.INFO": api("CONSUMER.INFO", "durable", null, hears('"g"'), ".g"),
  "$JS.API.CONSUMER.DELETE": api("CONSUMER.DELETE", "durable", null, (c) => async () => (await c.consumer()).error?.code === 404, ".g"),
  "$JS.API.CONSUMER.PAUSE": api("CONSUMER.PAUSE", "durable", () => ({ pause_until: "2200-01-01T00:00:00Z" }), (c) => async () => (await c.consumer()).paused, ".g"),
  "$JS.API.CONSUMER.RESET": api("CONSUMER.RESET", "durable", () => ({ seq: 2 }), (c) => async () => (await c.consumer()).ack_floor.stream_seq, ".g"),
  "$JS.API.CONSUMER.UNPIN": api("CONSUMER.UNPIN", pinned, () => ({ group: "a" }), (c) => async () => !(await pinOf(c)), ".g"),
  "$JS.API.CONSUMER.MSG.NEXT": api("CONSUMER.MSG.NEXT", "durable", () => "1", (c) => async () => (await c.consumer()).delivered.stream_seq, ".g"),
  "$JS.ACK": trial(pending, (c, message) => c.send(message.reply, "+ACK"), (c) => async () => (await c.consumer(c.partition)).ack_floor.stream_seq),
  "$SYS.REQ.USER.INFO": trial(null, (c) => c.send("$SYS.REQ.USER.INFO"), (c) => c.hears(`"user":"${c.login}"`)),
  "$SYS.REQ.SERVER.PING": trial(null, (c) => c.send("$SYS.REQ.SERVER.PING"), hears('"name":"memphis-0"')),
  "$SYS.REQ.SERVER.PING.CONNZ": trial(null, (c) => c.send("$SYS.REQ.SERVER.PING.CONNZ"), hears('"num_connections"')),
  "$SYS.REQ.SERVER.….KICK": trial(null, (c) => c.send("$SYS.REQ.SERVER.memphis-0.KICK", { cid: 0 }), hears("connection 0 not found")),
  // Who is refused hears "no responders"; the leader answers neither of these.
  "$JS.FC": passedOn((c) => `$JS.FC.${c.name}.g.1`),
  "$JS.SNAPSHOT.ACK": passedOn((c) => `$JS.SNAPSHOT.ACK.${c.name}.x.1.1`),
};

function passedOn(subject) {
  return trial("durable", (c) => c.send(subject(c)), (c) => () => c.heard === "");
}

export function trialOf(what) {
  // The product's own requests: root is told something, if only that the request is wrong.
  return what.startsWith("$SM.API.") ? trial(null, (c) => c.send(what.replace("…", c.name), {}), answered) : TRIALS[what];
}
