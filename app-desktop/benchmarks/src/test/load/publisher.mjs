// A process of its own that publishes to a station at a steady rate, over the brokers' protocol as an SDK does.
//   publisher.mjs {"port","user","pass","station","rate","seconds"}    prints how that went as a line of JSON
import { connect } from "node:net";
import { quantile } from "./cluster.mjs";

const { port, user, pass, station, rate, seconds } = JSON.parse(process.argv[2]);
const TURN_MILLIS = 5;
const UNANSWERED_MAX = 10000;
const GIVE_UP_MILLIS = 5 * seconds * 1000;
const count = rate * seconds;
const sentAt = new Float64Array(count);
const delays = [];
const payload = "m".repeat(200);
let sent = 0;
let refused = 0;
let unread = "";
/// Number of the message whose answer is the next line.
let answered = -1;

const socket = connect(port, "127.0.0.1").setNoDelay().setEncoding("latin1");
socket.write(`CONNECT ${JSON.stringify({ user, pass, verbose: false, headers: true, no_responders: true })}\r\nSUB _INBOX.load.* 1\r\n`);
socket.on("data", (bytes) => {
  const lines = (unread + bytes).split("\r\n");
  unread = lines.pop();
  for (const line of lines) {
    if (answered >= 0) {
      delays.push(performance.now() - sentAt[answered]);
      if (!line.includes('"seq"')) refused++;
      answered = -1;
    } else if (line.startsWith("MSG ")) answered = Number(line.slice("MSG _INBOX.load.".length).split(" ")[0]);
    else if (line === "PING") socket.write("PONG\r\n");
    else if (line.startsWith("-ERR")) throw new Error(line);
  }
  if (delays.length === count) end();
});

const begun = performance.now();
const turns = setInterval(() => {
  const now = performance.now();
  if (now - begun > GIVE_UP_MILLIS) end();
  const due = Math.min(count, Math.ceil(((now - begun) / 1000) * rate), delays.length + UNANSWERED_MAX);
  let text = "";
  for (; sent < due; sent++) {
    sentAt[sent] = now;
    const size = 100 + (sent % 101);
    text += `PUB ${station}$1.final _INBOX.load.${sent} ${size}\r\n${payload.slice(0, size)}\r\n`;
  }
  if (text) socket.write(text);
}, TURN_MILLIS);

function end() {
  clearInterval(turns);
  socket.destroy();
  const took = (performance.now() - begun) / 1000;
  console.log(JSON.stringify({ sent, refused, unanswered: sent - delays.length, rate: sent / took, p50: quantile(delays, 0.5), p99: quantile(delays, 0.99) }));
}
