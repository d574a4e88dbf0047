// Runs the unmodified nats.ws in Node.js and in Chromium against a broker whose ping interval is one second.
//   node websocket.mjs ws://127.0.0.1:7770
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { connect } from "nats.ws";
import { WebSocket } from "ws";
import { launch } from "./browser.mjs";

/** Sends 1 MiB to itself before and after three idle seconds. Also runs in the page, so it uses nothing of this file. */
async function exchange(open, url) {
  const client = await open({ servers: url, reconnect: false, timeout: 120000 });
  client.subscribe("echo", { callback: (error, message) => message.respond(message.data) });
  const payload = Uint8Array.from({ length: 1 << 20 }, (_, index) => (index * index) % 251);
  const echoes = async () => {
    const { data } = await client.request("echo", payload, { timeout: 120000 });
    return data.length === payload.length && data.every((byte, index) => byte === payload[index]);
  };
  const before = await echoes();
  await new Promise((resolve) => {
    setTimeout(resolve, 3000);
  });
  const after = await echoes();
  await client.close();
  return [before, after];
}

const urls = [process.argv[2], `${process.argv[2]}/any/path`];
globalThis.WebSocket = WebSocket;
for (const url of urls) assert.deepEqual(await exchange(connect, url), [true, true], `Node.js, ${url}`);

const browser = await launch();
try {
  const page = await browser.newPage();
  const source = readFileSync(new URL("node_modules/nats.ws/esm/nats.js", import.meta.url));
  const library = JSON.stringify(`data:text/javascript;base64,${source.toString("base64")}`);
  for (const url of urls) {
    const result = await page.evaluate(`import(${library}).then((nats) => (${exchange})(nats.connect, ${JSON.stringify(url)}))`);
    assert.deepEqual(result, [true, true], `Chromium, ${url}`);
  }
} finally {
  await browser.close();
}
