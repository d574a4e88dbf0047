package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.PeerRpc;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Three nodes, which assess themselves once a second.
class LocalFaultDetectorTest {
    private static final Duration LONG = LocalFaultDetector.GRACE_PERIOD.multipliedBy(2);
    private static final String DOWN = "down";

    private final Map<Integer, PeerRpc> peers = new HashMap<>();
    private final Map<Integer, LocalFaultDetector> detectors = new HashMap<>();
    private List<String> states = List.of();
    private long nanos;
    private int calls;
    private List<Integer> members = List.of(1, 2, 3);
    private boolean isJoining;

    @BeforeEach
    void connect() {
        for (int node = 1; node <= 3; node++) {
            detectors.put(node, new LocalFaultDetector(node, groups(node), () -> nanos));
            detectors.get(node).serve();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "stalled", "recovering", "installing-snapshot", "behind", "no-leader"})
    void aFaultIsLocalAfterTheGracePeriodAndUntilItEnds(String state) {
        assertThat(faultyAfter(LocalFaultDetector.GRACE_PERIOD, state, "in-sync", "in-sync"))
                .isEmpty();
        assertThat(calls).isZero();
        assertThat(faultyAfter(Duration.ofSeconds(1), state, "in-sync", "in-sync"))
                .containsExactly(1);
        assertThat(detectors.get(1).localFault().orElseThrow()).contains("r3-1", state);

        assertThat(faultyAfter(Duration.ofSeconds(1), "in-sync", "in-sync", "in-sync"))
                .isEmpty();
        assertThat(faultyAfter(Duration.ofSeconds(1), state, "in-sync", "in-sync"))
                .as("a new fault has a new grace period")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "stalled, stalled, stalled",
        "stopped, stopped, no-leader",
        "stopped, no-leader, down",
        "no-leader, down, down"
    })
    void noFaultIsLocalWithoutAHealthyNode(String first, String second, String third) {
        assertThat(faultyAfter(LONG, first, "in-sync", "in-sync")).containsExactly(1);

        assertThat(faultyAfter(LocalFaultDetector.CONFIRMATION_EXPIRY.plusSeconds(2), first, second, third))
                .isEmpty();
        assertThat(faultyAfter(LONG, first, second, third)).isEmpty();
    }

    @Test
    void aHealthyNodeOutsideTheRaftGroupConfirmsNothing() {
        members = List.of(1, 2);
        assertThat(faultyAfter(LONG, "no-leader", DOWN, "in-sync")).isEmpty();
    }

    @Test
    void aReplicaThatNoQuorumNeedsIsNoFault() {
        isJoining = true;
        assertThat(faultyAfter(LONG, "behind", "in-sync", "in-sync")).isEmpty();
        isJoining = false;
        members = List.of(1);
        assertThat(faultyAfter(LONG, "stopped", "in-sync", "in-sync")).isEmpty();
    }

    /// @param nextStates of each node's replica
    private List<Integer> faultyAfter(Duration duration, String... nextStates) {
        states = List.of(nextStates);
        for (long second = 0; second < duration.toSeconds(); second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            for (int node = 1; node <= 3; node++) {
                String state = states.get(node - 1);
                Replica replica = new Replica("r3-1", state, state.equals(Replica.IN_SYNC), 0L, 0, 0, 0, 0, 0, 0);
                if (!state.equals(DOWN)) {
                    detectors.get(node).observe(new NodeHealth(List.of(), List.of(replica)));
                }
            }
        }
        return IntStream.rangeClosed(1, 3)
                .filter(node -> detectors.get(node).localFault().isPresent())
                .boxed()
                .toList();
    }

    private GroupHost groups(int node) {
        peers.put(node, new PeerRpc((BatchTransport) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BatchTransport.class}, (_, _, call) -> {
                    calls++;
                    int peer = (Integer) call[0];
                    return states.get(peer - 1).equals(DOWN)
                            ? BatchTransport.NONE.call(peer, (String) call[1], (byte[]) call[2])
                            : peers.get(peer).onCall(node, (String) call[1], (byte[]) call[2]);
                })));
        return (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupHost.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "peers" -> peers.get(node);
                    case "members" -> arguments[0].toString().equals("meta") ? List.of(1, 2, 3) : members;
                    case "isJoining" -> isJoining;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
