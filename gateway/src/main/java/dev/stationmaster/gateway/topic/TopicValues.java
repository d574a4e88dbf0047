package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicValue;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the last and the retained messages of topics from the brokers. Thread-safe.
record TopicValues(TopicRequests requests) {
    /// Enough for a row.
    private static final int PREVIEW_BYTES = 256;

    /// A node reads a retained message whole, so a larger one has no preview.
    private static final int RETAINED_PREVIEW_BYTES_MAX = 16 * 1024;

    private static final int BATCH_TOPICS = 100;

    /// The newest stored message of a topic, and how many there are.
    record Stored(TopicValue last, long messages) {}

    /// The beginning of each topic's last stored message, or else of its retained one. Leaves out what cannot be read.
    ///
    /// @param silentGroups are not asked
    Map<String, TopicValue> previews(List<KnownTopic> topics, Set<String> silentGroups) {
        Map<TopicPartition, List<String>> byPartition = new HashMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(partition -> byPartition
                        .computeIfAbsent(partition, _ -> new ArrayList<>())
                        .add(topic.name())));
        Map<String, Stored> stored = new HashMap<>();
        Set<String> failed = new HashSet<>(silentGroups);
        byPartition.forEach((partition, names) -> {
            try {
                if (!failed.contains(partition.group())) {
                    readLast(partition, names, PREVIEW_BYTES, stored);
                }
            } catch (Refusal _) {
                failed.add(partition.group());
            }
        });
        // An older value must not stand in for one that could not be read.
        List<KnownTopic> read = topics.stream()
                .filter(topic -> topic.partitions().stream().noneMatch(partition -> failed.contains(partition.group())))
                .toList();
        Map<String, TopicValue> values = retainedPreviews(
                read.stream().filter(topic -> !stored.containsKey(topic.name())).toList(), failed);
        read.stream()
                .map(KnownTopic::name)
                .filter(stored::containsKey)
                .forEach(name -> values.put(
                        name, Objects.requireNonNull(stored.get(name)).last()));
        return values;
    }

    /// The beginning of each topic's retained message. Leaves out what cannot be read.
    Map<String, TopicValue> retainedPreviews(List<KnownTopic> topics, Set<String> silentGroups) {
        Map<String, TopicValue> values = new HashMap<>();
        List<RetainedRequests.Change> small = new ArrayList<>();
        topics.stream().flatMap(topic -> Stream.ofNullable(topic.retained())).forEach(message -> {
            if (message.payloadBytes() <= RETAINED_PREVIEW_BYTES_MAX) {
                small.add(message);
            } else {
                values.put(message.topic(), valueOf(message, new byte[0]));
            }
        });
        try {
            for (int at = 0; at < small.size() && !silentGroups.contains(TopicCoverage.RETAINED); at += BATCH_TOPICS) {
                values.putAll(
                        readRetained(small.subList(at, Math.min(small.size(), at + BATCH_TOPICS)), PREVIEW_BYTES));
            }
        } catch (Refusal _) {
            // Their rows have no value, and the next refresh reports the cause.
        }
        return values;
    }

    Optional<Stored> last(KnownTopic topic, int bytesMax) {
        Map<String, Stored> stored = new HashMap<>();
        topic.partitions().forEach(partition -> readLast(partition, List.of(topic.name()), bytesMax, stored));
        return Optional.ofNullable(stored.get(topic.name()));
    }

    Optional<TopicValue> retained(KnownTopic topic, int bytesMax) {
        return Optional.ofNullable(topic.retained())
                .map(message -> readRetained(List.of(message), bytesMax).get(topic.name()));
    }

    private void readLast(TopicPartition partition, List<String> topics, int bytesMax, Map<String, Stored> found) {
        int at = 0;
        while (at < topics.size()) {
            List<String> subjects = topics.stream()
                    .skip(at)
                    .limit(BATCH_TOPICS)
                    .map(partition::subjectOf)
                    .toList();
            SubjectReply reply = requests.ask(partition, new SubjectRequest.Last(subjects, bytesMax));
            Map<String, Long> counts = reply.subjects().stream()
                    .collect(Collectors.toMap(SubjectReply.Subject::name, SubjectReply.Subject::messages));
            for (BrowsePage.Message message : reply.messages()) {
                Stored stored = new Stored(valueOf(partition, message), counts.getOrDefault(message.subject(), 1L));
                partition
                        .topicOf(message.subject())
                        .ifPresent(topic -> found.merge(topic, stored, TopicValues::combine));
            }
            at += reply.result() == BrowsePage.Result.READ ? (int) reply.next() : topics.size();
        }
    }

    private static Stored combine(Stored one, Stored other) {
        return new Stored(
                one.last().storedMillis() > other.last().storedMillis() ? one.last() : other.last(),
                one.messages() + other.messages());
    }

    private Map<String, TopicValue> readRetained(List<RetainedRequests.Change> messages, int bytesMax) {
        Map<String, String> stations = messages.stream()
                .collect(Collectors.toMap(RetainedRequests.Change::topic, RetainedRequests.Change::station));
        // A newer message may have replaced it. The caller's rights were checked for the same station only.
        return requests.retainedPayloads(stations.keySet(), bytesMax).stream()
                .filter(head -> head.message()
                        .station()
                        .equals(stations.get(head.message().topic())))
                .collect(Collectors.toMap(
                        head -> head.message().topic(), head -> valueOf(head.message(), head.payload())));
    }

    private static TopicValue valueOf(TopicPartition partition, BrowsePage.Message message) {
        return new TopicValue(
                partition.station(),
                partition.number(),
                message.sequence(),
                TimeUnit.NANOSECONDS.toMillis(message.storedNanos()),
                message.payloadBytes(),
                Base64.getEncoder().encodeToString(message.payload()),
                message.payload().length < message.payloadBytes(),
                null);
    }

    private static TopicValue valueOf(RetainedRequests.Change message, byte[] payload) {
        return new TopicValue(
                message.station(),
                0,
                0,
                message.storedMillis(),
                message.payloadBytes(),
                Base64.getEncoder().encodeToString(payload),
                payload.length < message.payloadBytes(),
                null);
    }
}
