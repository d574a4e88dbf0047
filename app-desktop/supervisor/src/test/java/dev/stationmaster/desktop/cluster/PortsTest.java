package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortsTest {
    /// Binds nothing, so that other programs cannot change a choice.
    private static final PortCheck ALL_FREE = new PortCheck("127.0.0.1", (_, _) -> {});

    @TempDir
    Path directory;

    @Test
    void standardPortsAreThoseOfTheContract() {
        ClusterPorts ports = ClusterPorts.fixed(3, Set.of(), PortBases.NONE);
        assertThat(ports.of(PortKey.CLIENT, 1)).isEqualTo(6666);
        assertThat(ports.of(PortKey.CLIENT, 3)).isEqualTo(6686);
        assertThat(ports.of(PortKey.WEBSOCKET, 2)).isEqualTo(7780);
        assertThat(ports.of(PortKey.LINK, 1)).isEqualTo(7222);
        assertThat(ports.of(PortKey.REST)).isEqualTo(4444);
        assertThat(ports.of(PortKey.POSTGRES)).isEqualTo(5432);
    }

    @Test
    void basesMoveAllNodes() {
        ClusterPorts ports = ClusterPorts.fixed(3, Set.of(), PortBases.parse("client=4222, rest=8080"));
        assertThat(ports.of(PortKey.CLIENT, 3)).isEqualTo(4242);
        assertThat(ports.of(PortKey.REST)).isEqualTo(8080);
        assertThat(PortBases.parse(PortBases.parse("rest=1,client=2").toString())
                        .of(PortKey.REST))
                .contains(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "client", "client=", "client=x", "client=0", "client=65536", "nothing=1", "rest=1,rest=2"})
    void wrongBasesNameWhatIsAllowed(String text) {
        assertThatThrownBy(() -> PortBases.parse(text))
                .isInstanceOfSatisfying(
                        ClusterException.class,
                        cause -> assertThat(cause.exitCode()).isEqualTo(ClusterException.WRONG_USAGE))
                .hasMessageContaining("--port-base");
    }

    @Test
    void basesThatMeetOrLeaveTheRangeAreRefused() {
        assertThatThrownBy(() -> ClusterPorts.fixed(3, Set.of(), PortBases.parse("client=6000,rest=6010")))
                .hasMessageContaining("6010")
                .hasMessageContaining("client port of node 2");
        assertThatThrownBy(() -> ClusterPorts.fixed(3, Set.of(), PortBases.parse("client=65530")))
                .hasMessageContaining("65540");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "0.0.0.0"})
    void aTakenPortIsFoundOnEitherLoopback(String address) throws IOException {
        ServerSocket socket;
        try {
            socket = new ServerSocket(0, 1, InetAddress.ofLiteral(address));
        } catch (IOException absent) {
            assumeTrue(false, "this machine has no " + address);
            return;
        }
        try (socket) {
            PortCheck check = new PortCheck("127.0.0.1");
            assertThat(check.isFree(socket.getLocalPort())).isFalse();
            if (Files.exists(Path.of("/proc/net/tcp"))) {
                assertThat(PortHolder.of(socket.getLocalPort()))
                        .hasValueSatisfying(holder -> assertThat(holder)
                                .endsWith("(pid " + ProcessHandle.current().pid() + ")"));
            }
            ClusterPorts ports = ClusterPorts.fixed(1, Set.of(), PortBases.parse("client=" + socket.getLocalPort()));
            assertThatThrownBy(() -> check.require(ports, 1)).isInstanceOfSatisfying(ClusterException.class, cause -> {
                assertThat(cause.exitCode()).isEqualTo(ClusterException.PORT_TAKEN);
                assertThat(cause.text()).contains("client port of node 1");
            });
        }
    }

    @Test
    void aListenerIsFoundWhereBindingBesideItSucceeds() throws IOException {
        PortCheck check = new PortCheck("127.0.0.1", PortCheck.probing((_, _) -> {}));
        int port = TestPorts.next();
        assertThat(check.state(port)).isEqualTo(PortState.FREE);
        try (var _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(check.state(port)).isEqualTo(PortState.TAKEN);
        }
    }

    /// `ConsoleWindowTest` checks the wording.
    @Test
    void aPortThatTheSystemKeepsIsNotCalledTaken() {
        PortCheck check = new PortCheck("127.0.0.1", (address, port) -> {
            throw new BindException("Permission denied: bind");
        });
        ClusterPorts ports = ClusterPorts.fixed(1, Set.of(), PortBases.parse("client=64999"));
        assertThat(check.state(64_999)).isEqualTo(PortState.RESERVED);
        assertThatThrownBy(() -> check.require(ports, 1))
                .hasMessageContaining("port 64999 (client port of node 1) is reserved by the operating system")
                .hasMessageNotContaining("taken");
    }

    @Test
    void aSurveyTellsThePortsOfTheNextStart() {
        DataDirectory data = new DataDirectory(directory);
        assertThat(PortChoice.of(ALL_FREE, data, PortBases.NONE).choose(3, Set.of(), PortBases.NONE, data))
                .isEqualTo(PortChoice.of(ALL_FREE, data, PortBases.NONE).choose(3, Set.of(), PortBases.NONE, data));
    }

    @Test
    void clustersThatPreferTheSameBlockGetDifferentOnes() {
        DataDirectory data = new DataDirectory(directory);
        try (PortBlock first = PortBlock.reserve(ALL_FREE, data, PortBases.NONE);
                PortBlock second = PortBlock.reserve(ALL_FREE, data, PortBases.NONE)) {
            assertThat(allPorts(first, data)).doesNotContainAnyElementsOf(allPorts(second, data));
        }
    }

    private static Collection<Integer> allPorts(PortBlock block, DataDirectory data) {
        return new PortChoice(ALL_FREE, block.firstUsable())
                .choose(5, Set.of(ClientProtocol.values()), PortBases.NONE, data)
                .byName()
                .values();
    }

    @Test
    void aReservationPrefersTheSavedBlockAndTakesNoPortOfItsOwnCluster() {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        JsonFile.write(
                data.portsFile(), new PortChoice.Kept(Map.of("client-1", 10_149, "rest", 10_150, "api", 10_151)));

        assertThat(PortBlock.candidates(data, PortBases.parse("mqtt=10290")))
                .startsWith(10_100)
                .doesNotContain(10_150, 10_300);
    }

    @Test
    void savedPortsAreGivenUpOnlyIfTheirBlockWasReservedByAnotherCluster() {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        PortCheck reserved = ClusterFixture.taken(10_100);

        JsonFile.write(data.portsFile(), new PortChoice.Kept(Map.of("client-1", 10_101)));
        assertThat(clientPort(new PortChoice(reserved, 10_101), data)).isEqualTo(10_101);
        assertThat(clientPort(new PortChoice(reserved, 10_201), data)).isEqualTo(10_201);

        JsonFile.write(data.portsFile(), new PortChoice.Kept(Map.of("client-1", 10_117)));
        assertThat(clientPort(new PortChoice(reserved, 10_201), data))
                .as("saved without a block")
                .isEqualTo(10_117);
    }

    private static int clientPort(PortChoice choice, DataDirectory data) {
        return choice.choose(1, Set.of(), PortBases.NONE, data).of(PortKey.CLIENT);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theEphemeralRangeIsReadWhole() throws IOException {
        try (ServerSocket ephemeral = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(PortBlock.ephemeralStart()).isBetween(1024, ephemeral.getLocalPort());
        }
    }

    @Test
    void anAddressOfAnotherMachineIsWrongUsage() {
        assertThatThrownBy(() -> new PortCheck("192.0.2.1")).hasMessageContaining("192.0.2.1");
    }

    @Test
    void chosenPortsAreDistinctLowAndRemembered() {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        PortChoice choice = new PortChoice(ALL_FREE, PortBlock.endExclusive() - 5);
        ClusterPorts first = choice.choose(5, Set.of(), PortBases.parse("rest=4999"), data);
        assertThat(new HashSet<>(first.byName().values()))
                .hasSize(first.byName().size())
                .allMatch(port -> port < 30_000);
        assertThat(first.of(PortKey.REST)).isEqualTo(4999);
        // One range, or two where it wraps around.
        assertThat(first.byName().values())
                .filteredOn(port -> port != 4999 && !first.byName().containsValue(port - 1))
                .hasSizeBetween(1, 2);
        JsonFile.write(data.portsFile(), new PortChoice.Kept(first.byName()));
        assertThat(choice.choose(5, Set.of(), PortBases.parse("rest=4999"), data))
                .isEqualTo(first);

        int taken = first.of(PortKey.CLIENT, 1);
        ClusterPorts second = PortChoice.of(ClusterFixture.taken(taken), data, PortBases.NONE)
                .choose(5, Set.of(), PortBases.parse("rest=4999"), data);
        assertThat(first.byName().entrySet())
                .filteredOn(port -> !port.getValue().equals(second.byName().get(port.getKey())))
                .extracting(Map.Entry::getValue)
                .containsExactly(taken);
    }

    @Test
    void aHolderIsNamedByWhatLsofPrintsAsOnMacOs() {
        long pid = ProcessHandle.current().pid();
        assertThat(PortHolder.firstOf(Stream.of("", String.valueOf(pid))).orElseThrow())
                .startsWith("java")
                .endsWith("(pid " + pid + ")");
        assertThat(PortHolder.firstOf(Stream.of())).isEmpty();
    }
}
