// Callers with a login who call again as soon as they are answered.
import { Agent, request } from "node:http";

const ANSWER_MILLIS_MAX = 30000;

/// @param count connections
/// @return `calls` and `failures` so far, `millis` of each call, `last` failure, and `stop`
export function callers(count, url, method, headers, body = "") {
  const agent = new Agent({ keepAlive: true, maxSockets: count });
  const seen = { calls: 0, failures: 0, millis: [], last: "" };
  let isOver = false;
  const call = () =>
    new Promise((done) => {
      const begun = performance.now();
      const end = (failure) => {
        seen.calls++;
        seen.millis.push(performance.now() - begun);
        if (failure) {
          seen.failures++;
          seen.last = failure;
        }
        done();
      };
      const sent = request(url, { agent, method, headers: { ...headers, "content-length": Buffer.byteLength(body) }, timeout: ANSWER_MILLIS_MAX }, (answer) => {
        let text = "";
        answer.on("data", (bytes) => answer.statusCode === 200 || (text += bytes)).once("error", (e) => end(e.message));
        answer.once("end", () => end(answer.statusCode === 200 ? "" : `${answer.statusCode} ${text}`));
      });
      sent.once("timeout", () => sent.destroy(new Error(`no answer in ${ANSWER_MILLIS_MAX / 1000} s`)));
      sent.once("error", (e) => end(e.message));
      sent.end(body);
    });
  const all = Promise.all(
    Array.from({ length: count }, async () => {
      while (!isOver) await call();
    }),
  );
  seen.stop = async () => {
    isOver = true;
    await all;
    agent.destroy();
  };
  return seen;
}
