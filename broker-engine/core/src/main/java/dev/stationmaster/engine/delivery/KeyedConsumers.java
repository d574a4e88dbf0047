package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.subject.SubjectTree;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The consumers of one stream, sorted by how they learn of new messages. A station can have a group for each of
/// thousands of devices, so those are indexed by filter and a message wakes only the ones that it matches. Confined to
/// the group loop.
final class KeyedConsumers {
    private final SubjectTree<Set<ConsumerDelivery>> byFilter = new SubjectTree<>();
    private final Map<ConsumerDelivery, List<String>> indexed = new HashMap<>();
    private final Set<ConsumerDelivery> others = new LinkedHashSet<>();

    /// Whether the consumer is a kept group with topic filters.
    static boolean isKeyed(ConsumerConfig config) {
        return config.isKept() && !config.singleFilter() && !config.filters().isEmpty();
    }

    /// Adds a consumer, or follows its changed configuration.
    void put(ConsumerDelivery consumer) {
        remove(consumer);
        if (!isKeyed(consumer.config())) {
            others.add(consumer);
            return;
        }
        List<String> selection = consumer.config().selection();
        indexed.put(consumer, selection);
        for (String filter : selection) {
            Set<ConsumerDelivery> matching = byFilter.get(filter);
            if (matching == null) {
                matching = new LinkedHashSet<>();
                byFilter.put(filter, matching);
            }
            matching.add(consumer);
        }
    }

    void remove(ConsumerDelivery consumer) {
        others.remove(consumer);
        for (String filter : indexed.getOrDefault(consumer, List.of())) {
            Set<ConsumerDelivery> matching = byFilter.get(filter);
            if (matching != null && matching.remove(consumer) && matching.isEmpty()) {
                byFilter.remove(filter);
            }
        }
        indexed.remove(consumer);
    }

    void onStored(PartitionView partition, long first, long last) {
        others.forEach(ConsumerDelivery::onStored);
        if (indexed.isEmpty()) {
            return;
        }
        Set<ConsumerDelivery> matched = new LinkedHashSet<>();
        for (long sequence = first; sequence <= last; sequence++) {
            String subject = partition.subjectOf(sequence);
            if (subject == null) {
                continue;
            }
            for (Set<ConsumerDelivery> matching : byFilter.match(subject)) {
                for (ConsumerDelivery consumer : matching) {
                    if (!ResentCopies.isCopy(subject)
                            || ResentCopies.consumerOf(subject).equals(consumer.name())) {
                        consumer.cursor.onMatch(sequence);
                        matched.add(consumer);
                    }
                }
            }
        }
        matched.forEach(ConsumerDelivery::deliver);
    }
}
