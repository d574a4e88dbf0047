import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { affectedClasses } from "./changes.mjs";
import { hasName, readDependencies, readModules, readTestClasses } from "./checkout.mjs";
import { parseOptions, selectNamed } from "./options.mjs";
import { PARTS, partsOf } from "./parts.mjs";
import { printSummary } from "./summary.mjs";

const all = readModules().flatMap(readTestClasses);
const dependencies = readDependencies(readModules());

function affectedAmong(names, file) {
  const affected = affectedClasses(selectNamed(all, names), [file], dependencies);
  return names.filter((name) => affected.some((found) => hasName(found, name)));
}

test("every class is in a part, and every class that a part names exists", () => {
  assert.deepEqual(all.filter((found) => !partsOf(found).length).map(({ name }) => name), []);
  assert.doesNotThrow(() => selectNamed(all, PARTS.flatMap(({ classes }) => classes ?? [])));
});

test("a change selects its module, the dependents and the tests that read the file", () => {
  const names = ["SegmentLogTest", "BindingIndexTest", "PacketFramerTest", "MqttTlsTest", "PermissionTableTest", "FlowTest"];
  assert.deepEqual(affectedAmong(names, "broker-engine/protocols/mqtt/src/main/java/A.java"), names.slice(2));
  assert.deepEqual(affectedAmong(names, "app-desktop/cli/pom.xml"), ["FlowTest"]);
  assert.deepEqual(affectedAmong(names, "gateway/src/test/java/A.java"), []);
  assert.deepEqual(affectedAmong(names, "docs/reference/nats-permissions.md"), ["PermissionTableTest"]);
  assert.deepEqual(affectedAmong(names, "pom.xml"), names);
});

test("--long runs all parts unless it is given parts or classes", () => {
  assert.equal(parseOptions(["--long"]).parts, PARTS);
  assert.deepEqual(parseOptions(["--long", "FlowTest"]).parts, []);
  assert.deepEqual(parseOptions(["--part", "upgrades"]).parts.map(({ name }) => name), ["upgrades"]);
  assert.throws(() => parseOptions(["--part", "upgrade"]), /Unknown part 'upgrade'.*upgrades/);
  assert.throws(() => parseOptions(["--seed", "1e3"]), /not '1e3'/);
});

test("the summary names skips and retries, and an unexpected skip fails a part", (context) => {
  const reports = mkdtempSync(join(tmpdir(), "summary-"));
  context.after(() => rmSync(reports, { recursive: true }));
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
