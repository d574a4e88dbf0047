// The services of a small shop, on every protocol: shop.mjs READY_JSON [PASSWORD]
// READY_JSON is what `stationmaster up --json` prints. Prints "ready" once order 4711 has reached the warehouse, and
// sends further orders until it is killed. The input line "leave" disconnects the service `analytics`.
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import grpc from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import amqp from "amqplib";
import { createMemphisInstance } from "memphis-dev";
import mqtt from "mqtt";
import nats from "nats";

const PROTO = "../../../../../broker-engine/protocols/grpc/src/main/protobuf/stationmaster/v1/broker.proto";
const HOST = "127.0.0.1";
const TIMEOUT_MS = 60_000;
const FIRST_ORDER = 4711;
const cluster = JSON.parse(process.argv[2]);
const login = { username: "root", password: process.argv[3] ?? "memphis" };

let connections = 0;
/** Of each node in turn. */
function port(protocol) {
  const node = cluster.nodes[connections++ % cluster.nodes.length];
  return Number((node[protocol] ?? node.protocols?.[protocol] ?? "").split(":").pop());
}

const connectSdk = () => createMemphisInstance().connect({ host: HOST, port: port("client"), ...login, timeoutMs: TIMEOUT_MS });
const connectNats = (name) => nats.connect({ servers: `${HOST}:${port("client")}`, user: login.username, pass: login.password, name });
const connectMqtt = (clientId, clean = true) => mqtt.connectAsync({ host: HOST, port: port("mqtt"), ...login, clientId, clean });
const connectAmqp = async (name) => (await amqp.connect(
  { hostname: HOST, port: port("amqp"), ...login }, { clientProperties: name ? { connection_name: name } : {} })).createChannel();

async function producer(connection, stationName, producerName) {
  const opened = await connection.producer({ stationName, producerName });
  return (order) => opened.produce({
    message: Buffer.from(JSON.stringify(order)), headers: { "correlation-id": `order-${order.id}` }, asyncProduce: false, ackWaitSec: 60,
  });
}

async function sdkService(consumerGroup, consumerName, stationName, open) {
  const connection = await connectSdk();
  const handle = await open(connection);
  const consumer = await connection.consumer({ stationName, consumerName, consumerGroup, pullIntervalMs: 500, batchMaxTimeToWaitMs: 1000 });
  consumer.on("error", console.error);
  consumer.on("message", async (message) => {
    await handle(JSON.parse(Buffer.from(message.getData())));
    message.ack();
  });
}

async function startSdk(onStocked) {
  for (const number of [1, 2]) {
    await sdkService("payment-service", `worker-${number}`, "shop.orders", (connection) => producer(connection, "shop.payments", `payments-${number}`));
  }
  await sdkService("shipping", "shipping", "shop.payments", (connection) => producer(connection, "shop.shipments", "shipping"));
  await sdkService("warehouse", "warehouse", "shop.shipments", () => onStocked);
  return producer(await connectSdk(), "shop.orders", "checkout");
}

/** `pricing` is in a cycle: it publishes to the stream that it reads. `alerts` never gets a message. */
async function startNats() {
  const pricing = await connectNats("pricing");
  const manager = await pricing.jetstreamManager({ timeout: TIMEOUT_MS });
  await manager.streams.add({ name: "PRICES", subjects: ["prices.>"] });
  await manager.streams.add({ name: "PRICES_BACKUP", mirror: { name: "PRICES" } });
  for (const name of ["repricing", "reports", "archive"]) {
    await manager.consumers.add("PRICES", { durable_name: name, ack_policy: "explicit" });
  }
  await manager.consumers.add("PRICES", { durable_name: "spikes", ack_policy: "none", filter_subject: "prices.spike", deliver_subject: "spikes" });
  (await connectNats("alerts")).subscribe("spikes");
  const analytics = await connectNats("analytics");
  for (const [connection, name] of [[pricing, "repricing"], [analytics, "reports"]]) {
    const consumer = await connection.jetstream({ timeout: TIMEOUT_MS }).consumers.get("PRICES", name);
    await consumer.consume({ callback: (message) => message.ack() });
  }
  createInterface({ input: process.stdin }).on("line", (line) => line === "leave" && analytics.close());
  return () => pricing.publish("prices.tea", '{"price":4}');
}

async function startAmqp() {
  const storefront = await connectAmqp("Storefront");
  await storefront.assertExchange("shop.events", "topic");
  await storefront.assertQueue("Billing.Failed");
  await storefront.assertQueue("Billing.Invoices", { deadLetterExchange: "", deadLetterRoutingKey: "Billing.Failed" });
  await storefront.bindQueue("Billing.Invoices", "shop.events", "cart.*");
  await storefront.assertQueue("emails");
  await storefront.bindQueue("emails", "amq.topic", "home.door");
  const invoicing = await connectAmqp("invoicing");
  await invoicing.consume("Billing.Invoices", (message) => {
    invoicing.sendToQueue("emails", message.content);
    invoicing.ack(message);
  });
  await (await connectAmqp()).consume("emails", () => {}, { noAck: true });
  return () => storefront.publish("shop.events", "cart.paid", Buffer.from('{"cart":"paid"}'));
}

async function startMqtt() {
  await (await connectMqtt("wall-panel")).subscribeAsync("home/+/climate");
  const phone = await connectMqtt("Phone App", false);
  await phone.subscribeAsync("home/#", { qos: 1 });
  await phone.endAsync();
  const bell = await connectMqtt("Door Bell");
  return async () => {
    await bell.publishAsync("home/door", "ring", { qos: 1 });
    // As mosquitto_pub does: a connection without a client ID for each message.
    const sensor = await connectMqtt("");
    await sensor.publishAsync("home/kitchen/climate", '{"celsius":21}', { qos: 1 });
    await sensor.endAsync();
  };
}

async function startRest() {
  const post = async (path, body, jwt) => (await fetch(cluster.rest + path, {
    method: "POST", body: JSON.stringify(body), headers: { "Content-Type": "application/json", ...(jwt && { Authorization: `Bearer ${jwt}` }) },
  })).json();
  const { jwt } = await post("/auth/authenticate", login);
  const send = async () => {
    await post("/stations/reviews/produce/single", { stars: 5 }, jwt);
    await post("/stations/reviews/consume/batch", { consumer_name: "moderation", consumer_group: "moderators", batch_max_wait_time_ms: 100 }, jwt);
  };
  await send();
  await (await connectMqtt("ticker")).subscribeAsync("reviews/#");
  return send;
}

async function startGrpc(grpcPort) {
  const { Broker } = grpc.loadPackageDefinition(loadSync(fileURLToPath(new URL(PROTO, import.meta.url)))).stationmaster.v1;
  const broker = new Broker(`${HOST}:${grpcPort}`, grpc.credentials.createInsecure(), { "grpc.enable_http_proxy": 0 });
  const metadata = new grpc.Metadata();
  metadata.set("authorization", `Basic ${btoa(`${login.username}:${login.password}`)}`);
  metadata.set("client-name", "translator");
  const call = broker.consume(metadata);
  call.on("data", (response) => response.deliveries?.deliveries.forEach(({ id }) => call.write({ settle: { deliveryIds: [id], action: "ACTION_ACK" } })));
  call.write({ join: { station: "reviews", group: "translation", credit: 10 } });
  await once(call, "data");
  broker.publish({ station: "reviews", messages: [{ payload: Buffer.from("{}") }] }, metadata, (error) => error && console.error(error));
}

const onStocked = (order) => order.id === FIRST_ORDER && console.log("ready");
const senders = [await startMqtt(), await startNats(), await startAmqp(), await startRest(), await startSdk(onStocked)];
const grpcPort = port("grpc");
if (grpcPort) await startGrpc(grpcPort);
for (let id = FIRST_ORDER; ; id++) {
  await Promise.all([sleep(1000), ...senders.map((send) => send({ id, amount: 25 }))]);
}
