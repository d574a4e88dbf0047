// One member of a group in a process of its own, which can be killed.
// node member.cjs HOST:PORT STATION GROUP NAME ACK_MILLIS; prints "reading" at its first message.
console.log = console.warn = console.info = console.error;
const { memphis } = require("memphis-dev");

const [address, stationName, consumerGroup, consumerName, ackMillis] = process.argv.slice(2);
const [host, port] = address.split(":");
let isFirst = true;

(async () => {
  const connection = await memphis.connect({ host, port: Number(port), username: "root", password: "memphis", timeoutMs: 30000 });
  const consumer = await connection.consumer({ stationName, consumerGroup, consumerName, batchSize: 1, pullIntervalMs: 50 });
  consumer.on("message", (message) => {
    if (isFirst) process.stdout.write("reading\n");
    isFirst = false;
    setTimeout(() => message.ack(), Number(ackMillis));
  });
  consumer.on("error", console.error);
})();
