// A process of its own that sends what strangers could, as often each second as stated, however it is answered.
// It is told `{names, ports}` to begin and `null` to end, and answers that with the number of connections.
import { connect } from "node:net";
import { GUESSES, KINDS, write } from "./kinds.mjs";

const TURN_MILLIS = 20;
const LATE_SECONDS_MAX = 0.25;
const HELD_MAX = 10000;

let sent = 0;
let turns;
const held = new Set();

function send(port, pieces) {
  const socket = connect(port, "127.0.0.1").resume();
  held.add(socket);
  socket.on("error", () => {}).once("close", () => held.delete(socket));
  write(socket, pieces);
  sent++;
  if (held.size > HELD_MAX) held.values().next().value.destroy();
}

function begin({ names, ports }) {
  sent = 0;
  const begun = performance.now();
  const done = names.map(() => 0);
  turns = setInterval(() => {
    const seconds = (performance.now() - begun) / 1000;
    names.forEach((kind, i) => {
      const [port, rate, pieces] = KINDS[kind] ?? GUESSES[kind];
      // What a busy machine has missed is not made up for, or each turn would be longer than the last.
      done[i] = Math.max(done[i], Math.floor((seconds - LATE_SECONDS_MAX) * rate));
      for (; done[i] < seconds * rate; done[i]++) send(ports[port], pieces());
    });
  }, TURN_MILLIS);
}

process.once("disconnect", () => process.exit());
process.on("message", (task) => {
  if (task) return begin(task);
  clearInterval(turns);
  for (const socket of held) socket.destroy();
  process.send(sent);
});
