// Unmodified clients on a cluster with mutual TLS and the token "letmein", as the user "shop", who may use the stations
// "shop-*" and not "other". Ends with 0 when all holds. SecuredClusterTest runs it.
//   secured.mjs ports|javascript|python|nats READY-LINE
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { createRequire } from "node:module";
import { connect } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { python } from "./python.mjs";

const installed = createRequire(new URL("../npm/package.json", import.meta.url));
const ready = JSON.parse(process.argv[3]);
const [node] = ready.nodes;
const port = Number(node.client.split(":").pop());
const [caFile, certFile, keyFile] = ["ca", "client", "client-key"].map((name) => join(ready.data, "tls", `${name}.pem`));
const [ca, cert, key] = [caFile, certFile, keyFile].map((file) => readFileSync(file));
const PASSWORD = "shop-password";
const TOKEN = "letmein";
const NOT_HERE = 77;

const ask = (url, options, body) =>
  new Promise((done, fail) => {
    const headers = { "content-type": "application/json", ...options.headers };
    const request = (url.startsWith("https") ? https : http).request(url, { method: body ? "POST" : "GET", agent: false, ...options, headers });
    request.on("response", done).on("upgrade", done).on("error", fail).end(JSON.stringify(body));
  });

const works = {
  async ports() {
    const upgrade = { connection: "upgrade", upgrade: "websocket", "sec-websocket-version": 13, "sec-websocket-key": "MDEyMzQ1Njc4OWFiY2RlZg==" };
    for (const [url, status, body, headers] of [
      [`${ready.rest}/auth/authenticate`, 200, { username: "shop", password: PASSWORD }],
      [`${ready.rest}/auth/authenticate`, 200, { username: "shop", connection_token: TOKEN }],
      [`${ready.rest}/auth/authenticate`, 401, { username: "shop", connection_token: "another" }],
      [`${ready.api}/api/usermgmt/login`, 200, { username: "root", password: "memphis" }],
      [`${ready.api}/api/usermgmt/login`, 401, { username: "root", password: TOKEN }],
      [ready.exporter, 200],
      [`https://${node.websocket}`, 101, undefined, upgrade],
    ]) {
      const answer = await ask(url, { ca, cert, key, headers }, body);
      assert.equal(answer.statusCode, status, url);
      for (const cookie of answer.headers["set-cookie"] ?? []) assert.match(cookie, /; Secure/);
      await assert.rejects(ask(url, { ca, headers }, body), Error, `${url} without a certificate`);
      await assert.rejects(ask(url.replace("https", "http"), { headers }, body), Error, `${url} in clear text`);
    }
    const { jwt } = await json(await ask(`${ready.api}/api/usermgmt/login`, { ca, cert, key }, { username: "root", password: "memphis" }));
    const asRoot = { ca, cert, key, headers: { authorization: `Bearer ${jwt}` } };
    const made = await json(await ask(`${ready.api}/api/usermgmt/addUser`, asRoot, { username: "new", user_type: "application" }));
    assert.equal(made.broker_connection_creds, TOKEN);
    await assert.rejects(installed("nats").connect({ servers: node.client, user: "shop", pass: PASSWORD, tls: { caFile }, reconnect: false }));
    const plain = connect(port, "127.0.0.1");
    await once(plain, "data");
    plain.write(`CONNECT {"user":"shop","pass":"${PASSWORD}"}\r\nPING\r\n`);
    assert.match(String(await once(plain, "data")), /TLS Required/);
  },

  async javascript() {
    const { createMemphisInstance } = installed("./node_modules/memphis-dev/lib/memphis.js");
    for (const [name, login] of Object.entries({ password: { password: PASSWORD }, token: { connectionToken: TOKEN } })) {
      const memphis = await createMemphisInstance().connect({ host: "127.0.0.1", port, username: "shop", ...login, caFile, certFile, keyFile, timeoutMs: 30000 });
      const producer = await memphis.producer({ stationName: "shop-orders", producerName: name });
      await producer.produce({ message: Buffer.from(`JavaScript by ${name}`), asyncProduce: false });
      const consumer = await memphis.consumer({ stationName: "shop-orders", consumerName: `js-${name}`, lastMessages: 1, batchMaxTimeToWaitMs: 30000 });
      assert.deepEqual((await consumer.fetch({ batchSize: 1 })).map((message) => String(message.getData())), [`JavaScript by ${name}`]);
      await assert.rejects(memphis.producer({ stationName: "other", producerName: name }), /not allowed/);
      await assert.rejects(memphis.consumer({ stationName: "other", consumerName: name }), /not allowed/);
    }
  },

  python() {
    const { program } = python();
    if (!program) process.exit(NOT_HERE);
    const script = fileURLToPath(new URL("secured.py", import.meta.url));
    assert.equal(spawnSync(program, ["-B", script, port, caFile, certFile, keyFile], { stdio: "inherit" }).status, 0);
  },

  nats() {
    if (spawnSync("nats", ["--version"]).error) process.exit(NOT_HERE);
    const where = ["--no-context", "--server", node.client, "--tlsca", caFile, "--tlscert", certFile, "--tlskey", keyFile];
    for (const login of [["--user", "shop", "--password", PASSWORD], ["--token", `shop::${TOKEN}`]]) {
      const nats = (...words) => spawnSync("nats", [...where, ...login, ...words], { encoding: "utf8" }).output.join("");
      assert.match(nats("request", "shop-orders$1.final", `by ${login[0]}`, "--timeout=30s"), /"seq"/);
      assert.match(nats("stream", "get", "shop-orders$1", "--last-for", "shop-orders$1.final", "--timeout=30s"), new RegExp(`by ${login[0]}`));
      assert.match(nats("publish", "other$1.final", "no"), /permissions violation/i);
      assert.doesNotMatch(nats("stream", "get", "other$1", "1", "--timeout=1s"), /secret/);
    }
  },
};
await works[process.argv[2]]();
process.exit(0);
