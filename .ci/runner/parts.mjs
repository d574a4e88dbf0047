// The parts of ./verify --long; docs/development/testing.md describes them.
import { hasName, readModules, readTestSources } from "./checkout.mjs";

/**
 * @typedef {object} Part
 * @property {string} name
 * @property {string[]} [classes] test classes by name
 * @property {RegExp} [modules] matches the modules whose remaining test classes it runs, if they do more than in the usual run
 * @property {Record<string, string>} [commands] shell commands by job name, which run one after the other
 * @property {string[]} [tools] arguments of .ci/install-tools
 * @property {boolean} [needsRoot]
 * @property {(seed: bigint) => Record<string, bigint>} [properties] system properties of the tests
 * @property {RegExp[]} [expectedSkips] match lines of the summary; any other skip fails the part
 */

const FAULT_RUNS_PER_PART = 50n;
const SUITES = "app-desktop/system-tests/src/test/suites/run";

/** @param {bigint} index @returns {Part} */
const faultRuns = (index) => ({
  name: `faults-${index + 1n}`,
  classes: ["FaultRunsTest"],
  tools: ["cc"],
  needsRoot: true,
  properties: (seed) => ({ "stationmaster.fault.runs": FAULT_RUNS_PER_PART, "stationmaster.fault.seed": seed + index * FAULT_RUNS_PER_PART }),
});

/** @param {string} suite @returns {Part} */
const debianTrial = (suite) => ({
  name: `debian-${suite}`,
  commands: { build: "installers/build jars runtime image rehearsal deb tar", trial: `installers/linux/try-debian ${suite}` },
  tools: ["packaging"],
  needsRoot: true,
});

/** @type {Part[]} */
export const PARTS = [
  { name: "engine", modules: /^broker-engine\/(?!node)/ },
  { name: "node", modules: /^broker-engine\/node/, tools: ["disks"], needsRoot: true },
  {
    name: "fuzzing",
    classes: ["AmqpBadInputTest", "ApiFuzzTest", "GrpcLimitsTest", "HeaderFuzzTest", "MqttBadInputTest", "WireFuzzOverSocketsTest"],
  },
  { name: "gateway", modules: /^(gateway|metadata|\.ci)/, tools: ["disks", "pgbouncer", "postgresql-15"], needsRoot: true },
  { name: "desktop", modules: /^app-desktop(?!\/system-tests)/, tools: ["keyring"] },
  {
    name: "system",
    modules: /^app-desktop\/system-tests/,
    tools: ["c-client", "go-client", "chromium", "disks", "nats", "nats-top", "nats-exporter"],
    needsRoot: true,
    // The Connect screen marks these snippets as untested. Not every Go proxy serves the Memphis.dev SDK.
    expectedSkips: [/^InstallLinesTest\..*: (\.NET is not available|Go is not available: .* module github\.com\/memphisdev\/memphis\.go: )/],
  },
  {
    name: "operations",
    classes: ["BackupRestoreTest", "DeploymentTest", "DoctorTest", "DrillTest", "PrometheusTest", "RemoteClusterTest"],
    tools: ["chromium", "faketime", "iproute", "prometheus"],
    needsRoot: true,
  },
  { name: "monitoring", classes: ["GrafanaQueriesTest", "OtlpIdentitiesTest", "ProblemAlertsTest"], tools: ["prometheus"] },
  { name: "hosts", classes: ["HostOperationsTest", "LocalLoginTest"], tools: ["iproute"], needsRoot: true },
  { name: "kubernetes", classes: ["HelmChartTest", "KubernetesTest"], tools: ["iproute", "kubernetes"], needsRoot: true },
  { name: "scaling", classes: ["ScalingUnderLoadTest", "FiveNodeTest", "CrashRoundsTest", "ConsumerRoundsTest", "KeyOrderWorkersTest", "LifecycleTest"], tools: ["cc"] },
  { name: "upgrades", classes: ["UpgradeTest", "ReleasedClientsTest", "StoredDataTest", "StoredBackupTest"], tools: ["cc", "release-1bffbb1f", "release-e08d671d", "release-584dd6ee", "release-68a33c26"] },
  { name: "accounting", classes: ["AccountingTest"] },
  { name: "replay", classes: ["ResendClientsTest", "ReplayFaultsTest"], tools: ["memphis-py", "go-client"] },
  { name: "simulation", classes: ["SimulationTest", "KeyOrderSimulationTest", "RatisFaultsTest"] },
  {
    name: "power-cuts",
    classes: ["ClusterPowerCutTest", "PowerCutTest", "ProtocolFaultsTest", "SlowFsyncTest"],
    tools: ["cc", "disks", "nats-server"],
    needsRoot: true,
  },
  faultRuns(0n),
  faultRuns(1n),
  { name: "java-client", commands: { jnats: `${SUITES} jnats || ${SUITES} jnats --again` }, tools: ["nats-server"] },
  {
    name: "go-client",
    commands: { go: `${SUITES} go || ${SUITES} go --again`, wire: `${SUITES} wire` },
    tools: ["nats-server", "go-client"],
  },
  { name: "mqtt", classes: ["MosquittoComparisonTest", "MosquittoRestartComparisonTest", "MosquittoBridgeTest", "MqttClientsTest"], tools: ["mosquitto", "paho"] },
  { name: "amqp", classes: ["AmqpDifferentialTest", "AmqpRestartComparisonTest", "AmqpFrameworksTest", "AmqpExpiryFaultsTest"], tools: ["rabbitmq", "celery", "spring-amqp"] },
  { name: "examples", classes: ["ExampleProjectsTest", "TestFixtureExamplesTest"], tools: ["example-toolchains"] },
  {
    name: "packages",
    commands: {
      systems: "installers/check-systems",
      build: "installers/build",
      image: 'jpackage/check "$PWD/target/image/stationmaster/bin/stationmaster" --flow',
      tar: "installers/try tar",
    },
    tools: ["packaging"],
  },
  debianTrial("bookworm"),
  debianTrial("trixie"),
  { name: "wine", commands: { build: "./stationmaster --version", trial: "installers/windows/try-wine" }, tools: ["wine-host"], needsRoot: true },
  {
    name: "benchmarks",
    commands: { compare: "./bench broker compare --long --rounds 1 --warm-up 0 --no-speed-floors", idle: "./bench broker idle" },
    tools: ["nats-server"],
  },
];

/** The parts that name a class, or else that of its module. @param {import("./checkout.mjs").TestClass} test */
export function partsOf(test) {
  const naming = PARTS.filter(({ classes }) => classes?.some((name) => hasName(test, name)));
  return naming.length ? naming : PARTS.filter(({ modules }) => modules?.test(test.module));
}

/** Source that has long variants or repetitions, or that can skip a test, for example without a tool that only a part installs. */
const DIFFERS_IN_LONG_RUN = /TestRun\W+(isLong|repetitions)|LongRunOnly|stationmaster\.long|\.Assumptions\b|\.api\.condition\.|TestAbortedException|OrSkip\(/;

/** The classes that a part runs. @param {Part} part @param {import("./checkout.mjs").TestClass[]} all */
export function classesOf(part, all) {
  const members = all.filter((test) => partsOf(test).includes(part));
  if (!part.modules) return members;
  const differing = classesThatDiffer(readModules().flatMap(readTestSources));
  return members.filter(({ name }) => differing.has(name));
}

/** Those that differ in the long run themselves, or through any class that they name. @param {import("./checkout.mjs").TestClass[]} sources */
export function classesThatDiffer(sources) {
  /** @type {Set<string>} */
  const differing = new Set();
  for (let pattern = DIFFERS_IN_LONG_RUN; ; ) {
    const found = sources.filter(({ name, source }) => !differing.has(name) && pattern.test(source));
    if (!found.length) return differing;
    for (const { name } of found) differing.add(name);
    pattern = new RegExp(`\\b(${found.map(({ name }) => name.split(".").pop()).join("|")})\\b`);
  }
}
