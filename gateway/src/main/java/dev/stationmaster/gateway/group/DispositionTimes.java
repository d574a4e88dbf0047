package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.message.FollowQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Reads from the delivery record when messages got their dispositions. Thread-safe.
public record DispositionTimes(Recordings recordings) implements FollowQuery.Times {
    @Override
    public Function<MessagesView.Message, Map<String, Long>> in(StationsReply.Station station) {
        Optional<Recording> recording = recordings.look(station);
        return message -> recording
                .map(found -> of(message, found.events(message.partition())))
                .orElse(Map.of());
    }

    /// Only a group's last event counts: an earlier one may be from before a reset.
    private static Map<String, Long> of(MessagesView.Message message, List<Recording.Noted> events) {
        Map<String, Recording.Noted> last = new HashMap<>();
        events.stream()
                .filter(event -> event.sequence() == message.sequence())
                .forEach(event -> last.put(event.group(), event));
        Map<String, Long> times = new HashMap<>();
        for (MessagesView.Delivery delivery : message.delivery()) {
            Recording.Noted event = last.get(delivery.group());
            if (event != null && resultsOf(event.kind()).contains(delivery.dispositionOrState())) {
                times.put(delivery.group(), event.atMillis());
            }
        }
        return times;
    }

    private static List<String> resultsOf(DeliveryEvents.Kind kind) {
        return switch (kind) {
            case ACKED -> List.of("acknowledged");
            case DELIVERED -> List.of("inflight");
            case GIVEN_UP, EXHAUSTED -> List.of("dead", "dead-lettered", "forwarded", "discarded");
            case NAKED, MOVED -> List.of();
        };
    }
}
