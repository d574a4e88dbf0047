// Produces numbered messages and consumes them as one group, until the process is ended.
// node continuous.cjs PORT STATION GROUP; prints "produced N" for each acknowledged publish and "consumed N" before each ack.
console.log = console.warn = console.info = console.error;
const { memphis } = require("memphis-dev");

const [port, stationName, consumerGroup] = process.argv.slice(2);

(async () => {
  const connection = await memphis.connect({
    host: "127.0.0.1",
    port: Number(port),
    username: "root",
    password: "memphis",
    timeoutMs: 30000,
  });
  const consumer = await connection.consumer({
    stationName,
    consumerGroup,
    consumerName: "member",
    batchSize: 5,
    pullIntervalMs: 50,
    maxAckTimeMs: 5000,
    maxMsgDeliveries: 10,
  });
  consumer.on("message", (message) => {
    process.stdout.write(`consumed ${Buffer.from(message.getData())}\n`);
    message.ack();
  });
  consumer.on("error", console.error);
  const producer = await connection.producer({ stationName, producerName: "producer" });
  for (let number = 1; ; number++) {
    await producer.produce({ message: Buffer.from(String(number)), msgId: `id-${number}`, asyncProduce: false });
    process.stdout.write(`produced ${number}\n`);
  }
})();
