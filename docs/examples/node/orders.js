// A shop produces orders. The group "billing" bills them.
// With `npm start -- --invalid`, one order is invalid and becomes a dead letter.
import { memphis } from "memphis-dev";

const STATION = "example-orders";
const ORDERS = [
  { id: 1, amount: 25 },
  { id: 2, amount: process.argv.includes("--invalid") ? "12.50" : 12.5 },
  { id: 3, amount: 40 },
];

async function placeOrders(connection) {
  // The SDK creates the station if it does not exist.
  const producer = await connection.producer({ stationName: STATION, producerName: "shop" });
  for (const order of ORDERS) {
    // By default the SDK does not wait for the broker's acknowledgement, and a failed publish goes unnoticed.
    await producer.produce({ message: Buffer.from(JSON.stringify(order)), asyncProduce: false });
    console.log(`placed order ${order.id}`);
  }
}

async function billOrders(connection) {
  const consumer = await connection.consumer({ stationName: STATION, consumerName: "worker", consumerGroup: "billing" });
  // A service would loop until it is stopped.
  const deadline = Date.now() + 60_000;
  let handled = 0;
  while (handled < ORDERS.length) {
    if (Date.now() > deadline) throw new Error(`Received ${handled} of ${ORDERS.length} orders in 60 s`);
    for (const message of await consumer.fetch({ batchSize: 10 })) {
      bill(message);
      handled++;
    }
  }
}

function bill(message) {
  const order = message.getDataAsJson();
  if (typeof order.amount === "number") {
    console.log(`billed order ${order.id}: ${order.amount} EUR`);
    // Acknowledge after the work, so that the order is redelivered if this process dies.
    message.ack();
  } else {
    // A retry would fail again. `stationmaster dls ls` lists the order with this reason.
    message.deadLetter("amount is not a number");
    console.log(`rejected order ${order.id}: amount is not a number`);
  }
}

const connection = await memphis.connect({
  host: process.env.STATIONMASTER_HOST ?? "127.0.0.1",
  port: Number(process.env.STATIONMASTER_PORT ?? 6666),
  username: process.env.STATIONMASTER_USER ?? "root",
  password: process.env.STATIONMASTER_PASSWORD ?? "memphis",
});
try {
  await placeOrders(connection);
  await billOrders(connection);
} finally {
  await connection.close();
}
