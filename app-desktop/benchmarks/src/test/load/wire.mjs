// Fills and reads stations over the brokers' protocol, at less cost than a client library would take from the broker.
import { connect } from "node:net";

const BATCH = 1000;
const BATCHES_UNDER_WAY = 4;

/// Talks until `heard` returns true.
///
/// @param heard gets the words of the `MSG` lines that came together, and a way to write
function talk(cluster, first, heard) {
  return new Promise((resolve, reject) => {
    const socket = connect(Number(cluster.node.client.split(":")[1]), "127.0.0.1").setNoDelay().setEncoding("latin1");
    const login = { user: cluster.root.username, pass: cluster.root.password, verbose: false };
    let unread = "";
    socket.setTimeout(60000, () => socket.destroy(new Error("the broker says nothing for a minute")));
    socket.on("error", reject).on("close", resolve);
    socket.write(`CONNECT ${JSON.stringify(login)}\r\nSUB _INBOX.wire 1\r\n${first}`);
    socket.on("data", (bytes) => {
      if (socket.writableEnded) return;
      const lines = (unread + bytes).split("\r\n");
      unread = lines.pop();
      const refusal = lines.find((line) => line.startsWith("-ERR") || line.includes('"err_code"'));
      if (refusal) return socket.destroy(new Error(refusal));
      if (lines.includes("PING")) socket.write("PONG\r\n");
      const messages = lines.filter((line) => line.startsWith("MSG ")).map((line) => line.split(" "));
      if (heard(messages, (text) => socket.write(text, "latin1"))) socket.end();
    });
  });
}

const request = (subject, body) => `PUB ${subject} _INBOX.wire ${body.length}\r\n${body}\r\n`;

/// Makes the station where it is missing, and publishes until it has so many messages.
export async function fill(cluster, name, count, payload) {
  const { stations } = await cluster.ask("stations");
  if (!stations.some((row) => row.name === name)) await cluster.ask("stations", { name, retentionType: "messages", retentionValue: count });
  const stored = async () => (await cluster.ask(`stations/${name}/messages?limit=1`)).messages[0]?.sequence ?? 0;
  let sent = await stored();
  let underWay = 0;
  await talk(cluster, "", (answers, write) => {
    for (underWay -= answers.length; underWay < BATCHES_UNDER_WAY && sent < count; underWay++) {
      let text = "";
      for (const last = Math.min(count, sent + BATCH); ++sent < last; ) {
        const body = payload(sent);
        text += `PUB ${name}$1.final ${body.length}\r\n${body}\r\n`;
      }
      write(text + request(`${name}$1.final`, payload(sent)));
    }
    return underWay === 0;
  });
  if ((await stored()) !== count) throw new Error(`${name} has ${await stored()} messages, not ${count}`);
}

/// Makes groups that begin at the station's first message.
export function makeGroups(cluster, station, names) {
  const stream = `${station}$1`;
  const wish = (name) => JSON.stringify({ stream_name: stream, config: { durable_name: name, ack_policy: "explicit", max_ack_pending: -1 } });
  let left = names.length;
  const requests = names.map((name) => request(`$JS.API.CONSUMER.DURABLE.CREATE.${stream}.${name}`, wish(name)));
  return talk(cluster, requests.join(""), (answers) => (left -= answers.length) === 0);
}

/// Takes so many messages, a multiple of 1,000, and acknowledges each.
export function consume(cluster, station, group, count) {
  let [asked, taken] = [0, 0];
  return talk(cluster, "", (messages, write) => {
    let text = messages.map((words) => `PUB ${words[3]} 0\r\n\r\n`).join("");
    for (taken += messages.length; asked < Math.min(count, taken + BATCH * BATCHES_UNDER_WAY); asked += BATCH) {
      text += request(`$JS.API.CONSUMER.MSG.NEXT.${station}$1.${group}`, `{"batch":${BATCH}}`);
    }
    write(text);
    return taken >= count;
  });
}
