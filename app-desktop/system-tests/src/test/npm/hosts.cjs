// Unmodified clients against a cluster on several hosts, with the station `orders`.
// Usage: hosts.cjs CLIENT_FILES PASSWORD COMMAND HOST [ARGUMENT...]; prints one line of JSON.
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const https = require('node:https');
const { setTimeout: sleep } = require('node:timers/promises');
const tls = require('node:tls');
const { memphis } = require('memphis-dev');
const nats = require('nats');

const [files, password, command, host, ...rest] = process.argv.slice(2);
const caFile = `${files}/ca.pem`;
const BATCH = 20;

async function retry(attempt) {
  const deadline = Date.now() + 240_000;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(1000);
    }
  }
}

async function connect() {
  const connection = await retry(() =>
    nats.connect({
      servers: `${host}:6666`,
      user: 'root',
      pass: password,
      tls: { caFile },
      maxReconnectAttempts: -1,
      reconnectTimeWait: 500,
      timeout: 10_000,
      pingInterval: 5000,
    }),
  );
  return { connection, manager: await retry(() => connection.jetstreamManager()) };
}

async function readAll(manager, stream) {
  const stored = [];
  const { state } = await retry(() => manager.streams.info(stream));
  for (let first = 1; first <= state.last_seq; first += BATCH) {
    const sequences = Array.from({ length: Math.min(BATCH, state.last_seq - first + 1) }, (_, index) => first + index);
    const messages = await Promise.all(sequences.map((seq) => retry(() => manager.streams.getMessage(stream, { seq }))));
    stored.push(...messages.map((message) => message.string()));
  }
  return stored;
}

const numbers = (count) => Array.from({ length: count }, (_, number) => String(number));

async function open() {
  const { connection, manager } = await connect();
  const name = (await retry(() => manager.streams.names().next())).find((stream) => stream.startsWith('orders'));
  const info = () => retry(() => manager.streams.info(name));
  const subject = (await info()).config.subjects[0].replace('>', 'final');
  const publish = (id) => connection.jetstream().publish(subject, Buffer.from(id), { msgID: id });
  return { connection, manager, name, info, publish };
}

const runFault = () => execFileSync(rest[0], rest.slice(1));

function request(url, body, token) {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  return new Promise((resolve, reject) => {
    https
      .request(url, { method: body ? 'POST' : 'GET', ca: fs.readFileSync(caFile), headers }, async (response) => {
        resolve({ status: response.statusCode, text: Buffer.concat(await response.toArray()).toString() });
      })
      .on('error', reject)
      .end(body && JSON.stringify(body));
  });
}

function connectAsPeer() {
  const [port, pemFile] = rest;
  const pem = pemFile && fs.readFileSync(pemFile);
  const ca = fs.readFileSync(caFile);
  return tls.connect({ host, port: Number(port), ca, cert: pem, key: pem, ALPNProtocols: ['h2', 'http/1.1'] });
}

const commands = {
  // Waits until the gateway on HOST reports a healthy cluster.
  async healthy() {
    const session = await retry(async () => {
      const login = await request(`https://${host}:9000/api/usermgmt/login`, { username: 'root', password });
      assert.equal(login.status, 200, login.text);
      return JSON.parse(login.text);
    });
    return retry(async () => {
      const { text } = await request(`https://${host}:9000/api/console/cluster`, undefined, session.jwt);
      assert.equal(JSON.parse(text).state, 'healthy', text);
      return {};
    });
  },

  // Waits until the station has a leader and two current followers.
  async leader() {
    const { info } = await open();
    return retry(async () => {
      const { cluster } = await info();
      assert.equal(cluster.replicas.filter((replica) => replica.current).length, 2);
      return { node: Number(cluster.leader.replace('memphis-', '')) + 1 };
    });
  },

  // Both clients know only HOST, which the fault takes down.
  async failover() {
    const { connection, manager, name, info, publish } = await open();
    const sdk = await memphis.connect({
      host,
      username: 'root',
      password,
      caFile,
      certFile: `${files}/client.pem`,
      keyFile: `${files}/client-key.pem`,
      timeoutMs: 30000,
    });
    const producer = await sdk.producer({ stationName: 'orders', producerName: 'failover' });
    const first = (await info()).state.last_seq + 1;
    const sent = [];
    for (let number = 0; number < 2 * BATCH; number++) {
      if (number === BATCH) runFault();
      const [plain, viaSdk] = [`nats-${process.pid}-${number}`, `sdk-${process.pid}-${number}`];
      await retry(() => publish(plain));
      await retry(() => producer.produce({ message: Buffer.from(viaSdk), msgId: viaSdk, asyncProduce: false }));
      sent.push(plain, viaSdk);
    }
    const stored = [];
    for (let seq = first, last = (await info()).state.last_seq; seq <= last; seq++) {
      stored.push((await retry(() => manager.streams.getMessage(name, { seq }))).string());
    }
    assert.deepEqual(stored, sent);
    return { stored: stored.length, server: connection.info.server_name };
  },

  // Runs on HOST itself, which the fault cuts off from all others.
  async partition() {
    const { connection, publish } = await open();
    await retry(() => publish('before'));
    runFault();
    const results = await Promise.allSettled(Array.from({ length: BATCH }, (_, number) => publish(`cut-${number}`)));
    await connection.flush();
    return { acknowledged: results.filter((result) => result.status === 'fulfilled').length };
  },

  // Creates a stream with BATCH messages for each NAME:REPLICAS.
  async fill() {
    const { connection, manager } = await connect();
    const leaders = [];
    for (const [name, replicas] of rest.map((argument) => argument.split(':'))) {
      await retry(() => manager.streams.add({ name, subjects: [name], num_replicas: Number(replicas) }));
      for (const id of numbers(BATCH)) await retry(() => connection.jetstream().publish(name, id, { msgID: id }));
      leaders.push((await retry(() => manager.streams.info(name))).cluster.leader);
    }
    return { leaders };
  },

  async verify() {
    const { manager } = await connect();
    for (const name of rest.map((argument) => argument.split(':')[0])) {
      assert.deepEqual(await readAll(manager, name), numbers(BATCH), name);
    }
    return {};
  },

  // Publishes and consumes until SIGTERM, with a line for each BATCH that both have passed.
  async load() {
    const { connection, manager } = await connect();
    const client = connection.jetstream();
    await retry(() => manager.streams.add({ name: 'LOAD', subjects: ['load'], num_replicas: 3, duplicate_window: 600e9 }));
    await retry(() => manager.consumers.add('LOAD', { durable_name: 'all', ack_policy: 'explicit', ack_wait: 5e9 }));
    const consumer = await retry(() => client.consumers.get('LOAD', 'all'));
    const consumed = new Set();
    let running = true;
    process.once('SIGTERM', () => (running = false));
    let sent = 0;
    let pauseMillis = 0;
    while (running) {
      for (const end = sent + BATCH; sent < end; sent++) {
        const [id, start] = [String(sent), Date.now()];
        await retry(() => client.publish('load', id, { msgID: id }));
        pauseMillis = Math.max(pauseMillis, Date.now() - start);
        await sleep(50);
      }
      await retry(async () => {
        for await (const message of await consumer.fetch({ max_messages: sent - consumed.size, expires: 2000 })) {
          consumed.add(message.string());
          message.ack();
        }
        assert.equal(consumed.size, sent);
      });
      process.stdout.write(`${sent} at ${new Date().toISOString()}\n`);
    }
    assert.deepEqual(await readAll(manager, 'LOAD'), numbers(sent));
    return { verified: sent, pauseMillis };
  },

  async metrics() {
    return { text: (await request(`https://${host}:7777/metrics`)).text };
  },

  async publish() {
    const { publish } = await open();
    return retry(() => publish(rest[0]));
  },

  // Logs in at the gateway on HOST, and uses the token at another one.
  async gateways() {
    const login = await request(`https://${host}:4444/auth/authenticate`, { username: 'root', password });
    const produce = `https://${rest[0]}:4444/stations/orders/produce/single`;
    const session = await request(`https://${host}:9000/api/usermgmt/login`, { username: 'root', password });
    const stop = `https://${rest[0]}:9000/api/console/nodes/1/stop`;
    return {
      produce: (await request(produce, { id: 1 }, JSON.parse(login.text).jwt)).status,
      stop: (await request(stop, {}, JSON.parse(session.text).jwt)).text,
      metrics: (await request(`https://${rest[0]}:7777/metrics`)).text,
    };
  },

  // Both inter-node ports speak first, once they have accepted the peer's certificate.
  handshake() {
    return new Promise((resolve) => {
      const socket = connectAsPeer();
      socket.on('data', () => resolve({ accepted: true }));
      socket.on('error', (error) => resolve({ accepted: false, error: error.code }));
      socket.on('close', () => resolve({ accepted: false }));
    });
  },

  async serial() {
    const socket = connectAsPeer();
    await once(socket, 'secureConnect');
    return { serial: socket.getPeerCertificate().serialNumber };
  },
};

commands[command]().then((result) => process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit(0)));
