package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import dev.stationmaster.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@StartsProcesses
class SupervisorTest {
    private static final int KILLED = OS.WINDOWS.isCurrentOs() ? 1 : 137;

    /// Enough for three nodes. `--ports auto` keeps them, since they are free.
    private static final PortChoice.Kept PORTS =
            new PortChoice.Kept(ClusterPorts.names(3, ProtocolSettings.NEW_CLUSTER.wanted()).stream()
                    .collect(Collectors.toMap(Object::toString, _ -> TestPorts.next())));

    /// The data of a one-node cluster that has run and was stopped. Each test gets a copy.
    private static DataDirectory template;

    @TempDir
    Path directory;

    private final List<Supervisor> supervisors = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @BeforeAll
    static void runFirstStart(@TempDir Path folder) throws IOException {
        template = new DataDirectory(folder.resolve("data"));
        template.create();
        JsonFile.write(template.portsFile(), PORTS);
        Supervisor first = ClusterFixture.supervisor(template.root(), 1);
        TestDirectories.runLocked(ClusterFixture.POSTGRES, () -> first.start(_ -> {}));
        first.stop();
    }

    @BeforeEach
    void copyTemplate() throws IOException {
        TestDirectories.copy(template.root(), data().root());
        JsonFile.write(data().portsFile(), PORTS);
    }

    @AfterEach
    void stop() {
        supervisors.forEach(Supervisor::stop);
    }

    @Test
    void aNodeThatStopsSlowlyIsNotKilled() throws IOException {
        Path marker = Files.createFile(data().root().resolve("node-1/slow-stop"));
        start(1);

        supervisors.forEach(Supervisor::stop);

        assertThat(marker).doesNotExist();
    }

    @Test
    void startsThreeNodesTellsTheirAddressesAndStopsAllProcesses() throws IOException {
        forgetNodeCount();
        StartedCluster started = start(3);
        assertThat(started.nodes()).extracting(StartedCluster.Node::id).containsExactly(1, 2, 3);
        assertThat(started.toJson()).startsWith("{\"event\":\"ready\",\"nodes\":[{\"id\":1,\"pid\":");
        SupervisorClient running = running();
        SupervisorStatus status = running.status();
        assertThat(status.nodes()).extracting(SupervisorStatus.Node::state).containsOnly("healthy");
        assertThat(status.postgres().state()).isEqualTo("healthy");
        assertThat(status.state()).isEqualTo("running");
        assertThat(List.of(status.rest(), status.api(), status.exporter()))
                .isEqualTo(List.of(started.rest(), started.api(), started.exporter()));
        if (!OS.WINDOWS.isCurrentOs()) {
            assertThat(Files.getPosixFilePermissions(directory.resolve("data/run/credentials.json")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(Files.getPosixFilePermissions(directory.resolve("data/secrets.json")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }

        List<ProcessHandle> all = processes(started, status);
        supervisors.getFirst().stop();
        assertThat(all).noneMatch(ProcessHandle::isAlive);
        assertThat(LocalSupervisor.find(data())).isEmpty();
    }

    @Test
    void anUpgradedClusterOpensNoNewPortUntilItIsAskedTo() throws IOException {
        Path config = data().run().resolve("node-1.json");
        assertThat(NodeConfigFile.read(config).protocols().mqtt())
                .as("the MQTT port of a new cluster")
                .isEqualTo(PORTS.ports().get("mqtt-1"));
        Files.delete(data().protocolsFile());

        assertThat(start(1).nodes().getFirst().protocols()).isEqualTo(ProtocolAddresses.NONE);
        assertThat(NodeConfigFile.read(config).protocols()).isEqualTo(NodeConfig.Protocols.NONE);
        supervisors.getLast().stop();

        JsonFile.write(data().portsFile(), PORTS);
        ProtocolSettings.update(ClusterFixture.options(data(), PortBases.NONE, ClusterFixture.choice("amqp", "")));
        int amqp = PORTS.ports().get("amqp-1");
        assertThat(start(1).nodes().getFirst().protocols().all()).containsExactly("127.0.0.1:" + amqp);
        assertThat(running().status().nodes().getFirst().protocols().amqp()).isEqualTo("127.0.0.1:" + amqp);
        assertThat(NodeConfigFile.read(config).protocols()).isEqualTo(new NodeConfig.Protocols(-1, amqp, -1, ""));
    }

    @Test
    void aKilledChildComesBackAndOneKilledOnRequestStaysDown() {
        start(1);
        SupervisorClient running = running();
        long first = pid(running);
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            SupervisorStatus.Node node = running.status().nodes().getFirst();
            return node.state().equals("healthy") && node.restarts() == 1;
        });
        assertThat(pid(running)).isNotEqualTo(first);
        assertThat(running.status().nodes().getFirst().lastExit().code()).isEqualTo(KILLED);

        running.node("node-kill", 1);
        assertThat(running.status().nodes().getFirst().state()).isEqualTo("killed");
        assertThat(running.status().nodes().getFirst().lastExit().code()).isEqualTo(KILLED);
        assertThat(running.status().nodes().getFirst().pid()).isNull();
        running.node("node-start", 1);
        assertThat(running.status().nodes().getFirst().state()).isEqualTo("healthy");
        running.node("node-stop", 1);
        assertThat(running.status().nodes().getFirst().state()).isEqualTo("stopped");
        assertThatThrownBy(() -> running.node("node-kill", 2))
                .hasMessageContaining("node 2 not found")
                .hasMessageContaining("1..1");
    }

    @Test
    void aGatewayThatEndsWhileTheClusterStillStartsComesBack() throws IOException {
        // Until somebody is let in, the start goes on.
        Path closed = Files.createFile(directory.resolve("data/node-1/closed"));
        CompletableFuture<StartedCluster> started = startAndAwaitGateway();
        long first = gateway().pid();
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !Long.valueOf(first).equals(gateway().pid()));
        Files.delete(closed);
        started.join();
        await().atMost(Duration.ofSeconds(60)).until(() -> gateway().state(), "healthy"::equals);
    }

    @Test
    void aStopDuringStartupIsNotReportedAsANodeFailure() throws IOException {
        Files.createFile(data().node(1).resolve("hang"));
        CompletableFuture<StartedCluster> started = startAndAwaitGateway();

        supervisors.forEach(Supervisor::stop);

        assertThatThrownBy(started::join).hasMessageEndingWith("stopped during startup");
    }

    @Test
    void aFirstStartThatCreatedNoDatabaseCanBeRepeated() throws IOException {
        directory = directory.resolve("new");
        data().create();
        JsonFile.write(data().portsFile(), PORTS);
        Path obstacle = Files.createDirectories(data().postgres().resolve("obstacle"));
        assertThatThrownBy(() -> start(1))
                .hasMessageContaining(data().postgres().toString());
        Files.delete(obstacle);
        // The real gateway creates it without waiting for the database.
        Files.createDirectories(data().root().resolve("gateway"));

        start(1);

        Files.delete(data().credentialsFile());
        assertThat(data().hasRun()).isTrue();
    }

    @Test
    void aFirstStartCountsOnceItsDatabaseIsUpEvenIfANodeHangs() throws IOException {
        Files.delete(data().credentialsFile());
        assertThat(data().hasRun()).isFalse();
        Files.createFile(data().node(1).resolve("hang"));

        CompletableFuture<StartedCluster> started = startAndAwaitGateway();
        Files.createDirectories(data().root().resolve("gateway"));

        await().atMost(Duration.ofSeconds(60)).until(data()::hasRun);
        assertThat(started).isNotDone();
    }

    @Test
    void aProcessThatCannotBeStartedAgainAtOnceIsStartedLater() throws IOException {
        start(1);
        // As on a full disk, its configuration cannot be written.
        Path inTheWay = Files.createDirectories(directory.resolve("data/run/node-1.json.new/file"));
        SupervisorClient running = running();
        ProcessHandle.of(pid(running)).orElseThrow().destroyForcibly();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> running.status().nodes().getFirst().restarts() > 0);
        Files.delete(inTheWay);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> running.status().nodes().getFirst().state(), "healthy"::equals);
    }

    @Test
    void aKilledPostmasterComesBack() {
        start(1);
        SupervisorClient running = running();
        long first = running.status().postgres().pid();
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            SupervisorStatus.Service database = running.status().postgres();
            return database.state().equals("healthy") && database.pid() != first;
        });
    }

    @Test
    void aDirectoryInUseIsRefused() {
        start(1);
        assertThatThrownBy(() -> start(1)).isInstanceOfSatisfying(ClusterException.class, cause -> {
            assertThat(cause.exitCode()).isEqualTo(ClusterException.DATA_IN_USE);
            assertThat(cause.text()).contains(data().toString()).contains("pid");
        });
        assertThat(running().status().nodes().getFirst().state()).isEqualTo("healthy");
    }

    @Test
    void theCopyOfARunningDirectoryLeavesTheOriginalAlone() throws IOException {
        StartedCluster started = start(1);
        List<ProcessHandle> original = processes(started, running().status());
        DataDirectory copy = new DataDirectory(directory.resolve("copy"));
        copy.create();
        Files.createDirectory(copy.postgres());
        for (String file : List.of("run/lock", "run/pids.json", "run/supervisor.json", "postgres/postmaster.pid")) {
            // Reading the lock file would release this process's lock.
            String content =
                    file.endsWith("lock") ? "" : Files.readString(data().root().resolve(file));
            Files.writeString(copy.root().resolve(file), content);
        }

        assertThat(LocalSupervisor.find(copy)).isEmpty();
        assertThat(LocalSupervisor.stop(copy)).isFalse();

        assertThat(original).allMatch(ProcessHandle::isAlive);
    }

    @Test
    void aMissingDatabaseIsNotReplacedByAnEmptyOne() throws IOException {
        assertThatThrownBy(() -> OfflineDatabase.init(data())).hasMessageContaining("already exists");
        Files.move(data().postgres(), directory.resolve("lost"));

        assertThatThrownBy(() -> start(1))
                .hasMessageContainingAll("missing from " + data().postgres(), "stationmaster database init");

        assertThat(data().postgres()).doesNotExist();
    }

    @Test
    @LongRunOnly
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files that are open cannot be moved")
    void aRestartOfPostgresWaitsForItsMissingFiles() throws IOException {
        start(1);
        ProcessHandle first =
                ProcessHandle.of(running().status().postgres().pid()).orElseThrow();
        Files.move(data().postgres(), directory.resolve("lost"));
        first.destroyForcibly();
        await().during(Duration.ofSeconds(5))
                .atMost(Duration.ofSeconds(60))
                .until(() -> running().status().postgres().state(), "restarting"::equals);
        assertThat(data().postgres()).doesNotExist();

        Files.move(directory.resolve("lost"), data().postgres());

        await().atMost(Duration.ofSeconds(90))
                .until(() -> running().status().postgres().state(), "healthy"::equals);
    }

    /// As a full disk or a power cut leaves them.
    @ParameterizedTest
    @ValueSource(strings = {"", "{\"pid\": 12", "{}"})
    void damagedFilesOfTheLastRunAreMadeAnew(String content) throws IOException {
        for (String name : List.of("pids", "supervisor", "ports", "credentials", "gateway", "node-1")) {
            Files.writeString(directory.resolve("data/run/" + name + ".json"), content);
        }
        assertThat(LocalSupervisor.find(data())).isEmpty();
        start(1);
        Files.writeString(directory.resolve("data/run/supervisor.json"), content);
        assertThat(running().status().state()).isEqualTo("running");
    }

    @Test
    void aNodeThatSaysWhyItCannotStartEndsTheStartWithItsWords() throws IOException {
        Files.createFile(directory.resolve("data/node-1/fail"));
        assertThatThrownBy(() -> start(1))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("node-1")
                .hasMessageContaining("told to fail");
        assertThat(LocalSupervisor.find(data())).isEmpty();
    }

    @Test
    void anotherNodeCountNamesScaleAndAnotherPasswordIsRefused() {
        assertThatThrownBy(() -> start(3)).hasMessageContaining("has 1 node, not 3");
        ClusterOptions other = new ClusterOptions(
                data(),
                Optional.empty(),
                ClusterOptions.LOOPBACK,
                true,
                PortBases.NONE,
                Optional.of("other"),
                Optional.empty(),
                Optional.empty());
        assertThatThrownBy(() -> new Supervisor(other, ClusterFixture.PROGRAMS).start(notices::add))
                .hasMessageContaining("--password");
    }

    @Test
    void aPasswordThatRootChangedIsKeptAndMayBeGiven() {
        start(1);
        Credentials credentials = Credentials.read(data()).orElseThrow();
        MetadataConfig database =
                new MetadataConfig(credentials.jdbcUrl(), credentials.jdbcUser(), credentials.jdbcPassword());
        try (MetadataStores stores = MetadataStores.connect(database)) {
            assertThat(PasswordHash.matches(
                            "memphis",
                            stores.users().byName("root").orElseThrow().passwordHash()))
                    .isTrue();
            stores.users().setPasswordHash("root", PasswordHash.of("changed"));
        }
        supervisors.getFirst().stop();
        start(1);
        assertThat(Credentials.read(data()).orElseThrow().rootPassword()).isEmpty();
        supervisors.getLast().stop();
        ClusterOptions given = new ClusterOptions(
                data(),
                Optional.empty(),
                ClusterOptions.LOOPBACK,
                true,
                PortBases.NONE,
                Optional.of("changed"),
                Optional.empty(),
                Optional.empty());
        Supervisor supervisor = new Supervisor(given, ClusterFixture.PROGRAMS);
        supervisors.add(supervisor);
        supervisor.start(notices::add);
        assertThat(Credentials.read(data()).orElseThrow().rootPassword()).isEqualTo("changed");
    }

    @Test
    void whoOwnsTheFolderSetsRootsPasswordWhetherItRunsOrNot() {
        start(1);
        assertThatThrownBy(() -> RootPassword.reset(data(), "short"))
                .hasMessageContaining("must be 8 to 256 bytes long, but is 5");
        assertThat(RootPassword.reset(data(), "while it runs")).isTrue();
        supervisors.getLast().stop();
        start(1);
        // It stands there only when the database has the same.
        assertThat(Credentials.read(data()).orElseThrow().rootPassword()).isEqualTo("while it runs");
        supervisors.getLast().stop();
        assertThat(RootPassword.reset(data(), "x".repeat(256))).isFalse();
        start(1);
        assertThat(Credentials.read(data()).orElseThrow().rootPassword()).isEqualTo("x".repeat(256));
    }

    @Test
    void anotherClusterDoesNotChooseThePortsOfAStoppedNode() throws IOException {
        Files.delete(data().portsFile());
        start(1);
        var own = PortChoice.saved(data()).values();
        running().node("node-stop", 1);

        // Without saved ports, the same path stands for a new cluster that prefers the same range.
        Files.delete(data().portsFile());
        assertThat(PortSurvey.of(ClusterFixture.options(data().root(), Optional.of(1))))
                .extracting(PortSurvey.Finding::port)
                .isNotEmpty()
                .doesNotContainAnyElementsOf(own);
    }

    @Test
    void chosenPortsAreKeptWhileFreeAndReplacedWhenTaken() throws IOException {
        Files.delete(data().portsFile());
        StartedCluster first = start(1);
        supervisors.getFirst().stop();
        int rest = port(first.rest());
        assertThat(rest).isBetween(10_000, 29_999);
        try (ServerSocket taken = new ServerSocket(rest, 1, InetAddress.getByName("127.0.0.1"))) {
            StartedCluster second = start(1);
            assertThat(second.rest()).isNotEqualTo(first.rest());
            assertThat(second.api()).isEqualTo(first.api());
            assertThat(second.nodes().getFirst().client())
                    .isEqualTo(first.nodes().getFirst().client());
            assertThat(taken.getLocalPort()).isEqualTo(rest);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "down"})
    @LongRunOnly
    void whatAKilledSupervisorLeftEndsOrIsEnded(String next) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FakeSupervisorMain.class.getName(),
                        data().toString(),
                        "1")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String line = process.inputReader().readLine();
        StartedCluster started = StartedCluster.fromJson(line);
        SupervisorStatus status = running().status();
        process.destroyForcibly().waitFor();

        ProcessHandle postmaster = ProcessHandle.of(status.postgres().pid()).orElseThrow();
        await("node and gateway end with the supervisor")
                .atMost(Duration.ofSeconds(60))
                .until(() -> alive(started.nodes().getFirst().pid()) + alive(started.gatewayPid()) == 0);
        assertThat(postmaster.isAlive()).isTrue();
        assertThat(LocalSupervisor.find(data())).isEmpty();

        if (next.equals("down")) {
            assertThat(LocalSupervisor.stop(data())).isTrue();
            assertThat(LocalSupervisor.stop(data())).isFalse();
        } else {
            start(1);
            assertThat(notices).singleElement().asString().contains("postgres");
        }
        assertThat(postmaster.isAlive()).isFalse();
    }

    @Test
    void aQuorumStartsWithoutANodeWhoseDiskIsLostAndThatNodeCanBeReplaced() throws IOException {
        NodeDisks disks = formThreeNodes();
        Files.move(data().node(3), directory.resolve("lost"));

        assertThat(start(3).problems()).containsExactly("node-3 failed to start: its disk is lost");
        SupervisorClient running = running();
        await().atMost(Duration.ofSeconds(60)).until(() -> node(3).state(), "crashed"::equals);
        assertThat(node(3).restarts()).isZero();
        assertThat(node(3).reason()).contains("its disk is lost");
        assertThat(node(3).lastExit().failureCode()).isEqualTo("SM-DISK-IDENTITY");
        assertThatThrownBy(() -> running.node("node-replace", 2)).hasMessageContaining("no quorum: meta, r3-1");

        running.node("node-replace", 3);
        assertThat(node(3).state()).isEqualTo("healthy");
        List<String> ids = ClusterIdentity.load(data()).orElseThrow().diskIds();
        assertThat(ids)
                .startsWith(disks.ids().get(0), disks.ids().get(1))
                .doesNotContain(disks.ids().get(2));
        assertThat(data().run().resolve("node-3.json")).content().contains(ids.get(2));
        assertThatThrownBy(() -> running.node("node-replace", 2), "node 3 has not joined yet")
                .hasMessageContaining("no quorum");
    }

    @Test
    void aNodeWithADamagedRaftLogRejoinsByItself() throws IOException {
        formThreeNodes();
        Files.createFile(
                Files.createDirectories(data().node(2).resolve("streams/meta")).resolve("damaged"));

        assertThat(start(3).problems()).containsExactly("node-2 failed to start: its log is damaged");

        await().atMost(Duration.ofSeconds(60)).until(() -> node(2).state(), "healthy"::equals);
    }

    @Test
    void withoutAQuorumTheStartFailsAndRecoveryIsLogged() throws IOException {
        NodeDisks disks = formThreeNodes();
        Files.move(data().node(1), directory.resolve("lost-1"));
        Files.move(data().node(3), directory.resolve("lost-3"));
        new CheckpointFile(Files.createDirectories(data().node(2).resolve("streams/meta"))).write(1, 7, new byte[1]);

        assertThatThrownBy(() -> start(3))
                .hasMessageContainingAll("2 of 3 nodes", "stationmaster recover", "node-1", "node-3");
        assertThatThrownBy(() -> ClusterRecovery.plan(data(), OptionalInt.of(1)))
                .hasMessageContaining("node 1 has no");
        try (ClusterRecovery recovery = ClusterRecovery.plan(data(), OptionalInt.of(2))) {
            recovery.apply();
            assertThat(recovery.logFile())
                    .content()
                    .contains(
                            "Raft group meta: 1 of 3 replicas intact; continues from node 2 at log index 7",
                            "may be lost");
        }
        assertThat(ClusterIdentity.load(data()).orElseThrow().diskIds()).doesNotContainAnyElementsOf(disks.ids());
    }

    /// With the Raft state that real nodes create at their first start.
    private NodeDisks formThreeNodes() throws IOException {
        forgetNodeCount();
        ClusterOptions options = ClusterFixture.options(data().root(), Optional.of(3));
        ClusterIdentity identity = ClusterIdentity.loadOrForm(options);
        NodeDisks disks = new NodeDisks(data(), identity, Secrets.loadOrMake(options));
        for (int node : disks.nodes()) {
            disks.storage().replace(node);
            try (Stream<Path> files = Files.walk(data().node(node))) {
                for (Path marker : files.filter(file -> file.endsWith("joined")).toList()) {
                    Files.delete(marker);
                }
            }
        }
        return disks;
    }

    private SupervisorStatus.Node node(int number) {
        return running().status().nodes().get(number - 1);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files that are open cannot be replaced")
    @LongRunOnly
    void afterAnUpgradeNodesStayTheirReleaseUntilTheyAreRestartedOneByOne() throws IOException {
        forgetNodeCount();
        Path jar = InstallationTest.install(directory.resolve("release.jar"), "1.0.0");
        Supervisor supervisor = new Supervisor(
                ClusterFixture.options(data().root(), Optional.of(3)),
                ClusterFixture.PROGRAMS,
                new Installation(jar + File.pathSeparator + System.getProperty("java.class.path")));
        supervisors.add(supervisor);
        supervisor.start(notices::add);
        SupervisorClient running = running();
        assertThat(running.status().release().waiting()).isEmpty();

        InstallationTest.install(jar, "2.0.0");
        running.node("node-kill", 2);
        assertThatThrownBy(running::restart).hasMessageContaining("node start 2");
        running.node("node-start", 2);
        assertThat(data().node(2).resolve("version")).hasContent("1.0.0");
        assertThat(running.status().release()).isEqualTo(new SupervisorStatus.Releases("1.0.0", "2.0.0", "1.0.0"));

        Path fail = Files.createFile(data().node(2).resolve("fail"));
        assertThatThrownBy(running::restart).hasMessageContaining("told to fail");
        assertThat(running.status().nodes())
                .extracting(SupervisorStatus.Node::release)
                .containsExactly("2.0.0", "2.0.0", "1.0.0");
        assertThat(running.status().release().waiting()).isEqualTo("2.0.0");
        running.node("node-stop", 2);
        Files.delete(fail);
        running.node("node-start", 2);

        assertThat(running.restart().release()).isEqualTo(new SupervisorStatus.Releases("2.0.0", "", "1.0.0"));
        assertThat(List.of(1, 2, 3))
                .allSatisfy(
                        node -> assertThat(data().node(node).resolve("version")).hasContent("2.0.0"));
        assertThat(data().keptReleases().path()).isEmptyDirectory();
    }

    private CompletableFuture<StartedCluster> startAndAwaitGateway() {
        Supervisor supervisor = ClusterFixture.supervisor(data().root(), 1);
        supervisors.add(supervisor);
        CompletableFuture<StartedCluster> started =
                CompletableFuture.supplyAsync(() -> supervisor.start(notices::add), Thread::startVirtualThread);
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> gateway().state(), "healthy"::equals);
        return started;
    }

    private StartedCluster start(int nodes) {
        Supervisor supervisor = ClusterFixture.supervisor(data().root(), nodes);
        StartedCluster started = supervisor.start(notices::add);
        supervisors.add(supervisor);
        return started;
    }

    @Test
    void aStartWaitsForADatabaseThatIsSlowAndSaysWhyOneRefuses() {
        start(1);
        Credentials kept = Credentials.read(data()).orElseThrow();
        MetadataConfig slow = new MetadataConfig(
                kept.jdbcUrl() + "?options=-c%20post_auth_delay%3D3", kept.jdbcUser(), kept.jdbcPassword());
        MetadataConfig refusing = new MetadataConfig(kept.jdbcUrl(), kept.jdbcUser(), "wrong");
        try (SupervisorLoop loop = new SupervisorLoop()) {
            CompletableFuture<?> refused =
                    Database.external(refusing, loop, new Processes(data())).start("memphis", false);
            assertThat(Database.external(slow, loop, new Processes(data()))
                            .start("memphis", false)
                            .join())
                    .hasValueSatisfying(hash -> assertThat(hash).startsWith("$2a$"));
            assertThatThrownBy(refused::join).hasMessageContaining("password authentication failed");
        }
    }

    /// The next start forms a new cluster on the initialised database.
    private void forgetNodeCount() throws IOException {
        Files.delete(data().clusterFile());
    }

    private DataDirectory data() {
        return new DataDirectory(directory.resolve("data"));
    }

    private SupervisorClient running() {
        return LocalSupervisor.find(data()).orElseThrow();
    }

    private SupervisorStatus.Service gateway() {
        return running().status().gateway();
    }

    private static long pid(SupervisorClient running) {
        return running.status().nodes().getFirst().pid();
    }

    private static int alive(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent() ? 1 : 0;
    }

    private static int port(String url) {
        return Integer.parseInt(url.substring(url.lastIndexOf(':') + 1));
    }

    private static List<ProcessHandle> processes(StartedCluster started, SupervisorStatus status) {
        List<Long> pids = new ArrayList<>(
                started.nodes().stream().map(StartedCluster.Node::pid).toList());
        pids.add(started.gatewayPid());
        pids.add(status.postgres().pid());
        return pids.stream().map(pid -> ProcessHandle.of(pid).orElseThrow()).toList();
    }
}
