package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.ordering.Verdict;
import dev.stationmaster.gateway.OrderJudge;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderFinding.Kind;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.OrderView.Mark;
import dev.stationmaster.gateway.contract.OrderView.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The order of the loaded deliveries within each key. A message that only other keys overtook is in order.
///
/// @param findings each with its key, and the partitions' unexplained gaps, whose keys nobody knows
/// @param keys the number of keys that were checked
/// @param deliveries that were checked
/// @param unchecked deliveries whose key is missing, masked or not read yet
/// @param hasAckOrder false if the gateway is of a release that does not report the order of acks
record LaneKeyOrder(List<OrderFinding> findings, int keys, int deliveries, int unchecked, boolean hasAckOrder) {

    /// @param keys `""` for a message without the field
    /// @param untilMillis the time of the newest delivery to include, 0 for all
    static LaneKeyOrder of(OrderView view, Map<MessagePlace, String> keys, long untilMillis) {
        List<OrderFinding> findings = new ArrayList<>();
        Map<String, Integer> firstPartition = new HashMap<>();
        int deliveries = 0;
        int unchecked = 0;
        // Order by another key delivers first deliveries out of order, which would look like resets.
        KeyGuarantee ordered = view.keyGuarantee();
        long sinceMillis = ordered == null ? 0 : ordered.sinceMillis();
        for (OrderView.Lane lane : view.lanes()) {
            int partition = lane.partition();
            Map<String, List<Mark>> byKey = new LinkedHashMap<>();
            for (Mark mark : lane.marks()) {
                if ((untilMillis != 0 && mark.atMillis() > untilMillis) || mark.atMillis() < sinceMillis) {
                    continue;
                }
                String key = keys.getOrDefault(new MessagePlace(partition, mark.sequence()), "");
                if (key.isEmpty() || key.equals(FieldMask.MARK)) {
                    unchecked++;
                } else {
                    deliveries++;
                    byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(mark);
                }
            }
            byKey.forEach((key, marks) -> {
                Integer other = firstPartition.putIfAbsent(key, partition);
                if (other != null) {
                    findings.add(inTwoPartitions(key, partition, marks.getFirst(), other));
                }
                (ordered == null ? splitAtResets(marks) : List.of(marks))
                        .forEach(run -> findings.addAll(check(key, partition, run)));
            });
        }
        view.findings().stream()
                .filter(finding -> finding.kind() == Kind.GAP_UNEXPLAINED)
                .forEach(findings::add);
        boolean hasAckOrder = view.lanes().stream()
                .flatMap(lane -> lane.marks().stream())
                .noneMatch(mark -> mark.outcome() == Outcome.SETTLED && mark.settlement() == null);
        return new LaneKeyOrder(List.copyOf(findings), firstPartition.size(), deliveries, unchecked, hasAckOrder);
    }

    long keysOutOfOrder() {
        return findings.stream()
                .map(OrderFinding::key)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    boolean hasSkippedMessages() {
        return findings.stream().anyMatch(finding -> finding.kind() == Kind.GAP_UNEXPLAINED);
    }

    private static OrderFinding inTwoPartitions(String key, int partition, Mark mark, int other) {
        return new OrderFinding(
                Kind.KEY_IN_TWO_PARTITIONS, partition, mark.sequence(), other, mark.atMillis(), mark.member(), "", key);
    }

    /// First deliveries go backwards only after a reset, and what follows one is not compared with what came before.
    private static List<List<Mark>> splitAtResets(List<Mark> marks) {
        List<List<Mark>> runs = new ArrayList<>();
        long previous = 0;
        for (Mark mark : marks) {
            boolean isFirst = mark.deliveries() <= 1;
            if (runs.isEmpty() || (isFirst && mark.sequence() <= previous)) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(mark);
            previous = isFirst ? mark.sequence() : previous;
        }
        return runs;
    }

    /// The key's messages are numbered without gaps, as if they had a partition of their own. Deliveries are compared
    /// with deliveries and acks with acks, so the two need not be interleaved.
    private static List<OrderFinding> check(String key, int partition, List<Mark> marks) {
        long[] sequences =
                marks.stream().mapToLong(Mark::sequence).distinct().sorted().toArray();
        ToLongFunction<Mark> index = mark -> Arrays.binarySearch(sequences, mark.sequence());
        OrderJudge judge = new OrderJudge((_, _, _) -> true);
        Map<OrderView.Settlement, Mark> settled = new TreeMap<>(Comparator.comparingInt(OrderView.Settlement::order));
        for (Mark mark : marks) {
            judge.delivered(
                    partition, index.applyAsLong(mark), mark.deliveries(), mark.member(), null, mark.atMillis());
            if (mark.settlement() != null) {
                settled.put(mark.settlement(), mark);
            }
        }
        settled.forEach((at, mark) -> judge.settled(partition, index.applyAsLong(mark), mark.member(), at.atMillis()));
        return judge.findings().stream()
                .filter(found -> found.kind() != Kind.GAP_EXPLAINED)
                .map(found -> new OrderFinding(
                        found.kind(),
                        partition,
                        sequences[(int) found.sequence()],
                        sequences[(int) found.other()],
                        found.atMillis(),
                        found.member(),
                        found.otherMember(),
                        key))
                .toList();
    }

    Verdict verdict() {
        int count = findings().size();
        String checked = Figures.count(deliveries());
        String evidence = unchecked() == 0
                ? t("order.keys.evidence", checked)
                : t("order.keys.evidence.some", checked, Figures.count(deliveries() + unchecked()));
        if (hasSkippedMessages()) {
            return new Verdict(t("order.badge.broken"), "bad", count, t("order.claim.broken"), evidence);
        }
        if (count > 0) {
            String claim = t("order.keys.claim.out-of-order", keysOutOfOrder(), keys());
            return new Verdict(t("order.keys.badge.out-of-order"), "warn", count, claim, evidence);
        }
        // Order needs two messages of one key.
        if (deliveries() == keys() || !hasAckOrder()) {
            String claim = t(hasAckOrder() ? "order.keys.claim.unknown" : "order.keys.claim.no-acks");
            return new Verdict(t("order.badge.unknown"), "plain", 0, claim, evidence);
        }
        return new Verdict(t("order.keys.badge.in-order"), "ok", 0, t("order.keys.claim.in-order", keys()), evidence);
    }
}
