// Schedules and TTLs through the headers of the Memphis SDK: node scheduling.cjs PORT
const assert = require("node:assert/strict");
const { memphis } = require("memphis-dev");

async function main() {
  const connection = await memphis.connect({
    host: "127.0.0.1", port: Number(process.argv[2]), username: "root", password: "memphis", timeoutMs: 30000,
  });
  const stationName = "sdk-schedules";
  const producer = await connection.producer({ stationName, producerName: "scheduler" });
  const produce = (text, headers) => producer.produce({ message: Buffer.from(text), headers, asyncProduce: false });

  await produce("never due", { "Nats-Schedule": "@every 24h" });
  await produce("expired", { "Nats-TTL": "1s" });
  await produce("kept", { "Nats-TTL": "never" });
  const due = new Date(Date.now() + 3000);
  await produce("delayed", { "Nats-Schedule": `@at ${due.toISOString()}`, "Nats-Schedule-TTL": "1h", region: "eu" });
  await assert.rejects(produce("invalid", { "Nats-Schedule": "tomorrow" }));
  // A TTL has to pass before its effect can be seen.
  await new Promise((resolve) => setTimeout(resolve, due - Date.now() + 1000));

  const consumer = await connection.consumer({ stationName, consumerName: "reader", batchMaxTimeToWaitMs: 1000 });
  const received = new Map();
  while (!received.has("delayed")) {
    for (const message of await consumer.fetch({ batchSize: 10 })) {
      received.set(Buffer.from(message.getData()).toString(), message.getHeaders());
      message.ack();
    }
  }
  assert.deepEqual([...received.keys()], ["kept", "delayed"]);
  const headers = received.get("delayed");
  assert.equal(String(headers.region), "eu");
  assert.equal(String(headers["Nats-Schedule-Next"]), "purge");
  assert.equal(headers["Nats-Schedule"], undefined);
  await connection.close();
}

main().then(() => process.exit(0), (error) => {
  console.error(error);
  process.exit(1);
});
