// What the console takes of the machine while it shows the map of a station that is in use.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { command, cpuMicros, megabytes, table } from "./cluster.mjs";

const STATIONS = 200;
const RATE = 40;
const ROUNDS = 5;

/// One producer, three partitions, two groups. Returns what ends it.
async function traffic(cluster) {
  const { memphis } = createRequire(new URL("../../../../system-tests/src/test/npm/", import.meta.url))("memphis-dev");
  const client = await memphis.connect({ host: "127.0.0.1", port: Number(cluster.node.client.split(":")[1]), ...cluster.root, suppressLogs: true });
  await client.station({ name: "orders", partitionsNumber: 3 });
  for (let number = (await cluster.ask("stations")).stations.length; number < STATIONS; number++) await cluster.ask("stations", { name: `quiet-${number}` });
  for (const consumerName of ["billing", "mailer"]) {
    const consumer = await client.consumer({ stationName: "orders", consumerName, batchSize: 100, pullIntervalMs: 300, batchMaxTimeToWaitMs: 1000 });
    consumer.on("message", (message) => message.ack());
    consumer.on("error", console.error);
  }
  const producer = await client.producer({ stationName: "orders", producerName: "checkout" });
  const sending = setInterval(() => producer.produce({ message: Buffer.from('{"order":1}') }), 1000 / RATE);
  return () => {
    clearInterval(sending);
    return client.close();
  };
}

/// With a profile of its own, in which this cluster is the user's and the map was seen last.
function open(cluster) {
  const settings = join(cluster.folder, "settings");
  mkdirSync(join(settings, "stationmaster"), { recursive: true });
  writeFileSync(join(settings, "stationmaster/console.properties"), "place=stations/orders\n");
  symlinkSync(resolve(cluster.data), join(cluster.folder, "stationmaster"));
  return spawn(command, { stdio: "inherit", env: { ...process.env, XDG_CONFIG_HOME: settings, XDG_DATA_HOME: cluster.folder } });
}

export async function map(cluster, { seconds = 60 }) {
  if (!process.env.DISPLAY) return [["there is a display", false]];
  const end = await traffic(cluster);
  const window = open(cluster);
  const closed = once(window, "exit");
  const all = [];
  try {
    await sleep(seconds * 1000);
    for (let round = 0; round < ROUNDS; round++) {
      const before = cpuMicros(window.pid);
      await sleep(seconds * 1000);
      all.push({ percent: (cpuMicros(window.pid) - before) / seconds / 1e4, megabytes: megabytes(window.pid) });
    }
  } finally {
    window.kill();
    await Promise.all([closed, end()]);
  }
  table([["% of a core", "MB resident"], ...all.map((round) => [round.percent.toFixed(2), round.megabytes])]);
  return [["at most 350 MB", all.every((round) => round.megabytes <= 350)]];
}
