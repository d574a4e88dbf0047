// Right logins that nobody has made before, while 1,000 wrong ones a second come to the same port from one address.
import { fork } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { table } from "./cluster.mjs";
import { GUESSES, LOGINS, write } from "./kinds.mjs";

const MILLIS_MAX = 2000;
const ROUNDS = 3;
const PASSWORD = "the right one";

export async function guesses(cluster, { seconds = 12, only }) {
  const port = (address) => Number(address.split(":").at(-1));
  const ports = { client: port(cluster.node.client), websocket: port(cluster.node.websocket), rest: port(cluster.rest), api: port(cluster.api) };
  const senders = fork(fileURLToPath(new URL("senders.mjs", import.meta.url)));
  const rows = [["", "sent/s", "from elsewhere, ms", "from the same address, ms"]];
  const results = [];
  for (const [name, [door]] of Object.entries(GUESSES).filter(([name]) => only.test(name))) {
    const users = [];
    for (let i = 0; i < 2 * ROUNDS; i++) users.push(await cluster.user(door === "api" ? "management" : "application", PASSWORD));
    const begun = performance.now();
    senders.send({ names: [name], ports });
    const [elsewhere, beside] = [[], []];
    while (users.length) {
      await sleep((seconds * 1000) / ROUNDS);
      elsewhere.push(await login(ports[door], "127.0.0.2", LOGINS[door](users.pop(), PASSWORD)));
      beside.push(await login(ports[door], "127.0.0.1", LOGINS[door](users.pop(), PASSWORD)));
    }
    senders.send(null);
    const [sent] = await once(senders, "message");
    rows.push([name, Math.round((1000 * sent) / (performance.now() - begun)), elsewhere.join(" "), beside.join(" ")]);
    results.push([`${name}: right logins take ${MILLIS_MAX} ms at most`, [...elsewhere, ...beside].every((millis) => millis <= MILLIS_MAX)]);
  }
  senders.kill();
  table(rows);
  return results;
}

/// Milliseconds until it was let in, or what happened instead.
function login(port, localAddress, pieces) {
  const begun = performance.now();
  const socket = connect({ port, host: "127.0.0.1", localAddress, timeout: 10000 });
  write(socket, pieces);
  return new Promise((done) => {
    socket.on("data", (said) => {
      if (/PONG|HTTP\/1.1 200/.test(said)) done(Math.round(performance.now() - begun));
      if (/-ERR|HTTP\/1.1 [45]/.test(said)) done("refused");
    });
    for (const end of ["error", "close", "timeout"]) socket.on(end, () => done(end));
  }).finally(() => socket.destroy());
}
