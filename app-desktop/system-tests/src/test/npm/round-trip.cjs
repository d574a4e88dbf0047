// The Memphis SDK's part of RoundTripPropertyTest: node round-trip.cjs PLAN.json RESULT.json
// Produces the plan's messages, then reads the whole station and makes a dead letter of each message.
const { readFileSync, writeFileSync } = require("node:fs");
const { memphis } = require("memphis-dev");

const { port, station, partitions, group, ackWaitMillis, maxDeliveries, total, messages } =
  JSON.parse(readFileSync(process.argv[2], "utf8"));

// nats.js rejects header names that are not ASCII when they are first read.
function headersOf(message) {
  try {
    return message.getHeaders();
  } catch (error) {
    if (error.code === "BAD_HEADER") return {};
    throw error;
  }
}

async function main() {
  const connection = await memphis.connect({ host: "127.0.0.1", port, username: "root", password: "memphis", timeoutMs: 30000 });
  const producer = await connection.producer({ stationName: station, producerName: "round-trip" });
  for (const { key, headers, payload } of messages) {
    const message = Buffer.from(payload, "base64");
    await producer.produce({ message, headers, producerPartitionKey: key, asyncProduce: false, ackWaitSec: 60 });
  }
  const consumer = await connection.consumer({
    stationName: station,
    consumerName: "round-trip",
    consumerGroup: group,
    maxAckTimeMs: ackWaitMillis,
    maxMsgDeliveries: maxDeliveries,
    batchMaxTimeToWaitMs: 1000,
  });
  const received = [];
  for (let round = 0; received.length < total && round < 120; round++) {
    const batch = await consumer.fetch({ batchSize: 1000, consumerPartitionNumber: 1 + (round % partitions) });
    for (const message of batch) {
      received.push({ headers: headersOf(message), payload: Buffer.from(message.getData()).toString("base64") });
      message.deadLetter("round trip");
    }
  }
  await connection.brokerManager.flush();
  writeFileSync(process.argv[3], JSON.stringify(received));
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
