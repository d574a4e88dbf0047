// The parts of ./verify --long; docs/development/testing.md describes them.
import { classesNaming, hasName, readModules, readTestSources } from "./checkout.mjs";
import { FORMAT_CHECK } from "./static-checks.mjs";

/**
 * @typedef {object} Part
 * @property {string} name
 * @property {string[]} inputs the paths whose change makes it due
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

// Each list includes the one before it.
const BUILD = ["pom.xml", "verify", ".mvn", ".ci/install-tools", ".ci/runner", ".ci/test-run.mjs", ".ci/tests"];
const ENGINE = [...BUILD, "metadata", "broker-engine"];
const GATEWAY = [...ENGINE, "gateway"];
const PRODUCT = [...GATEWAY, "app-desktop", "stationmaster", "jpackage"];
const PACKAGES = [...PRODUCT, "installers", "LICENSE", "NOTICE"];

/** @param {bigint} index @returns {Part} */
const faultRuns = (index) => ({
  name: `faults-${index + 1n}`,
  inputs: PRODUCT,
  classes: ["FaultRunsTest"],
  tools: ["cc"],
  needsRoot: true,
  properties: (seed) => ({ "stationmaster.fault.runs": FAULT_RUNS_PER_PART, "stationmaster.fault.seed": seed + index * FAULT_RUNS_PER_PART }),
});

/** @param {string} suite @returns {Part} */
const debianTrial = (suite) => ({
  name: `debian-${suite}`,
  inputs: PACKAGES,
  commands: { build: "installers/build jars runtime image rehearsal deb tar", trial: `installers/linux/try-debian ${suite}` },
  tools: ["packaging"],
  needsRoot: true,
});

/** @type {Part[]} */
export const PARTS = [
  { name: "static", inputs: [...PACKAGES, "bench", ".ci/lint", ".ci/linters", "docs/examples"], commands: { lint: ".ci/lint", format: FORMAT_CHECK } },
  { name: "engine", inputs: [...ENGINE, "app-desktop/system-tests/src/test/npm"], modules: /^broker-engine\/(?!node)/ },
  { name: "node", inputs: ENGINE, modules: /^broker-engine\/node/, tools: ["disks"], needsRoot: true },
  {
    name: "fuzzing",
    inputs: GATEWAY,
    classes: ["AmqpBadInputTest", "ApiFuzzTest", "GrpcLimitsTest", "HeaderFuzzTest", "MqttBadInputTest", "WireFuzzOverSocketsTest"],
  },
  { name: "gateway", inputs: GATEWAY, modules: /^(gateway|metadata|\.ci)/, tools: ["disks", "pgbouncer", "postgresql-15"], needsRoot: true },
  { name: "desktop", inputs: [...PACKAGES, "docs"], modules: /^app-desktop(?!\/system-tests)/, tools: ["keyring"] },
  {
    name: "system",
    inputs: [...PACKAGES, "docs"],
    modules: /^app-desktop\/system-tests/,
    tools: ["c-client", "go-client", "chromium", "disks", "nats", "nats-top", "nats-exporter"],
    needsRoot: true,
    // The Connect screen marks these snippets as untested. Not every Go proxy serves the Memphis.dev SDK.
    expectedSkips: [/^InstallLinesTest\..*: (\.NET is not available|Go is not available: .* module github\.com\/memphisdev\/memphis\.go: )/],
  },
  {
    name: "operations",
    inputs: [...PACKAGES, "docs/deployment.md"],
    classes: ["BackupRestoreTest", "DeploymentTest", "DoctorTest", "DrillTest", "PrometheusTest", "RemoteClusterTest"],
    tools: ["chromium", "faketime", "iproute", "prometheus"],
    needsRoot: true,
  },
  { name: "monitoring", inputs: [...PRODUCT, "docs/monitoring.md"], classes: ["GrafanaQueriesTest", "OtlpIdentitiesTest", "ProblemAlertsTest"], tools: ["prometheus"] },
  { name: "hosts", inputs: [...PRODUCT, "docs/deployment.md", "docs/recovery.md"], classes: ["HostOperationsTest", "LocalLoginTest"], tools: ["iproute"], needsRoot: true },
  { name: "kubernetes", inputs: [...PACKAGES, "docs/kubernetes.md"], classes: ["HelmChartTest", "KubernetesTest"], tools: ["iproute", "kubernetes"], needsRoot: true },
  { name: "scaling", inputs: PRODUCT, classes: ["ScalingUnderLoadTest", "FiveNodeTest", "CrashRoundsTest", "ConsumerRoundsTest", "KeyOrderWorkersTest", "LifecycleTest"], tools: ["cc"] },
  { name: "upgrades", inputs: PRODUCT, classes: ["UpgradeTest", "DeadLetterUpgradeTest",  "ReleasedClientsTest", "StoredDataTest", "StoredBackupTest"], tools: ["cc", "release-1bffbb1f", "release-e08d671d", "release-584dd6ee", "release-68a33c26"] },
  { name: "accounting", inputs: PRODUCT, classes: ["AccountingTest"] },
  { name: "replay", inputs: PRODUCT, classes: ["ResendClientsTest", "ReplayFaultsTest", "ManyDeadLettersTest"], tools: ["memphis-py", "go-client"] },
  { name: "simulation", inputs: ENGINE, classes: ["SimulationTest", "KeyOrderSimulationTest", "ResendSimulationTest", "RatisFaultsTest"] },
  {
    name: "power-cuts",
    inputs: PRODUCT,
    classes: ["ClusterPowerCutTest", "PowerCutTest", "ProtocolFaultsTest", "SlowFsyncTest"],
    tools: ["cc", "disks", "nats-server"],
    needsRoot: true,
  },
  faultRuns(0n),
  faultRuns(1n),
  { name: "java-client", inputs: PRODUCT, commands: { jnats: `${SUITES} jnats || ${SUITES} jnats --again` }, tools: ["nats-server"] },
  {
    name: "go-client",
    inputs: PRODUCT,
    commands: { go: `${SUITES} go || ${SUITES} go --again`, wire: `${SUITES} wire` },
    tools: ["nats-server", "go-client"],
  },
  { name: "mqtt", inputs: PRODUCT, classes: ["MosquittoComparisonTest", "MosquittoRestartComparisonTest", "MosquittoBridgeTest", "MqttClientsTest"], tools: ["mosquitto", "paho"] },
  { name: "amqp", inputs: PRODUCT, classes: ["AmqpDifferentialTest", "AmqpRestartComparisonTest", "AmqpFrameworksTest", "AmqpExpiryFaultsTest"], tools: ["rabbitmq", "celery", "spring-amqp"] },
  { name: "examples", inputs: [...PRODUCT, "docs/examples"], classes: ["ExampleProjectsTest", "TestFixtureExamplesTest"], tools: ["example-toolchains"] },
  {
    name: "packages",
    inputs: PACKAGES,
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
  { name: "container", inputs: [...PACKAGES, ".dockerignore"], commands: { trial: "installers/container/try-buildah" }, tools: ["container-host"], needsRoot: true },
  { name: "wine", inputs: [...PACKAGES, "stationmaster.cmd", "verify.cmd"], commands: { build: "./stationmaster --version", trial: "installers/windows/try-wine" }, tools: ["wine-host"], needsRoot: true },
  {
    name: "benchmarks",
    inputs: [...PRODUCT, "bench"],
    commands: { compare: "./bench broker compare --long --rounds 1 --warm-up 0 --no-speed-floors", idle: "./bench broker idle" },
    tools: ["nats-server"],
  },
];

/**
 * Paths that only the named parts use. The first two only record results and test the runner.
 * @type {[string, string[]][]}
 */
export const PARTS_BY_PATH = [
  [".ci/runner/results.mjs", ["static"]],
  [".ci/runner/runner.test.mjs", ["static"]],
  ["app-desktop/system-tests/src/test/suites/jnats/", ["static", "java-client"]],
  ["app-desktop/system-tests/src/test/suites/go/", ["static", "go-client"]],
  ["app-desktop/system-tests/src/test/npm/accounting/", ["static", "accounting", "replay"]],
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
  const differing = sources.filter(({ source }) => DIFFERS_IN_LONG_RUN.test(source)).map(({ name }) => name);
  return new Set([...differing, ...classesNaming(sources, differing)]);
}
