package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Finding;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.ClockHealth;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.group.PeerRpc;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.replication.ReplicatedLog;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Node 2 follows node 1 in one group.
class HealthMonitorTest {
    private static final GroupId GROUP = new GroupId("r3-1");

    private long nanos;
    private long leaderCommit = 7;
    private String broken = "";
    private boolean open = true;
    private Optional<LogProblem> logProblem = Optional.empty();
    private boolean diskFull;
    private boolean joining;
    private int calls;
    private final ReplicaHealth repairs = new ReplicaHealth();
    private final List<Finding> others = new ArrayList<>();
    private final PeerRpc leader = new PeerRpc(BatchTransport.NONE);
    private final GroupHost groups = groups();
    private final HealthMonitor monitor = new HealthMonitor(2, groups, others::stream, () -> nanos);

    @Test
    void aFollowerWhoseOwnIndexesAgreeIsBehindIfTheLeaderHasCommittedMore() {
        assertThat(monitor.assess().problems()).isEmpty();
        leaderCommit = 8;
        assertThat(after(1).problems()).isEmpty();
        NodeHealth health = after(5);
        assertThat(health.reason()).contains("its replica of group r3-1 is 1 entry behind the leader");
        assertThat(health.replicas().getFirst().inSync()).isFalse();
    }

    @Test
    void aReplicaThatJoinsWhileTheClusterIsScaledDoesNotMakeTheNodeUnhealthy() {
        joining = true;
        leaderCommit = 8;
        assertThat(after(5).problems()).isEmpty();
        joining = false;
        assertThat(after(5).problems()).hasSize(1);
    }

    @Test
    void lagIsUnknownWithoutALeader() {
        leaderCommit = ReplicatedLog.Status.UNKNOWN;
        assertThat(monitor.assess().reason()).contains("group r3-1 has no leader");
        assertThat(monitor.assess().replicas().getFirst().lag()).isNull();
    }

    @Test
    void aDamagedReplicaIsUnhealthyButCountsForTheQuorum() {
        repairs.setDamagedRecords(3);
        assertThat(monitor.assess().reason()).contains("its replica of group r3-1 has 3 damaged records");
        assertThat(monitor.assess().replicas().getFirst().inSync()).isTrue();
    }

    @Test
    void aStoppedReplicaMustProveAgainThatItIsInSync() {
        monitor.assess();
        broken = "no space left";
        assertThat(monitor.assess().reason()).contains("its replica of group r3-1 stopped: no space left");
        open = false;
        assertThat(monitor.assess().reason()).contains("its replica of group r3-1 is not open");
        open = true;
        broken = "";
        leaderCommit = 9;
        assertThat(monitor.assess().has(NodeHealth.Replica.BEHIND)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"STALLED, stalled, false", "RECOVERING, recovering, false", "DAMAGED, damaged, true"})
    void aProblemOfTheLogDegradesAReplicaThatHasAppliedEverything(LogProblem.Kind kind, String state, boolean inSync) {
        logProblem = Optional.of(new LogProblem(kind, "has a problem"));

        NodeHealth health = monitor.assess();

        assertThat(health.problems()).containsExactly(new Finding(state, "its replica of group r3-1 has a problem"));
        assertThat(health.replicas().getFirst().inSync()).isEqualTo(inSync);
        logProblem = Optional.empty();
        assertThat(monitor.assess().problems()).isEmpty();
    }

    @Test
    void theMostSevereProblemComesFirst() {
        others.add(new Finding(Finding.WORKER, "'checkpointer' hangs"));
        broken = "no space left";
        diskFull = true;
        assertThat(monitor.assess().problems())
                .extracting(Finding::kind)
                .containsExactly(Finding.DISK_FULL, NodeHealth.Replica.STOPPED, Finding.WORKER);
    }

    @Test
    void theLeaderKnowsAnUnhealthyFollowerUntilItRecoversOrFallsSilent() {
        FollowerReports received = new FollowerReports(1, () -> nanos);
        received.serve(leader);
        FollowerReports sent = new FollowerReports(2, () -> nanos);
        sent.send(monitor.assess(), groups);
        assertThat(calls).isZero();

        repairs.setDamagedRecords(1);
        sent.send(monitor.assess(), groups);
        assertThat(received.unhealthy(2, GROUP)).isPresent();
        repairs.setDamagedRecords(0);
        sent.send(monitor.assess(), groups);
        sent.send(monitor.assess(), groups);
        assertThat(received.unhealthy(2, GROUP)).isEmpty();
        assertThat(calls).isEqualTo(2);

        repairs.setDamagedRecords(1);
        sent.send(monitor.assess(), groups);
        after(4);
        assertThat(received.unhealthy(2, GROUP)).isEmpty();
    }

    @Test
    void aNodeOfAnEarlierReleaseIsAssessedFromItsAppliedIndex() {
        MemberViews members = new MemberViews(() -> nanos);
        JsonNode reply = json("{'groups':[{'id':'r3-1','appliedIndex':7}]}");
        JsonNode level = json("{'node':1,'leader':1,'commitIndex':7,'lags':{'2':0}}");
        JsonNode ahead = json("{'node':1,'leader':1,'commitIndex':8,'lags':{'2':0}}");
        assertThat(members.describe("r3-1", 2, reply, level).get("inSync").asBoolean())
                .isTrue();
        assertThat(members.describe("r3-1", 2, reply, ahead).get("inSync").asBoolean())
                .isTrue();
        after(5);
        assertThat(members.describe("r3-1", 2, reply, ahead).toString())
                .isEqualTo(json("{'node':2,'lag':1,'state':'follower','inSync':false,'replica':'behind'}")
                        .toString());
    }

    @Test
    void aJoiningReplicaCountsForTheQuorumOnceItIsInSyncOrTheLeaderIsLost() {
        JsonNode leads = json("{'node':1,'leader':1}");
        List<Integer> joining = List.of(2, 3);
        assertThat(counted(joining, leads, true, false, false)).containsExactly(1);
        assertThat(counted(joining, leads, true, true, false)).containsExactly(1, 2);
        assertThat(counted(List.of(), leads, true, false, false)).containsExactly(1, 2, 3);
        assertThat(counted(joining, json("{'node':1,'leader':0}"), true, false, false))
                .containsExactly(1, 2, 3);
        assertThat(counted(joining, json("{'node':2,'leader':1}"), false, true, false))
                .as("only a follower still names the leader")
                .containsExactly(1, 2, 3);
    }

    private List<Integer> counted(List<Integer> joining, JsonNode best, boolean... inSync) {
        Map<Integer, JsonNode> replies = new HashMap<>();
        for (int node = 1; node <= inSync.length; node++) {
            replies.put(node, json("""
                    {'groups':[{'id':'meta'}],'health':{'replicas':[{'group':'meta','state':'%s','inSync':%b}]}}
                    """.formatted(inSync[node - 1] ? "in-sync" : "behind", inSync[node - 1])));
        }
        return new MemberViews(() -> nanos)
                .describeAll("meta", List.of(1, 2, 3), joining, replies, best).stream()
                        .map(member -> member.get("node").asInt())
                        .toList();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private NodeHealth after(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
        return monitor.assess();
    }

    private GroupHost groups() {
        BatchTransport transport = (BatchTransport) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BatchTransport.class}, (_, _, arguments) -> {
                    calls++;
                    return leader.onCall(2, (String) arguments[1], (byte[]) arguments[2]);
                });
        return (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupHost.class},
                (_, method, _) -> switch (method.getName()) {
                    case "groups" -> List.of(GROUP);
                    case "members" -> List.of(1, 2);
                    case "isJoining" -> joining;
                    case "isDiskFull" -> diskFull;
                    case "isAtDiskLimit" -> false;
                    case "clockHealth" -> ClockHealth.UNKNOWN;
                    case "peers" -> new PeerRpc(transport);
                    case "status" -> open ? List.of(status()) : List.of();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private GroupStatus status() {
        return new GroupStatus(GROUP, 1, 1, 7, leaderCommit, 7, Map.of(), 0, broken, repairs.status(), logProblem);
    }
}
