package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The topics of all partitions and the retained messages, within a memory budget. Not thread-safe.
final class TopicCatalog {
    /// Up to this many partitions, each is asked every time. Beyond it, those without topics only when they have
    /// changed.
    private static final int FEW_PARTITIONS = 32;

    private static final long RETRY_MILLIS = 5_000;
    private static final int RATE_BYTES = 160;

    private final TopicRequests requests;
    private final Clock clock;
    private final long bytesMax;
    private final RetainedTopics retained;
    private final Map<String, PartitionTopics> partitions = new HashMap<>();
    private final Map<String, Long> askedAtSequence = new HashMap<>();
    private final SequencedSet<PartitionTopics> due = new LinkedHashSet<>();

    /// When each Raft group, or [TopicCoverage#RETAINED], may be asked again after a failure.
    private final Map<String, Long> retryMillis = new HashMap<>();

    private Collection<String> silentGroups = List.of();

    /// @param bytesMax for each of the stored and the retained topics; rates take half as much
    TopicCatalog(TopicRequests requests, Clock clock, long bytesMax) {
        this.requests = requests;
        this.clock = clock;
        this.bytesMax = bytesMax;
        this.retained = new RetainedTopics(requests, bytesMax);
    }

    /// Reads what has changed, for about this long at most. The next call continues.
    void refresh(Picture picture, Duration budget) {
        long deadline = System.nanoTime() + budget.toNanos();
        retryMillis.values().removeIf(millis -> millis <= clock.millis());
        silentGroups = picture.sample().missing();
        schedule(picture);
        boolean isRetainedDue = true;
        long bytes =
                partitions.values().stream().mapToLong(PartitionTopics::bytes).sum();
        long rates = partitions.values().stream()
                .mapToLong(source -> source.rates().size())
                .sum();
        do {
            isRetainedDue = isRetainedDue && tryStep(TopicCoverage.RETAINED, retained::step);
            if (!due.isEmpty()) {
                PartitionTopics source = due.removeFirst();
                boolean hasRoom = bytes < bytesMax;
                bytes -= source.bytes();
                rates -= source.rates().size();
                if (tryStep(source.partition().group(), () -> source.step(hasRoom))) {
                    due.add(source);
                }
                if ((rates + source.rates().size()) * RATE_BYTES > bytesMax / 2) {
                    source.rates()
                            .restart((clock.millis() / TopicRates.INTERVAL_MILLIS + 1) * TopicRates.INTERVAL_MILLIS);
                }
                bytes += source.bytes();
                rates += source.rates().size();
            }
        } while ((isRetainedDue || !due.isEmpty()) && System.nanoTime() - deadline < 0);
        retained.removeExpired(clock.millis());
    }

    /// Reads every change of the retained messages so far.
    ///
    /// @throws Refusal if they cannot be read
    void catchUpRetained(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (retained.step()) {
            if (System.nanoTime() - deadline > 0) {
                throw TopicRequests.unavailable("the retained messages", "they are still being listed");
            }
        }
        retained.removeExpired(clock.millis());
    }

    private void schedule(Picture picture) {
        Set<String> existing = new HashSet<>();
        boolean isFew = picture.stations().stream()
                        .mapToInt(station -> station.partitions().size())
                        .sum()
                <= FEW_PARTITIONS;
        for (StationFigures station : picture.stations()) {
            // An ack-based station has its topic keys in a header, which is not indexed.
            if (station.facts().retentionType().equals("ack_based")) {
                continue;
            }
            for (StationFigures.OnPartition on : station.partitions()) {
                TopicPartition partition = TopicPartition.of(station.name(), on.partition());
                existing.add(partition.id());
                PartitionTopics source = partitions.computeIfAbsent(
                        partition.id(), _ -> new PartitionTopics(partition, requests, clock));
                source.expectChanges(partition);
                Long sequence = on.stream() == null || isSilent(partition.group())
                        ? -1
                        : on.stream().lastSeq();
                boolean isChanged = !sequence.equals(askedAtSequence.put(partition.id(), sequence));
                if (isFew || isChanged || !source.isPlain()) {
                    due.add(source);
                }
            }
        }
        partitions.keySet().retainAll(existing);
        askedAtSequence.keySet().retainAll(existing);
        due.removeIf(source -> !existing.contains(source.partition().id()));
    }

    private boolean tryStep(String group, BooleanSupplier step) {
        try {
            return !isSilent(group) && step.getAsBoolean();
        } catch (Refusal _) {
            // The coverage reports it.
            retryMillis.put(group, clock.millis() + RETRY_MILLIS);
            return false;
        }
    }

    /// The Raft groups that are not asked for now, and possibly [TopicCoverage#RETAINED].
    Set<String> silentGroups() {
        Set<String> groups = new HashSet<>(silentGroups);
        groups.addAll(retryMillis.keySet());
        return groups;
    }

    private boolean isSilent(String group) {
        return retryMillis.containsKey(group) || silentGroups.contains(group);
    }

    boolean isLoading() {
        return (!retained.isLoaded() && !isSilent(TopicCoverage.RETAINED))
                || partitions.values().stream()
                        .anyMatch(source -> !source.isLoaded()
                                && !isSilent(source.partition().group()));
    }

    boolean isRetainedTruncated() {
        return retained.isTruncated();
    }

    TopicCoverage coverage(TopicAccess access) {
        List<PartitionTopics> readable = readable(access);
        List<String> missing = readable.stream()
                .map(PartitionTopics::partition)
                .filter(partition -> isSilent(partition.group()))
                .map(TopicPartition::label)
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
        if (isSilent(TopicCoverage.RETAINED)) {
            missing.addFirst(TopicCoverage.RETAINED);
        }
        return new TopicCoverage(
                isLoading(),
                retained.isTruncated() || readable.stream().anyMatch(PartitionTopics::isTruncated),
                missing);
    }

    private List<PartitionTopics> readable(TopicAccess access) {
        return partitions.values().stream()
                .filter(source -> !source.isPlain()
                        && access.mayReadSomeOf(source.partition().station()))
                .toList();
    }

    /// Passes the selected topics that the caller may read, in [TopicOrder], until the visitor returns false.
    void visit(TopicSelection selection, TopicAccess access, Predicate<KnownTopic> visitor) {
        TopicMerge<PartitionTopics> stored = new TopicMerge<>();
        readable(access).forEach(source -> source.addTo(stored, source, selection.first()));
        Iterator<RetainedRequests.Change> retainedRest = retained.from(selection.first());
        RetainedRequests.Change nextRetained = retainedRest.hasNext() ? retainedRest.next() : null;
        long nowMillis = clock.millis();
        while (nextRetained != null || (stored.hasNext() && !selection.isRetainedOnly())) {
            RetainedRequests.Change own = null;
            if (nextRetained != null
                    && (!stored.hasNext() || TopicOrder.compare(nextRetained.topic(), stored.peek()) <= 0)) {
                own = nextRetained;
                nextRetained = retainedRest.hasNext() ? retainedRest.next() : null;
            }
            String topic = own == null ? stored.peek() : own.topic();
            if (selection.endsAt(topic)) {
                return;
            }
            boolean matches = (own != null || !selection.isRetainedOnly()) && selection.matches(topic);
            List<TopicPartition> holders = new ArrayList<>(1);
            double perSecond = 0;
            for (; stored.hasNext() && stored.peek().equals(topic); stored.next()) {
                TopicPartition partition = stored.source().partition();
                if (matches && !holders.contains(partition) && access.mayRead(partition.station(), topic)) {
                    holders.add(partition);
                    perSecond += stored.source().rates().perSecond(topic, nowMillis);
                }
            }
            RetainedRequests.Change visible = matches && own != null && access.mayRead(own) ? own : null;
            boolean isListed = visible != null || (!holders.isEmpty() && !selection.isRetainedOnly());
            if (isListed && !visitor.test(new KnownTopic(topic, holders, visible, perSecond))) {
                return;
            }
        }
    }
}
