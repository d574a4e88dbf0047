package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.gateway.contract.JourneyView.Step;
import dev.stationmaster.gateway.contract.JourneyView.What;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetter.Delivery.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the steps of one message in one consumer group, from the delivery record and from the deliveries that are
/// stored with its dead letter.
final class JourneySteps {
    /// A dead letter and the record convert the time of the same delivery separately.
    private static final long SAME_DELIVERY_MILLIS = 50;

    private JourneySteps() {}

    /// @param events of this message in this group, oldest first
    /// @param letter null unless the message is a dead letter of this group
    static List<Step> of(String group, List<Recording.Noted> events, @Nullable DeadLetter letter, MemberNames members) {
        List<Step> steps = new ArrayList<>();
        for (Recording.Noted event : events) {
            steps.add(new Step(
                    what(event.kind()),
                    event.atMillis(),
                    members.of(event.client()),
                    event.deliveries(),
                    event.node()));
        }
        if (letter != null) {
            List<DeadLetter.Delivery> trail = letter.trail().stream()
                    .filter(delivery -> delivery.group().equals(group))
                    .toList();
            addUnrecorded(steps, trail, letter, members);
            steps.sort(Comparator.comparingLong(Step::atMillis));
            steps.add(deadLetter(steps, trail, letter));
            steps.sort(Comparator.comparingLong(Step::atMillis));
        }
        return steps;
    }

    private static void addUnrecorded(
            List<Step> steps, List<DeadLetter.Delivery> trail, DeadLetter letter, MemberNames members) {
        List<Step> recorded =
                steps.stream().filter(step -> step.what() == What.DELIVERED).toList();
        // The trail has the last deliveries. Their total is known only if no other group shares the dead letter.
        int total = letter.groups().size() == 1 ? Math.max(letter.deliveries(), trail.size()) : trail.size();
        for (int i = 0; i < trail.size(); i++) {
            DeadLetter.Delivery delivery = trail.get(i);
            long atMillis = delivery.at().toEpochMilli();
            if (recorded.stream().noneMatch(step -> Math.abs(step.atMillis() - atMillis) <= SAME_DELIVERY_MILLIS)) {
                steps.add(new Step(
                        What.DELIVERED,
                        atMillis,
                        members.of(delivery.client()),
                        total - trail.size() + i + 1,
                        0,
                        describe(delivery.outcome())));
            }
        }
    }

    private static Step deadLetter(List<Step> steps, List<DeadLetter.Delivery> trail, DeadLetter letter) {
        Step last = steps.reversed().stream()
                .filter(step -> step.what() == What.DELIVERED)
                .findFirst()
                .orElse(null);
        return new Step(
                What.DEAD_LETTER,
                Math.max(letter.lastAt().toEpochMilli(), failedAtMillis(steps)),
                last == null ? "" : last.member(),
                last == null ? letter.deliveries() : last.deliveries(),
                0,
                reason(letter, trail.isEmpty() ? null : trail.getLast().outcome()));
    }

    /// The dead letter follows the failure, even if the clock of the database is behind.
    private static long failedAtMillis(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.what() == What.EXHAUSTED || step.what() == What.GIVEN_UP)
                .mapToLong(Step::atMillis)
                .max()
                .orElse(0);
    }

    /// A dead letter has one reason for all its groups; it belongs to a group that terminated the message.
    private static String reason(DeadLetter letter, @Nullable Outcome last) {
        boolean isOwn = letter.groups().size() == 1 || last == null || last == Outcome.GIVEN_UP;
        if (isOwn && !letter.reason().isEmpty()) {
            return letter.reason();
        }
        if (last == null) {
            return "no reason recorded";
        }
        return last == Outcome.GIVEN_UP ? "rejected without a reason" : "max deliveries reached; " + describe(last);
    }

    private static String describe(Outcome outcome) {
        return switch (outcome) {
            case EXPIRED -> "ack wait expired";
            case REFUSED -> "negatively acknowledged";
            case GIVEN_UP -> "rejected";
        };
    }

    private static What what(Kind kind) {
        return switch (kind) {
            case DELIVERED, MOVED -> What.DELIVERED;
            case ACKED -> What.ACKED;
            case NAKED -> What.GIVEN_BACK;
            case GIVEN_UP -> What.GIVEN_UP;
            case EXHAUSTED -> What.EXHAUSTED;
        };
    }

    /// Counts the newer messages that were first delivered between the first and the last delivery of `sequence`.
    ///
    /// @param events of one group in one partition, oldest first
    static int overtakenBy(List<Recording.Noted> events, long sequence) {
        int newer = 0;
        int atLastDelivery = 0;
        boolean isDelivered = false;
        for (Recording.Noted event : events) {
            if (event.kind() != Kind.DELIVERED) {
                continue;
            }
            if (event.sequence() == sequence) {
                // A first delivery that repeats is a replay after a reset, not a late redelivery.
                newer = event.deliveries() == 1 ? 0 : newer;
                isDelivered = true;
                atLastDelivery = newer;
            } else if (isDelivered && event.sequence() > sequence && event.deliveries() == 1) {
                newer++;
            }
        }
        return atLastDelivery;
    }
}
