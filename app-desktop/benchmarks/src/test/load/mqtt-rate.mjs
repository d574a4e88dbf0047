// MQTT.js for MqttComparison. Arguments: URL NAME. Each line of input is a number of messages to publish with QoS 1
// to a persistent subscriber, and is echoed once all of them are acknowledged and received.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const mqtt = createRequire(new URL("../../../../system-tests/src/test/npm/", import.meta.url))("mqtt");

// By default, Mosquitto drops what exceeds 1,000 queued messages for one client.
const WINDOW = 500;
const TIMEOUT_MILLIS = 30_000;
const PAYLOAD = Buffer.alloc(128, "x");

const [url, name] = process.argv.slice(2);
const topic = `${name}/rate`;

async function connect(clientId, clean) {
  const client = await mqtt.connectAsync(url, { clientId, clean, reconnectPeriod: 0 }, false);
  client.stream.setNoDelay(true);
  return client;
}

const publisher = await connect(`${name}-publisher`, true);
const subscriber = await connect(name, false);

function transfer(count) {
  return new Promise((resolve, reject) => {
    let sent = 0;
    let acknowledged = 0;
    let received = 0;
    const timer = setTimeout(
      () => reject(new Error(`Stalled with ${acknowledged} acknowledged and ${received} received of ${count}`)),
      TIMEOUT_MILLIS,
    );
    function onAcknowledged(error) {
      if (error) reject(error);
      acknowledged++;
      advance();
    }
    function onMessage() {
      received++;
      advance();
    }
    function advance() {
      timer.refresh();
      const done = Math.min(acknowledged, received);
      for (; sent < Math.min(count, done + WINDOW); sent++) publisher.publish(topic, PAYLOAD, { qos: 1 }, onAcknowledged);
      if (done < count) return;
      clearTimeout(timer);
      subscriber.off("message", onMessage);
      resolve(count);
    }
    subscriber.on("message", onMessage);
    advance();
  });
}

await subscriber.subscribeAsync(topic, { qos: 1 });
console.log("ready");
for await (const line of createInterface({ input: process.stdin })) console.log(String(await transfer(Number(line))));
await publisher.endAsync();
await subscriber.endAsync();
// Deletes the session.
await (await connect(name, true)).endAsync();
