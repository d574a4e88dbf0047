const { memphis } = require("memphis-dev");

(async () => {
  const connection = await memphis.connect({
    host: "${host}",
    port: ${port},
    username: "${user}",
    password: "${password}",
«    caFile: "${ca}",
    certFile: "${cert}",
    keyFile: "${key}",
    timeoutMs: 15000,
»  });
  const producer = await connection.producer({
    stationName: "hello",
    producerName: "me",
  });
  await producer.produce({ message: Buffer.from("first message") });

  const consumer = await connection.consumer({
    stationName: "hello",
    consumerName: "me",
    consumerGroup: "node",
  });
  consumer.on("message", (message) => {
    console.log(message.getData().toString());
    message.ack();
  });
})();
