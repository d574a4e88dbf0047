package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.contract.ConsumerBacklog;
import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryStats;
import dev.stationmaster.engine.contract.MemberEvidence;
import dev.stationmaster.engine.delivery.ConsumerDelivery;
import dev.stationmaster.engine.delivery.MemberSurvey;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.partition.PartitionView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What a leader reports about a consumer that does not simply deliver by sequence. Confined to the group loop.
final class DeliveryReports {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// Bounds the work of one request where most messages are settled.
    private static final int EXAMINED_MAX = 50_000;

    private static final int SUSPECT_CONSUMERS_MAX = 500;

    private DeliveryReports() {}

    /// Adds the consumer's [DeliveryStats], unless they have only defaults.
    static void addStats(ObjectNode figures, ConsumerDelivery consumer) {
        DeliveryPolicy policy = consumer.policy();
        boolean passesOver = policy.orderBy().isPresent()
                || consumer.passedOver() > 0
                || consumer.config()
                        .queuePolicy()
                        .filter(QueuePolicy::hasPriorities)
                        .isPresent();
        boolean keepsDeadLetters = consumer.partition().config().keepsDeadLetters();
        boolean awaitsDeadLetters = consumer.backpressure().wasRecentlyPaused();
        boolean isLimited = awaitsDeadLetters || consumer.isAtRetryLimit();
        if (passesOver || keepsDeadLetters || isLimited || !policy.equals(DeliveryPolicy.NONE)) {
            figures.set(
                    "delivery",
                    JSON.valueToTree(new DeliveryStats(
                            policy.toMetadata(),
                            consumer.keyOrder(),
                            passesOver,
                            keepsDeadLetters,
                            consumer.isAtRetryLimit(),
                            awaitsDeadLetters)));
        }
    }

    /// Adds what keeps the oldest unsettled messages from counting as old, if anything does.
    static void addExcused(ObjectNode figures, ConsumerDelivery consumer) {
        new MemberSurvey(consumer).excused().ifPresent(excused -> figures.set("excused", JSON.valueToTree(excused)));
    }

    static ObjectNode memberEvidence(GroupLeader leader) {
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(leader.context().leaderTimeNanos());
        List<MemberEvidence.ConsumerEvidence> consumers = leader.streams().stream()
                .flatMap(stream -> stream.consumers().stream())
                .flatMap(consumer -> new MemberSurvey(consumer).evidence(nowMillis).stream())
                .limit(SUSPECT_CONSUMERS_MAX)
                .toList();
        return JSON.valueToTree(
                new MemberEvidence(leader.context().group().name(), leader.node(), nowMillis, consumers));
    }

    static ConsumerBacklog.Reply backlog(ConsumerDelivery consumer, long from) {
        PartitionView partition = consumer.partition();
        PartitionView.ConsumerView replicated = partition.consumer(consumer.name());
        if (replicated == null) {
            return ConsumerBacklog.Reply.without(ConsumerResult.INVALID);
        }
        Set<Long> delivered = new HashSet<>();
        consumer.state().forEachPending((sequence, _, _, _) -> delivered.add(sequence));
        List<Long> inFlight = new ArrayList<>();
        List<Long> waiting = new ArrayList<>();
        List<String> filters = consumer.config().selection();
        long mark = consumer.state().deliveredStream();
        long sequence = partition.next(Math.max(from, consumer.ackFloorStream() + 1), filters);
        for (int left = EXAMINED_MAX; sequence != 0 && sequence <= mark; left--) {
            int listed = inFlight.size() + waiting.size();
            if (left == 0 || listed == ConsumerBacklog.MESSAGES_MAX) {
                return new ConsumerBacklog.Reply(ConsumerResult.DONE, inFlight, waiting, sequence - 1, false);
            }
            if (delivered.contains(sequence) || replicated.needs(sequence)) {
                (delivered.contains(sequence) ? inFlight : waiting).add(sequence);
                left = listed == 0 ? EXAMINED_MAX : left;
            }
            sequence = partition.next(sequence + 1, filters);
        }
        return new ConsumerBacklog.Reply(ConsumerResult.DONE, inFlight, waiting, mark, true);
    }
}
