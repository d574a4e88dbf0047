package dev.stationmaster.desktop.preview;

import static dev.stationmaster.desktop.preview.PreviewLink.NOW;
import static dev.stationmaster.desktop.preview.PreviewLink.wave;

import dev.stationmaster.gateway.contract.BlockedKeys;
import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.DeliverySettings;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.DispositionCounts;
import dev.stationmaster.gateway.contract.GroupLedger;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.KeyBlock;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.KeySample;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.RemovalCounts;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The consumer groups of the preview and what was delivered to them.
final class PreviewGroups {
    private static final RemovalCounts REMOVED = new RemovalCounts(5_998, 0, 0, 0, 2, 0, 0);

    private PreviewGroups() {}

    static GroupsView groups() {
        List<GroupsView.Row> rows = List.of(
                groupRow("orders", "audit", 0, 37_200, NOW - 21_600_000, 12.0, null, 0L, noMember()),
                groupRow("emails", "sender", 2, 280, NOW - 900, -7.0, 40_000L, 0L, slowAcks()),
                groupRow("orders", "billing", 3, 42, NOW - 100, 0.0, null, 3L, Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow("emails", "tracker", 1, 6, NOW - 20, 0.0, null, 0L, Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow("payments", "ledger", 1, 5, NOW - 50, 0.0, null, 2L, Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow("orders", "mailer", 1, 3, NOW - 20, 0.0, null, 0L, Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow(
                        "stream:EVENTS",
                        "projector",
                        1,
                        1,
                        NOW - 9,
                        0.0,
                        null,
                        0L,
                        Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow("audit", "search", 1, 2, NOW - 10, 0.0, null, 0L, Diagnosis.of(Diagnosis.Kind.KEEPS_UP)),
                groupRow(
                        "clicks",
                        "stats",
                        1,
                        0,
                        0,
                        0.0,
                        null,
                        0L,
                        Diagnosis.of(Diagnosis.Kind.IDLE).time(NOW - 2_500_000)));
        return new GroupsView(rows, rows.size(), 338, 1, 37_200, 300, List.of());
    }

    static Diagnosis noMember() {
        return Diagnosis.of(Diagnosis.Kind.NO_MEMBER)
                .messages(37_200)
                .time(NOW - 21_600_000)
                .withExpiry(new UnreadExpiry(37_200, NOW + 720_000, "message_age_sec", 604_800))
                .withRemovals(new UnreadRemovals(REMOVED, NOW - 300_000, true));
    }

    private static Diagnosis slowAcks() {
        return Diagnosis.of(Diagnosis.Kind.SLOW_ACKS).messages(128).time(400).by("b-2");
    }

    private static GroupsView.Row groupRow(
            String station,
            String group,
            int members,
            long lag,
            long oldest,
            Double trend,
            Long caughtUp,
            Long dead,
            Diagnosis diagnosis) {
        return new GroupsView.Row(
                        station,
                        group,
                        members,
                        lag,
                        lag - lag / 4,
                        lag / 4,
                        oldest == 0 ? null : oldest,
                        trend,
                        caughtUp,
                        620.0,
                        620.0,
                        dead,
                        diagnosis,
                        wave(60, lag, lag / 8.0, lag + 1),
                        caughtUp != null
                                ? CatchUp.between(caughtUp * 5 / 6, caughtUp * 5 / 4)
                                : trend > 0 ? CatchUp.NOT_AT_THIS_RATE : CatchUp.NONE,
                        false)
                .toBuilder()
                        .delivery(new DeliverySettings("off", "continue", "off", true, List.of()))
                        .build();
    }

    /// With one key that has a million messages behind it.
    static GroupView orderedBy(GroupView view, String orderBy) {
        GroupsView.Row row = view.summary().toBuilder()
                .diagnosis(Diagnosis.of(Diagnosis.Kind.BEHIND)
                        .messages(1_000_000)
                        .withKeyBlock(new KeyBlock(KeyBlock.LOOK_AHEAD_FULL, 2, 12_377, 99_998)))
                .delivery(new DeliverySettings(orderBy, "wait", "1s,10s,2m", true, List.of()))
                .build();
        List<BlockedKeys.Key> keys = List.of(
                new BlockedKeys.Key(2, "acme", 99_998, 12_377, "retrying", 3, NOW - 4_200),
                new BlockedKeys.Key(1, "", 4, 12_388, "dead-letter", 0, NOW - 60_000));
        return GroupView.builder(row, view.settings())
                .partitions(view.partitions())
                .members(view.members())
                .ledger(view.ledger())
                .blockedKeys(new BlockedKeys(orderBy, 3, 100_002, 1, List.of(2), keys))
                .build();
    }

    /// All messages have the same currency; any other key has one value in each partition.
    ///
    /// @param orderBy `""` unless the group is ordered by key
    static OrderView withKeys(OrderView view, String requested, String orderBy) {
        String source = requested.isEmpty() ? orderBy : requested;
        if (source.isEmpty()) {
            return view;
        }
        boolean isShared = source.equals("currency");
        OrderView.Builder keyed = view.toBuilder()
                .lanes(view.lanes().stream()
                        .map(lane -> new OrderView.Lane(
                                lane.partition(),
                                lane.marks().stream()
                                        .map(mark -> mark.toBuilder()
                                                .key(isShared ? "EUR" : "key-" + lane.partition())
                                                .build())
                                        .toList(),
                                lane.waiting()))
                        .toList())
                .keys(new KeySample(source, 119, isShared ? 1 : 3, 0, isShared ? 1 : 0, 3, false));
        return orderBy.isEmpty()
                ? keyed.build()
                : keyed.findings(List.of())
                        .keyGuarantee(new KeyGuarantee(orderBy, KeyGuarantee.IN_ORDER, 3, 0, 0, 0))
                        .build();
    }

    static GroupView group(String group) {
        GroupsView.Row row = groups().groups().stream()
                .filter(one -> one.group().equals(group))
                .findFirst()
                .orElseThrow();
        List<GroupView.Member> members = List.of(
                new GroupView.Member("b-1", "python", 1, true, NOW - 8, NOW - 2, 12, 52.0, 214_000, NOW),
                new GroupView.Member("b-2", "python", 2, true, NOW - 11, NOW - 4, 13, 58.0, 215_000, NOW),
                new GroupView.Member("b-3", "go", 3, true, NOW - 5, NOW - 1, 10, 51.0, 214_000, NOW));
        return new GroupView(
                row,
                new GroupView.Settings(30_000, 10, -1, false, null),
                List.of(
                        new GroupView.Partition(1, 2, 12_387, 12_399, 12_401, 12, 2, 0, 214.0, 214.0),
                        new GroupView.Partition(2, 1, 12_372, 12_385, 12_388, 13, 3, 1, 208.0, 208.0),
                        new GroupView.Partition(3, 3, 12_399, 12_409, 12_411, 10, 2, 0, 221.0, 221.0)),
                members,
                List.of(
                        new GroupView.InHand(2, 12_377, "b-2", 2, NOW - 4_200, false),
                        new GroupView.InHand(1, 12_388, "b-1", 1, NOW - 60, false)),
                300,
                List.of(),
                List.of(),
                group.equals("projector") ? null : ledger(row));
    }

    private static GroupLedger ledger(GroupsView.Row row) {
        UnreadRemovals removals = row.diagnosis().removals();
        RemovalCounts removed = removals == null ? RemovalCounts.NONE : removals.counts();
        long acknowledged = 37_158;
        return new GroupLedger(
                NOW - 864_000_000,
                removals == null,
                acknowledged + row.lag() + row.deadLetters() + removed.total(),
                acknowledged,
                row.undelivered(),
                row.ackPending(),
                row.deadLetters(),
                removed,
                removals == null ? null : removals.lastMillis(),
                false,
                new DispositionCounts(0, 0, 0, 0, 0, 0, 0));
    }

    static OrderView order(boolean isBroken) {
        List<OrderFinding> findings = new ArrayList<>();
        findings.add(finding(OrderFinding.Kind.LATE_REDELIVERY, 2, 12_377, 12_384, 9_000, "b-3", "b-2"));
        findings.add(finding(OrderFinding.Kind.SETTLED_OUT_OF_ORDER, 1, 12_381, 12_382, 6_000, "b-1", "b-2"));
        findings.add(finding(OrderFinding.Kind.GAP_EXPLAINED, 3, 12_390, 12_392, 3_000, "b-3", ""));
        if (isBroken) {
            findings.add(finding(OrderFinding.Kind.GAP_UNEXPLAINED, 3, 12_396, 12_396, 1_000, "b-3", ""));
        }
        List<OrderView.Lane> lanes = new ArrayList<>();
        for (int partition = 1; partition <= 3; partition++) {
            List<OrderView.Mark> marks = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                boolean isLate = partition == 2 && i == 24;
                marks.add(new OrderView.Mark(
                        isLate ? 12_377 : 12_360L + i,
                        isLate ? 2 : 1,
                        "b-" + (1 + (i + partition) % 3),
                        NOW - (40 - i) * 450L,
                        i > 36 ? OrderView.Outcome.IN_HAND : OrderView.Outcome.SETTLED));
            }
            lanes.add(new OrderView.Lane(partition, marks, 12));
        }
        return new OrderView(
                OrderView.Recording.WATCHED,
                NOW - 60_000,
                isBroken ? Guarantee.BROKEN : Guarantee.FIRST_DELIVERY,
                38_400,
                3,
                -1,
                isBroken
                        ? Map.of(OrderFinding.Kind.LATE_REDELIVERY, 1L, OrderFinding.Kind.GAP_UNEXPLAINED, 1L)
                        : Map.of(OrderFinding.Kind.LATE_REDELIVERY, 1L, OrderFinding.Kind.SETTLED_OUT_OF_ORDER, 1L),
                findings,
                lanes,
                List.of(new OrderView.Hole(2, NOW - 15_000, NOW - 14_200, 1, 2)),
                List.of("audit", "mailer"));
    }

    private static OrderFinding finding(
            OrderFinding.Kind kind, int partition, long sequence, long other, long ago, String member, String with) {
        return new OrderFinding(kind, partition, sequence, other, NOW - ago, member, with, null);
    }

    /// The first message was delivered twice to one group and given up by another.
    static JourneyView journey(MessagesView.Message message, long sequence) {
        long at = message.storedMillis();
        MessagesView.Message same = new MessagesView.Message(
                message.partition(),
                sequence,
                at,
                message.producer(),
                message.size(),
                message.headers(),
                message.payload(),
                message.truncated(),
                message.delivery());
        return new JourneyView(
                same,
                2,
                at - 60_000,
                List.of(
                        new JourneyView.Line(
                                "billing",
                                3,
                                "settled",
                                List.of(
                                        step(JourneyView.What.DELIVERED, at + 4, "b-2", 1),
                                        step(JourneyView.What.DELIVERED, at + 30_004, "b-3", 2),
                                        step(JourneyView.What.ACKED, at + 30_052, "b-3", 2))),
                        new JourneyView.Line(
                                "mailer",
                                1,
                                "dead",
                                List.of(
                                        step(JourneyView.What.DELIVERED, at + 3, "m-1", 1),
                                        step(JourneyView.What.GIVEN_UP, at + 44, "m-1", 1),
                                        step(JourneyView.What.DEAD_LETTER, at + 45, "", 1))),
                        new JourneyView.Line("audit", 0, "waiting", List.of())));
    }

    private static JourneyView.Step step(JourneyView.What what, long at, String member, int deliveries) {
        return new JourneyView.Step(what, at, member, deliveries, 2);
    }
}
