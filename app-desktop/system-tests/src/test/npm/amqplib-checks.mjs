// Uses a broker as a Node.js application does: amqplib-checks.mjs URL CHECK
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { EventEmitter, on } from "node:events";
import amqp from "amqplib";

const TIMEOUT_MILLIS = 120_000;
const [url, check] = process.argv.slice(2);
const queue = `amqplib-${randomUUID()}`;
const connection = await amqp.connect(url);
const channel = await connection.createConfirmChannel();

/** Starts a consumer, and returns a function that waits for its next `count` messages. */
async function subscribe(consumerChannel, name, options = {}) {
  const emitter = new EventEmitter();
  const messages = on(emitter, "message", { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  await consumerChannel.consume(name, (message) => emitter.emit("message", message), options);
  return async (count) => {
    const received = [];
    while (received.length < count) received.push((await messages.next()).value[0]);
    return received;
  };
}

const texts = (messages) => messages.map(({ content }) => `${content}`);
const numbers = (count) => Array.from({ length: count }, (_, index) => `${index}`);

async function send(bodies, options = {}) {
  for (const body of bodies) channel.sendToQueue(queue, Buffer.from(body), { persistent: true, ...options });
  await channel.waitForConfirms();
}

const checks = {
  async restarts() {
    await channel.assertQueue(queue);
    await send(numbers(20));
    for (let round = 0; round < 25; round++) {
      const worker = await amqp.connect(url);
      const received = await (await subscribe(await worker.createChannel(), queue))(20);
      assert.deepEqual(texts(received), numbers(20), `round ${round}`);
      assert.ok(received.every(({ fields }) => fields.redelivered === round > 0), `redelivered flags in round ${round}`);
      await worker.close();
    }
  },

  async delay() {
    await channel.assertExchange(queue, "fanout");
    await channel.assertQueue(queue, { deadLetterExchange: queue });
    const due = await channel.assertQueue("", { exclusive: true });
    await channel.bindQueue(due.queue, queue, "");
    const take = await subscribe(channel, due.queue, { noAck: true });
    await send(["later"], { expiration: 300, correlationId: "c1", headers: { attempt: 1 } });
    const [{ content, properties }] = await take(1);
    assert.deepEqual([`${content}`, properties.correlationId, properties.expiration, properties.headers.attempt], ["later", "c1", undefined, 1]);
    const [death] = properties.headers["x-death"];
    assert.deepEqual([death.reason, death.queue, death.count, death["original-expiration"]], ["expired", queue, 1, "300"]);
  },

  async overflow() {
    await channel.assertQueue(queue, { maxLength: 2, overflow: "reject-publish" });
    await send(["a", "b"]);
    await assert.rejects(send(["c"]), /nack/);
    assert.equal(`${(await channel.get(queue, { noAck: true })).content}`, "a");
    await send(["d"]);
    assert.deepEqual(texts(await (await subscribe(channel, queue, { noAck: true }))(2)), ["b", "d"]);
  },

  async standby() {
    await channel.assertQueue(queue, { arguments: { "x-single-active-consumer": true } });
    const active = await connection.createChannel();
    const takeActive = await subscribe(active, queue);
    const takeStandby = await subscribe(channel, queue);
    await send(numbers(6));
    const received = await takeActive(6);
    assert.deepEqual(texts(received), numbers(6));
    active.ack(received[2], true);
    // A response shows that the ack was sent, which amqplib does not ensure before it closes the channel.
    await active.checkQueue(queue);
    await active.close();
    assert.deepEqual(texts(await takeStandby(3)), ["3", "4", "5"]);
  },

  async fairness() {
    await channel.assertQueue(queue);
    const takers = [];
    for (let worker = 0; worker < 10; worker++) takers.push(await subscribe(await connection.createChannel(), queue));
    await send(numbers(50));
    const shares = await Promise.all(takers.map((take) => take(5)));
    assert.deepEqual(texts(shares.flat()).sort(), numbers(50).sort());
  },

  async unroutable() {
    await channel.assertExchange(`${queue}-rest`, "fanout");
    await channel.assertExchange(queue, "topic", { alternateExchange: `${queue}-rest` });
    await channel.assertQueue(queue);
    const returned = [];
    channel.on("return", (message) => returned.push(message));
    channel.publish(queue, "order.lost", Buffer.from("returned"), { mandatory: true });
    await channel.waitForConfirms();
    await channel.bindQueue(queue, `${queue}-rest`, "");
    channel.publish(queue, "order.lost", Buffer.from("caught"), { mandatory: true });
    await channel.waitForConfirms();
    assert.deepEqual(texts(returned), ["returned"]);
    assert.deepEqual(texts(await (await subscribe(channel, queue, { noAck: true }))(1)), ["caught"]);
  },
};

await checks[check]();
await channel.deleteQueue(queue);
await connection.close();
