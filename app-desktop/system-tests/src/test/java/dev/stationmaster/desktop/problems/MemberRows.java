package dev.stationmaster.desktop.problems;

import dev.stationmaster.desktop.problems.ProblemDisplaysTest.Row;
import dev.stationmaster.engine.contract.ClientInfo;
import dev.stationmaster.engine.contract.ClientLookup;
import dev.stationmaster.engine.contract.ClientLookup.Ref;
import dev.stationmaster.engine.contract.MemberEvidence;
import dev.stationmaster.engine.contract.MemberEvidence.Episode;
import dev.stationmaster.engine.contract.MemberEvidence.Loop;
import dev.stationmaster.engine.contract.MemberEvidence.MemberState;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import java.util.List;
import java.util.Map;

/// The rows of [ProblemDisplaysTest] for the kinds of `MemberCheck`.
final class MemberRows {
    private static final long NOW = ScriptedCluster.NOW;
    private static final Ref SUSPECT = new Ref(1, 1);
    private static final Episode EPISODE = new Episode(12, 0, 0, 20, NOW - 40_000, NOW, 9_000);

    static final List<Row> ALL = List.of(
            row("crash-loop", "packer closed its channel 4 times", "amqp", List.of(), loop(0, 4)),
            row("retry-loop", "packer requeued message 7", "amqp", List.of(), loop(50, 0)),
            row(
                    "no-acks",
                    "packer holds 9 messages",
                    "amqp",
                    List.of(new MemberState(SUSPECT, NOW, 9, 70_000, 70_000, 0, 0, 0, -1, null, null)),
                    List.of()),
            row(
                    "duplicate-work",
                    "packer acknowledges too late",
                    "nats",
                    List.of(new MemberState(SUSPECT, NOW, 0, 0, 0, 20, 0, 100, -1, EPISODE, null)),
                    List.of()),
            row(
                    "rejections",
                    "packer rejected 12 messages",
                    "nats",
                    List.of(new MemberState(SUSPECT, NOW, 0, 0, 0, 20, 0, 100, -1, null, EPISODE)),
                    List.of()),
            row(
                    "hoarding",
                    "packer holds 200 messages",
                    "amqp",
                    List.of(
                            new MemberState(SUSPECT, NOW, 200, 20_000, 100, 20, 0, 1_000, -1, null, null),
                            new MemberState(new Ref(1, 2), NOW, 0, 0, 0, 0, 0, 0, 20_000, null, null)),
                    List.of()));

    private MemberRows() {}

    private static List<Loop> loop(int returns, int departures) {
        return List.of(new Loop(
                7, List.of(new MemberEvidence.Holder(SUSPECT, returns, 0, departures, NOW - 20_000, NOW)), false));
    }

    private static Row row(String kind, String words, String protocol, List<MemberState> members, List<Loop> loops) {
        return new Row(kind, words, ProblemDisplaysTest.Exemption.NONE, cluster -> {
            observe(cluster, true, members, loops);
            cluster.storedLetters = 12;
            cluster.clients.add(client(1, protocol, "packer", NOW - 100_000, 0));
            cluster.clients.add(client(2, protocol, "helper", NOW - 100_000, 0));
        });
    }

    /// Of the group `billing`, whose ack wait is 5 s.
    static void observe(ScriptedCluster cluster, boolean sharesWork, List<MemberState> members, List<Loop> loops) {
        GroupStats.Consumer consumer =
                ScriptedCluster.convert(Map.of("name", "billing", "ackWaitMs", 5_000), GroupStats.Consumer.class);
        cluster.groups = List.of(
                new GroupFigures("billing", List.of(new GroupFigures.OnPartition(1, consumer, null, null, null))));
        cluster.members.add(new MemberEvidence(
                "r3-1",
                1,
                NOW,
                List.of(new MemberEvidence.ConsumerEvidence("orders$1", "billing", sharesWork, "", members, loops))));
    }

    static ClientLookup.Found client(long id, String protocol, String name, long openedMillis, long closedMillis) {
        return new ClientLookup.Found(
                new ClientInfo(1, id, protocol, name, "", "shop", "", "127.0.0.1", "pack.py"),
                openedMillis,
                closedMillis,
                false,
                List.of());
    }
}
