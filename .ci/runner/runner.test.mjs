import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { affectedClasses, pathsReadBy } from "./changes.mjs";
import { declaresTests, hasName, HOME, readDependencies, readModules, readTestClasses, readTestSources } from "./checkout.mjs";
import { planJobs } from "./jobs.mjs";
import { runInLanes } from "./lanes.mjs";
import { parseOptions, selectNamed } from "./options.mjs";
import { classesOf, classesThatDiffer, PARTS, partsOf } from "./parts.mjs";
import { affects, dueParts, fitsInto, lastPass, readResults, writeResult } from "./results.mjs";
import { affectedJavaClasses, filesToAnalyze, staticJobs } from "./static-checks.mjs";
import { printSummary } from "./summary.mjs";

process.env.JAVA_HOME ??= "jdk";

const all = readModules().flatMap(readTestClasses);
const sources = readModules().flatMap(readTestSources);
const dependencies = readDependencies(readModules());

function affectedAmong(names, file) {
  const affected = affectedClasses(selectNamed(all, names), sources, [file], dependencies);
  return names.filter((name) => affected.some((found) => hasName(found, name)));
}

function temporaryDirectory(context) {
  const directory = mkdtempSync(join(tmpdir(), "runner-"));
  context.after(() => rmSync(directory, { recursive: true }));
  return directory;
}

const partNamed = (wanted) => PARTS.find(({ name }) => name === wanted);

test("every class is in a part, and every class that a part names exists", () => {
  assert.deepEqual(all.filter((found) => !partsOf(found).length).map(({ name }) => name), []);
  assert.doesNotThrow(() => selectNamed(all, PARTS.flatMap(({ classes }) => classes ?? [])));
});

test("a changed class selects its package, its module's unit tests, the tests that use it and the smoke test", () => {
  const names = ["SegmentLogTest", "AmqpTest", "PacketFramerTest", "MqttTlsTest", "EngineArchitectureTest", "FlowTest"];
  const main = (module, name) => `broker-engine/${module}/src/main/java/dev/stationmaster/engine/${name}.java`;
  assert.deepEqual(affectedAmong(names, main("protocols/mqtt", "mqtt/New")), names.slice(2));
  assert.deepEqual(affectedAmong(names, main("protocols/mqtt", "other/New")), ["PacketFramerTest", "EngineArchitectureTest", "FlowTest"]);
  assert.deepEqual(affectedAmong(["AmqpTest", "SubjectPatternTest"], main("node", "boot/Node")), ["AmqpTest"]);
});

test("another change selects the users of a helper, the dependents of a module or the tests that read the file", () => {
  const names = ["SegmentLogTest", "MqttSessionsTest", "PermissionTableTest", "FlowTest"];
  assert.deepEqual(affectedAmong(names.slice(0, 2), "broker-engine/node/src/test/java/dev/stationmaster/engine/mqtt/MqttClusterSupport.java"), ["MqttSessionsTest"]);
  assert.deepEqual(affectedAmong(names, "app-desktop/cli/pom.xml"), ["FlowTest"]);
  assert.deepEqual(affectedAmong(names, "gateway/src/test/java/A.java"), []);
  const readers = ["ProtocolPermissionsTest", "ThreeNodeTest"];
  assert.deepEqual(affectedAmong([...readers, "FlowTest"], "broker-engine/core/src/test/resources/permissions.txt"), readers);
  assert.deepEqual(affectedAmong(names, "pom.xml"), names);
});

test("a part's inputs exist and include what its tests read, but not the README", () => {
  for (const part of PARTS) {
    const covers = (path) => part.inputs.some((input) => `${path}/`.startsWith(`${input}/`));
    const read = classesOf(part, all).flatMap((found) => [found.module, ...pathsReadBy(found)]);
    assert.deepEqual(part.inputs.filter((input) => !existsSync(join(HOME, input))), [], part.name);
    assert.deepEqual(read.filter((path) => path && !covers(path)), [], part.name);
    assert.equal(covers("README.md"), false, part.name);
  }
});

test("tests with threads get their own seed, and only classes on shared clusters run in that JVM", (context) => {
  const classes = selectNamed(all, ["SimulationTest", "MqttTlsTest", "BucketsTest", "ThreeNodeTest"]);
  const jobs = planJobs({ classes, named: true, seed: "1", threadedSeed: "2", reports: temporaryDirectory(context) });
  const describe = ({ name, args }) => [name, ...readFileSync(args[1].slice(1), "utf8").match(/seed=\d+|\w+Test(?=")/g)].join(" ");
  assert.deepEqual(jobs.map(describe).sort(), [
    "app-desktop.process seed=2 ThreeNodeTest",
    "app-desktop.shared-clusters seed=2 BucketsTest",
    "broker-engine.integration seed=2 MqttTlsTest",
    "broker-engine.unit seed=1 SimulationTest",
  ]);
});

test("the static checks skip only the Java files that cannot depend on an edit", (context) => {
  const examples = Object.entries({ "a.Edited": "", "a.Near": "Edited e;", "b.Far": "import static a.Near.make;", "b.Other": "Edited e;" });
  const affected = (file) => [...affectedJavaClasses(examples.map(([name, source]) => ({ name, source })), [`m/src/main/java/${file}`])].sort();
  assert.deepEqual(affected("a/Edited.java"), ["a.Edited", "a.Near", "b.Far"]);
  assert.deepEqual(affected("b/package-info.java"), ["b.Far", "b.Other", "b.package-info"]);

  const reports = temporaryDirectory(context);
  const readsAll = (run) => !staticJobs({ reports, ...run }).analysis.args.includes("--files");
  const runs = [{}, { staticallyChecked: "00000000" }, { changed: [".ci/linters/errorprone.txt"] }, { changed: ["pom.xml"] }, { changed: ["A.java"] }];
  assert.deepEqual(runs.map(readsAll), [true, true, true, true, false]);
});

test("the static checks read all scripts once any script was edited", () => {
  assert.deepEqual(filesToAnalyze(["README.md", ".ci/long-results.txt"]), []);
  assert.ok(filesToAnalyze([".mvn/toolchain.sh"]).includes("verify"));
  assert.ok(filesToAnalyze(["bench"]).includes(".ci/test-run.mjs"));
});

test("a test method is found however its annotation is written", () => {
  const examples = ["@Test void a() {}", "@Timeout(1) @Test void a() {}", "@org.junit.jupiter.api.RepeatedTest(2) void a() {}", "@TestInstance class A {}"];
  assert.deepEqual(examples.map((source) => declaresTests({ name: "a.ExampleTest", source })), [true, true, true, false]);
});

test("a signal to the runner alone ends its jobs", { timeout: 120_000 }, async (context) => {
  const reports = temporaryDirectory(context);
  const script = 'process.on("SIGTERM", () => { console.log("ended"); process.exit(); }); console.log("ready"); setTimeout(() => {}, 120_000);';
  const job = { name: "job", command: process.execPath, args: ["-e", script] };
  const lanes = new URL("lanes.mjs", import.meta.url).href;
  const program = `(await import(${JSON.stringify(lanes)})).runInLanes([${JSON.stringify(job)}], 1, ${JSON.stringify(reports)})`;
  const runner = spawn(process.execPath, ["--input-type=module", "-e", program], { stdio: "ignore" });
  const log = join(reports, "job.log");
  const awaitLogged = async (text) => {
    while (!existsSync(log) || !readFileSync(log, "utf8").includes(text)) await sleep(50, undefined, { signal: context.signal });
  };

  await awaitLogged("ready");
  runner.kill("SIGINT");

  assert.deepEqual(await once(runner, "exit"), [130, null]);
  await awaitLogged("ended");
});

test("no job starts once the run is stopped", async (context) => {
  const log = context.mock.method(console, "log", () => {});
  const jobs = ["first", "second"].map((name) => ({ name, command: process.execPath, args: ["-e", ""] }));
  const ended = await runInLanes(jobs, 1, temporaryDirectory(context), () => log.mock.callCount() > 0);
  assert.deepEqual(ended.map(({ name }) => name), ["first"]);
});

test("--long runs all parts unless it is given parts or classes", () => {
  assert.equal(parseOptions(["--long"]).parts, PARTS);
  assert.deepEqual(parseOptions(["--long", "FlowTest"]).parts, []);
  assert.deepEqual(parseOptions(["--part", "upgrades"]).parts.map(({ name }) => name), ["upgrades"]);
  assert.throws(() => parseOptions(["--part", "upgrade"]), /Unknown part 'upgrade'.*upgrades/);
  assert.throws(() => parseOptions(["--seed", "1e3"]), /not '1e3'/);
  assert.deepEqual([parseOptions([]).repeat, parseOptions(["--repeat", "20", "FlowTest"]).repeat], [1, 20]);
  assert.throws(() => parseOptions(["--repeat", "0"]), /1 to 9999, not '0'/);
});

test("the summary names skips and retries, and an unexpected skip fails a part", (context) => {
  const reports = temporaryDirectory(context);
  const job = { name: "job", exit: 0, seconds: 1, log: join(reports, "job.log") };
  const skip = { kind: "class", className: "a.BrowserTest", status: "skipped", reason: "no browser", seconds: 0 };
  writeFileSync(join(reports, "job.jsonl"), `${JSON.stringify(skip)}\n`);
  writeFileSync(job.log, "output\nRETRIED: sdk 4\n");
  const log = context.mock.method(console, "log", () => {});
  const passes = (part) => printSummary({ reports, part, classes: [], stages: [], seed: "1" }, [job]);

  assert.equal(passes(undefined), true);
  assert.match(log.mock.calls.map((call) => call.arguments[0]).join(""), /Skipped:\s+BrowserTest: no browser\s+Retried:\s+sdk 4/);
  assert.equal(passes({ name: "part" }), false);
  assert.equal(passes({ name: "part", expectedSkips: [/no browser/] }), true);
});

test("a module's part runs the classes that repeat or can skip, also through their helpers", () => {
  const examples = Object.entries({
    "a.PlainTest": "TestRun.seed(); FuzzerNotes notes;",
    "a.RepeatsTest": "TestRun.repetitions(1, 9)",
    "a.IndirectTest": "new Driver()",
    "a.Driver": "import b.Fuzzer;",
    "b.Fuzzer": "if (TestRun.isLong())",
    "a.SkipsTest": "import static org.junit.jupiter.api.Assumptions.assumeTrue;",
  }).map(([name, source]) => ({ name, source }));
  assert.deepEqual([...classesThatDiffer(examples)].sort(), ["a.Driver", "a.IndirectTest", "a.RepeatsTest", "a.SkipsTest", "b.Fuzzer"]);
  const candidates = selectNamed(all, ["SegmentLogTest", "SubjectPatternTest"]);
  assert.deepEqual(classesOf(partNamed("engine"), candidates), selectNamed(all, ["SegmentLogTest"]));
});

test("a part's result replaces its last one, and failed, missing and old results are due in this order", (context) => {
  const file = join(temporaryDirectory(context), "results.txt");
  const current = { passed: true, commit: "cccccccc", time: "2027-01-09T10:00Z", minutes: 12.5 };
  for (const part of PARTS.filter(({ name }) => name !== "mqtt")) writeResult(part, current, file);
  writeResult(partNamed("engine"), { ...current, commit: "bbbbbbbb+", time: "2027-01-02T10:00Z" }, file);
  writeResult(partNamed("amqp"), { ...current, commit: "aaaaaaaa", time: "2027-01-01T10:00Z" }, file);
  writeResult(partNamed("wine"), { ...current, passed: false }, file);

  const results = readResults(file);
  assert.deepEqual(results.get("node"), current);
  assert.deepEqual(["node", "engine", "wine", "mqtt"].map((name) => lastPass(name, results)), ["cccccccc", undefined, undefined, undefined]);
  assert.deepEqual(dueParts(results, (commit) => commit === "cccccccc").map(({ name }) => name), ["wine", "mqtt", "amqp", "engine"]);
  assert.deepEqual([fitsInto(current, 12), fitsInto(current, 13), fitsInto(undefined, 1), fitsInto(undefined, -1)], [false, true, true, false]);
  assert.equal(parseOptions(["--due", "--minutes", "90"]).minutes, 90);
  assert.throws(() => parseOptions(["--due", "--minutes", "1h"]), /1 to 9999, not '1h'/);
  assert.throws(() => parseOptions(["--minutes", "90"]), /needs --due/);
});

test("a changed test class makes only its own parts due, and those with commands", () => {
  const affected = (/** @type {string} */ file) => ["node", "upgrades", "static"].filter((name) => affects(file, partNamed(name)));
  const boot = "java/dev/stationmaster/engine/boot";
  assert.deepEqual(affected(`broker-engine/node/src/test/${boot}/ReadinessTest.java`), ["node", "static"]);
  for (const file of [`src/main/${boot}/Node.java`, `src/test/${boot}/BareBroker.java`, `src/test/${boot}/DeletedTest.java`]) {
    assert.deepEqual(affected(`broker-engine/node/${file}`), ["node", "upgrades", "static"]);
  }
});

test("test scripts make only the parts that use them due, and the static checks", () => {
  const affected = (/** @type {string} */ file) => PARTS.filter((part) => affects(file, part)).map(({ name }) => name);
  const suites = "app-desktop/system-tests/src/test/suites";
  assert.deepEqual(affected(".ci/runner/results.mjs"), ["static"]);
  assert.deepEqual(affected(`${suites}/jnats/known.txt`), ["static", "java-client"]);
  assert.deepEqual(affected(`${suites}/go/known.txt`), ["static", "go-client"]);
  assert.deepEqual(affected("app-desktop/system-tests/src/test/npm/accounting/cluster.mjs"), ["static", "accounting", "replay"]);
  assert.equal(affected(`${suites}/harness/NatsServer.java`).length, PARTS.length);
});

test("a free lane forks a running job, until one of that job's processes has ended", { timeout: 120_000 }, async (context) => {
  const reports = temporaryDirectory(context);
  context.mock.method(console, "log", () => {});
  const script = (name, code) => ({ name, command: process.execPath, args: ["-e", code, join(reports, "forked")] });
  const fork = (number) => script(`long.${number}`, "fs.writeFileSync(process.argv[1], '')");
  const long = { ...script("long", "setInterval(() => fs.existsSync(process.argv[1]) && process.exit(), 20)"), fork };

  const ended = await runInLanes([long, script("short", "")], 2, reports);

  assert.deepEqual(ended.map(({ name, exit }) => `${name} ${exit}`).sort(), ["long 0", "long.2 0", "short 0"]);
});
