// The jobs of a test run.
import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { HOME, readClassPath } from "./checkout.mjs";

/**
 * @typedef {import("../test-run.mjs").Run} Run
 * @typedef {import("./checkout.mjs").TestClass} TestClass
 * @typedef {object} Job one process
 * @property {string} name
 * @property {string} command
 * @property {string[]} args
 * @property {string} [after] the name of a job that must end first
 * @property {(number: number) => Job} [fork] creates a further process that takes test classes from the same queue
 */

const JVM_OPTIONS = [
  "-XX:+UseSerialGC",
  "-ea",
  "--enable-native-access=ALL-UNNAMED",
  "--sun-misc-unsafe-memory-access=allow",
  // The same order in every checkout; by default it is the order of the file system.
  "-Djunit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer$ClassName",
  "-Djunit.jupiter.extensions.autodetection.enabled=true",
  "-Djunit.jupiter.extensions.autodetection.include=dev.stationmaster.testing.ClassQueue",
  // JavaFX renders without a display.
  "-Dglass.platform=Headless",
  "-Dprism.order=sw",
  "-Dtestfx.robot=glass",
  "-Dtestfx.setup.timeout=180000",
  "-Djava.awt.headless=true",
];

/** JUnit tag expressions; see StartsProcesses, IntegrationTest and UsesSharedClusters. */
const TAGS = {
  unit: "!process & !integration",
  "in-process": "!process",
  process: "process & !shared-clusters",
  "shared-clusters": "shared-clusters",
};

/** The test JVMs, the longest first. The modules of a top-level directory share them. */
const TEST_JVMS = [
  ["app-desktop", "process"],
  ["app-desktop", "shared-clusters"],
  ["broker-engine", "in-process"],
  ["app-desktop", "in-process"],
  ["broker-engine", "process"],
  ["gateway", "in-process"],
  ["gateway", "process"],
  ["metadata", "process"],
  ["metadata", "in-process"],
];

/** @param {TestClass} test */
const groupOf = ({ module }) => (module === ".ci/tests" ? "metadata" : module.split("/")[0]);

/** Whether a test runs ./stationmaster. @param {TestClass} test */
export const usesLauncher = ({ name }) => /\.desktop\.(e2e|compatibility)\./.test(name);

/** @param {Run} run @returns {Job[]} the jobs in the order in which they start */
export function planJobs(run) {
  const jvms = run.quick ? TEST_JVMS.filter(([, kind]) => kind === "in-process").map(([group]) => [group, "unit"]) : TEST_JVMS;
  const tests = jvms.flatMap(([group, kind]) => {
    const classes = run.classes.filter((test) => groupOf(test) === group);
    return classes.length ? [testJob(run, `${group}.${kind}`, TAGS[kind], classes)] : [];
  });
  // verify.cmd checks the format itself; the other jobs need a POSIX shell.
  if (run.quick || run.named || process.platform === "win32") return tests;
  const training = run.classes.some(usesLauncher) ? [shellJob("aot-cache", "ensure_aot_cache")] : [];
  if (run.part) return [...training, ...tests, ...sequentialJobs(run.part.commands ?? {})];
  return [
    ...training,
    lintJob(run, "analysis", ["nullaway"]),
    ...tests,
    lintJob(run, "lint", ["errorprone", "eslint", "shellcheck", "ruff", "gofmt", "tsc"]),
    shellJob("format", 'find_maven && "$maven" -B -ntp -T1 spotless:check'),
    shellJob("runner", "node --test .ci/runner/runner.test.mjs"),
  ];
}

/**
 * @param {Run} run @param {string} queue the name of the first JVM @param {string} tags @param {TestClass[]} classes
 * @param {string} [name] the name of this JVM @returns {Job}
 */
function testJob(run, queue, tags, classes, name = queue) {
  // The highest module goes first: Maven has resolved the versions of most libraries for it.
  const modules = [...new Set(classes.map(({ module }) => module))].reverse();
  const properties = {
    "stationmaster.seed": run.seed,
    "stationmaster.long": run.long,
    "stationmaster.results": join(run.reports, `${name}.jsonl`),
    "stationmaster.claims": join(run.reports, `${queue}.claims`),
    ...run.part?.properties?.(BigInt(run.seed)),
  };
  // C2 costs more time than it saves in a short-lived JVM. Headless JavaFX allocates an object for each pixel without it.
  const usesC2 = queue === "app-desktop.in-process" || (run.long && tags === TAGS["in-process"]);
  const args = [
    ...JVM_OPTIONS,
    ...(usesC2 ? [] : ["-XX:TieredStopAtLevel=1"]),
    ...Object.entries(properties).map(([key, value]) => `-D${key}=${value}`),
    "-cp",
    [...new Set(modules.flatMap(readClassPath))].join(delimiter),
    "org.junit.platform.console.ConsoleLauncher",
    "execute",
    "--disable-banner",
    "--disable-ansi-colors",
    "--details=summary",
    `--include-tag=${tags}`,
    ...classes.map((test) => `--select-class=${test.name}`),
  ];
  // They exceed the length of a command line on Windows.
  const file = join(run.reports, `${name}.args`);
  writeFileSync(file, args.map((argument) => `${JSON.stringify(argument)}\n`).join(""));
  const after = classes.some(usesLauncher) && tags !== TAGS["in-process"] ? "aot-cache" : undefined;
  // The long run's process tests use fixed addresses, network namespaces and loop devices.
  const canFork = !run.named && !run.quick && (!run.long || tags === TAGS["in-process"]);
  const fork = canFork ? (number) => testJob(run, queue, tags, classes, `${queue}.${number}`) : undefined;
  return { name, command: join(process.env.JAVA_HOME, "bin", "java"), args: [`@${file}`], after, fork };
}

/** @param {Run} run @param {string} name @param {string[]} checks @returns {Job} */
function lintJob(run, name, checks) {
  const command = join(HOME, ".ci", "lint");
  if (!run.changed || run.changed.some((file) => file.startsWith(".ci/lint"))) return { name, command, args: checks };
  const list = join(run.reports, "changed.txt");
  writeFileSync(list, `${run.changed.join("\n")}\n`);
  return { name, command, args: ["--files", list, ...checks] };
}

/** @param {Record<string, string>} commands @returns {Job[]} */
function sequentialJobs(commands) {
  return Object.keys(commands).map((name, index, names) => ({ ...shellJob(name, commands[name]), after: names[index - 1] }));
}

/** @param {string} name @param {string} script @returns {Job} */
const shellJob = (name, script) => ({ name, command: "sh", args: shellArguments(script) });

/** The arguments of sh for a script that can call the functions of .mvn/toolchain.sh. @param {string} script */
export const shellArguments = (script) => ["-c", `home=$(pwd -P) && . .mvn/toolchain.sh && { ${script}; }`];
