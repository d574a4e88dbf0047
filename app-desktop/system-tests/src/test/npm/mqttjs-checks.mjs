// Uses a broker as a Node.js application or a web page does: mqttjs-checks.mjs URL 3.1.1|5 CHECK
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { EventEmitter, on, once } from "node:events";
import mqtt from "mqtt";

const TIMEOUT_MILLIS = 120_000;
const [url, version, check] = process.argv.slice(2);
const root = `js${randomUUID().slice(0, 8)}`;
const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
const clients = [];
const numbers = (count) => Array.from({ length: count }, (_, index) => `${index}`);

/** Connects a client that reconnects by itself, and collects its messages from the start. */
async function connect(name, options = {}) {
  const client = mqtt.connect(url, {
    clientId: `${root}-${name}`,
    protocolVersion: version === "5" ? 5 : 4,
    reconnectPeriod: 100,
    connectTimeout: TIMEOUT_MILLIS,
    properties: { sessionExpiryInterval: options.clean === false ? 600 : 0 },
    ...options,
  });
  clients.push(client);
  const messages = on(client, "message", { signal });
  const [{ sessionPresent }] = await once(client, "connect", { signal });
  const take = async (count) => {
    const packets = [];
    while (packets.length < count) packets.push((await messages.next()).value[2]);
    return packets;
  };
  return {
    client,
    sessionPresent,
    take,
    texts: async (count) => (await take(count)).map(({ payload }) => `${payload}`),
    async subscribe(filters, qos = 1) {
      const granted = await client.subscribeAsync(filters, { qos });
      assert.deepEqual(granted.map((grant) => grant.qos), [filters].flat().map(() => qos));
    },
    publish: (topic, texts, settings = {}) => Promise.all(texts.map((text) => client.publishAsync(topic, text, { qos: 1, ...settings }))),
    /** Ends the connection without a DISCONNECT, and resolves with the next CONNACK. */
    async cut() {
      const reconnected = once(client, "connect", { signal });
      client.stream.end();
      return (await reconnected)[0];
    },
  };
}

const checks = {
  async resume() {
    const first = await connect("device", { clean: false });
    await first.subscribe(`${root}/commands/#`);
    await first.client.endAsync();
    await (await connect("publisher")).publish(`${root}/commands/move`, numbers(200));
    const second = await connect("device", { clean: false });
    assert.deepEqual([first.sessionPresent, second.sessionPresent], [false, true]);
    assert.deepEqual(await second.texts(200), numbers(200));
  },

  // The client subscribes again by itself after a reconnect.
  async retained() {
    const publisher = await connect("publisher");
    await publisher.publish(`${root}/gone`, ["1", ""], { retain: true });
    await publisher.publish(`${root}/lamp`, ["off", "on"], { retain: true });
    const page = await connect("page");
    const next = async () => (await page.take(1)).flatMap(({ topic, payload, retain }) => [topic, `${payload}`, retain]);
    await page.subscribe(`${root}/#`);
    assert.deepEqual(await next(), [`${root}/lamp`, "on", true]);
    await publisher.publish(`${root}/lamp`, ["dim"], { retain: true });
    assert.deepEqual(await next(), [`${root}/lamp`, "dim", false]);
    await page.cut();
    assert.deepEqual(await next(), [`${root}/lamp`, "dim", true]);
  },

  async will() {
    const topic = `${root}/availability`;
    const watcher = await connect("watcher");
    await watcher.subscribe(topic);
    const device = await connect("device", { will: { topic, payload: "offline", qos: 1, retain: true } });
    await device.cut();
    await device.publish(topic, ["online"], { retain: true });
    await device.client.endAsync();
    await watcher.publish(topic, ["end"]);
    assert.deepEqual(await watcher.texts(3), ["offline", "online", "end"]);
  },

  async exactly_once() {
    const topic = `${root}/payments`;
    const subscriber = await connect("subscriber", { clean: false });
    await subscriber.subscribe(topic, 2);
    const publisher = await connect("publisher", { clean: false });
    const published = publisher.publish(topic, numbers(15), { qos: 2 });
    const received = await subscriber.texts(1);
    assert.ok((await publisher.cut()).sessionPresent);
    await published;
    await publisher.publish(topic, ["end"], { qos: 2 });
    assert.deepEqual([...received, ...(await subscriber.texts(15))], [...numbers(15), "end"]);
  },

  async shared() {
    const received = [];
    const progress = new EventEmitter();
    const complete = once(progress, "complete", { signal });
    for (const name of ["a", "b"]) {
      const worker = await connect(name);
      worker.client.on("message", (_, payload) => received.push(`${payload}`) === 200 && progress.emit("complete"));
      await worker.subscribe(`$share/${root}/+/${root}/jobs`);
    }
    await (await connect("publisher")).publish(`site/${root}/jobs`, numbers(200));
    await complete;
    assert.deepEqual(received.toSorted(), numbers(200).toSorted());
  },

  async request() {
    const service = await connect("service");
    await service.subscribe(`${root}/upper`);
    service.client.on("message", (_, payload, { properties: { responseTopic, correlationData, userProperties } }) =>
      service.client.publish(responseTopic, `${payload}`.toUpperCase(), { qos: 1, properties: { correlationData, userProperties } }),
    );
    const caller = await connect("caller");
    for (const text of ["one", "two", "three"]) {
      const responseTopic = `${root}/replies/${randomUUID()}`;
      const correlationData = Buffer.from([0, 255, text.length]);
      await caller.subscribe(responseTopic);
      await caller.publish(`${root}/upper`, [text], { properties: { responseTopic, correlationData, userProperties: { "msg-id": text } } });
      const [{ payload, properties }] = await caller.take(1);
      assert.deepEqual([`${payload}`, properties.correlationData, properties.userProperties["msg-id"]], [text.toUpperCase(), correlationData, text]);
      await caller.client.unsubscribeAsync(responseTopic);
    }
  },

  // As Node-RED: one SUBSCRIBE for each filter, all at once.
  async filters() {
    const hub = await connect("hub", { clean: false });
    await Promise.all(numbers(1000).map((number) => hub.subscribe(`${root}/${number}/+`)));
    assert.ok((await hub.cut()).sessionPresent);
    const devices = await connect("devices");
    await Promise.all(numbers(1000).map((number) => devices.publish(`${root}/${number}/state`, [number])));
    assert.deepEqual((await hub.texts(1000)).toSorted(), numbers(1000).toSorted());
  },

  // As MQTT Explorer.
  async statistics() {
    const explorer = await connect("explorer");
    await explorer.subscribe(["#", "$SYS/#"], 0);
    const missing = new Set(["version", "uptime", "clients/total", "subscriptions/count"].map((name) => `$SYS/broker/${name}`));
    while (missing.size) {
      const [{ topic, payload }] = await explorer.take(1);
      if (missing.delete(topic)) assert.notEqual(`${payload}`, "", topic);
    }
  },
};

await checks[check]();
await Promise.all(clients.map((client) => client.endAsync()));
