package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultLeaseTest implements FaultLease.Target {
    private final List<String> calls = new ArrayList<>();
    private long nanos;
    private boolean isSafe = true;
    private boolean othersRun = true;
    private final FaultLease lease = new FaultLease("drill-1", Duration.ofSeconds(10), this, () -> nanos);

    @Override
    public void requireSafe() {
        if (!isSafe) {
            throw ClusterException.failed("SM-DRILL", "node 2 is not running");
        }
    }

    @Override
    public void inject() {
        calls.add("inject");
    }

    @Override
    public void undo(boolean isEarly) {
        calls.add(isEarly ? "undo early" : "undo");
    }

    @Override
    public boolean areOtherNodesRunning() {
        return othersRun;
    }

    @Override
    public void deleteStation(String name) {
        calls.add("delete " + name);
    }

    private FaultStatus after(int seconds, String action) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        lease.request(action);
        assertThat(lease.advance()).isTrue();
        return lease.request("renew");
    }

    @Test
    void aFaultIsUndoneWhenItsTimeIsOver() {
        assertThat(after(3, "renew").injectedAtMillis()).isZero();
        after(0, "inject");
        assertThat(after(9, "renew").isRestored()).isFalse();
        FaultStatus end = after(1, "renew");
        assertThat(end.isRestored()).isTrue();
        assertThat(end.earlyEnd()).isEmpty();
        lease.request("release");
        assertThat(lease.advance()).isFalse();
        assertThat(calls).containsExactly("inject", "undo");
    }

    @Test
    void aFaultIsUndoneOnRequest() {
        after(0, "inject");
        assertThat(after(1, "undo").earlyEnd()).isEqualTo("undone on request");
        assertThat(calls).containsExactly("inject", "undo early");
    }

    @Test
    void aFaultIsUndoneAndItsStationDeletedWhenItsOwnerDies() {
        after(0, "inject");
        nanos += FaultLease.TIMEOUT.toNanos() + 1;
        assertThat(lease.advance()).isTrue();
        assertThat(lease.advance()).isFalse();
        assertThat(calls).containsExactly("inject", "undo early", "delete drill-1");
    }

    @Test
    void aFaultIsUndoneWhenAnotherNodeFails() {
        after(0, "inject");
        othersRun = false;
        assertThat(after(1, "renew").earlyEnd()).isEqualTo("another node failed");
        assertThat(calls).containsExactly("inject", "undo early");
    }

    @Test
    void anInjectionWaitsForABriefElection() {
        isSafe = false;
        assertThat(after(0, "inject").isRestored()).isFalse();
        isSafe = true;
        assertThat(after(1, "renew").error()).isEmpty();
        assertThat(calls).containsExactly("inject");
    }

    @Test
    void noFaultIsInjectedIntoAClusterThatHasBecomeUnhealthy() {
        isSafe = false;
        after(0, "inject");
        FaultStatus status = after((int) FaultLease.SETTLE_TIMEOUT.toSeconds(), "inject");
        assertThat(status.error()).isEqualTo("node 2 is not running");
        assertThat(status.isRestored()).isTrue();
        assertThat(calls).isEmpty();
    }
}
