package dev.stationmaster.desktop.rabbitmq;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What clients see of one broker after a step.
///
/// @param queues the queues that exist
/// @param events what arrived since the previous step, in order, by consumer tag or by client for returns
record BrokerObservation(SortedMap<String, Counts> queues, SortedMap<String, List<String>> events) {
    static final String CANCELLED = "cancelled by the broker";

    record Counts(int ready, int consumers) {
        @Override
        public String toString() {
            return "ready=" + ready + " consumers=" + consumers;
        }
    }

    int ready(String queue) {
        return queues.getOrDefault(queue, new Counts(0, 0)).ready();
    }

    List<String> eventsOf(String receiver) {
        return events.getOrDefault(receiver, List.of());
    }

    /// Whether the two have received different events, so that waiting cannot make them equal.
    boolean contradicts(BrokerObservation other) {
        return events.entrySet().stream().anyMatch(entry -> {
            List<String> theirs = other.eventsOf(entry.getKey());
            int common = Math.min(entry.getValue().size(), theirs.size());
            return !entry.getValue().subList(0, common).equals(theirs.subList(0, common));
        });
    }

    /// Describes the entries that are not the same in `other`.
    String without(BrokerObservation other) {
        return (differing(queues, other.queues, "missing") + " " + differing(events, other.events, "[]")).strip();
    }

    private static String differing(Map<String, ?> ours, Map<String, ?> theirs, String absent) {
        var names = new TreeSet<>(ours.keySet());
        names.addAll(theirs.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(ours.get(name), theirs.get(name)))
                .map(name -> name + ": " + Objects.toString(ours.get(name), absent) + ";")
                .collect(Collectors.joining(" "));
    }
}
