package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The topics of one partition and their rates. It scans the leader's subjects once, and then follows the new
/// messages. Removals show only as a different number of subjects, which starts another scan. Not thread-safe.
final class PartitionTopics {
    /// Further behind than this, a scan is cheaper than reading on.
    private static final long BEHIND_MAX = 500_000;

    /// The plain messages and the schedules.
    private static final int PLAIN_SUBJECTS = 2;

    /// Repeated scans take at most this part of the time.
    private static final int SCAN_PAUSE_FACTOR = 20;

    private final TopicRequests requests;
    private final Clock clock;
    private final TopicRates rates = new TopicRates();
    private TopicPartition partition;
    private @Nullable Scan complete;
    private @Nullable Scan running;
    private long nextSequence;
    private long nextScanMillis;
    private boolean isCaughtUp;

    /// The result of a scan, with the subjects that have appeared since.
    private static final class Scan {
        final TopicSet topics = new TopicSet();
        long position = SubjectRequest.START;
        long startSequence;
        long subjects;
        long costMillis;
        boolean isTruncated;
    }

    PartitionTopics(TopicPartition partition, TopicRequests requests, Clock clock) {
        this.partition = partition;
        this.requests = requests;
        this.clock = clock;
    }

    TopicPartition partition() {
        return partition;
    }

    /// Makes the next steps read what is new.
    ///
    /// @param current the stream may have moved to another group
    void expectChanges(TopicPartition current) {
        partition = current;
        isCaughtUp = false;
    }

    /// Sends one request.
    ///
    /// @param hasRoom whether more topics may be kept
    /// @return whether there is more to read
    boolean step(boolean hasRoom) {
        if (running == null && (complete == null || isPlain())) {
            running = new Scan();
            nextSequence = 0;
        }
        if (running != null && (nextSequence == 0 || isCaughtUp)) {
            scan(running, hasRoom);
        } else {
            follow(hasRoom);
        }
        return running != null || !(isCaughtUp || isPlain());
    }

    private void scan(Scan scan, boolean hasRoom) {
        long startMillis = clock.millis();
        SubjectReply reply =
                requests.ask(partition, new SubjectRequest.Scan(scan.position, TopicRates.windowStart(startMillis)));
        if (scan.position == SubjectRequest.START) {
            scan.startSequence = reply.lastSequence();
        }
        if (nextSequence == 0) {
            boolean countsHistory = reply.lastSequence() - reply.since() < BEHIND_MAX / 2;
            nextSequence = countsHistory ? Math.max(1, reply.since()) : reply.lastSequence() + 1;
            rates.restart(countsHistory ? 0 : startMillis);
        }
        add(scan, reply.subjects(), hasRoom);
        scan.position = reply.next();
        scan.costMillis += clock.millis() - startMillis;
        if (scan.position == 0) {
            complete = scan;
            running = null;
            nextScanMillis = clock.millis() + SCAN_PAUSE_FACTOR * scan.costMillis;
        }
    }

    private void follow(boolean hasRoom) {
        SubjectReply reply =
                requests.ask(partition, new SubjectRequest.Changes(nextSequence, TopicRates.INTERVAL_MILLIS));
        long behind = reply.lastSequence() + 1 - nextSequence;
        if (behind < 0 || behind > BEHIND_MAX) {
            running = new Scan();
            nextSequence = 0;
            return;
        }
        for (SubjectReply.Subject subject : reply.subjects()) {
            partition.topicOf(subject.name()).ifPresent(topic -> rates.add(topic, subject.messages(), reply.since()));
        }
        for (Scan scan : Stream.of(complete, running).filter(Objects::nonNull).toList()) {
            long known = Math.max(scan.startSequence, nextSequence - 1);
            if (scan.position != SubjectRequest.START) {
                add(
                        scan,
                        reply.subjects().stream()
                                .filter(subject -> subject.first() > known)
                                .toList(),
                        hasRoom);
            }
        }
        nextSequence = reply.next();
        isCaughtUp = nextSequence > reply.lastSequence();
        if (isCaughtUp) {
            rates.onCaughtUp(clock.millis());
            if (running == null
                    && complete != null
                    && complete.subjects != reply.subjectCount()
                    && clock.millis() >= nextScanMillis) {
                running = new Scan();
            }
        }
    }

    private void add(Scan scan, List<SubjectReply.Subject> subjects, boolean hasRoom) {
        List<String> topics = subjects.stream()
                .flatMap(subject -> partition.topicOf(subject.name()).stream())
                .toList();
        scan.subjects += subjects.size();
        // A repeated scan may use the memory of the one that it replaces.
        if (hasRoom || (complete != null && scan.topics.bytes() < complete.topics.bytes())) {
            scan.topics.addAll(topics);
        } else {
            scan.isTruncated |= !topics.isEmpty();
        }
    }

    /// Whether it is known to have no topics. Its messages are then not followed.
    boolean isPlain() {
        return complete != null
                && complete.topics.isEmpty()
                && !complete.isTruncated
                && complete.subjects <= PLAIN_SUBJECTS;
    }

    boolean isLoaded() {
        return complete != null;
    }

    boolean isTruncated() {
        return visible().filter(scan -> scan.isTruncated).isPresent();
    }

    long bytes() {
        return Math.max(complete == null ? 0 : complete.topics.bytes(), running == null ? 0 : running.topics.bytes());
    }

    TopicRates rates() {
        return rates;
    }

    <S> void addTo(TopicMerge<S> merge, S source, String first) {
        visible().ifPresent(scan -> scan.topics.addTo(merge, source, first));
    }

    private Optional<Scan> visible() {
        return Optional.ofNullable(complete == null ? running : complete);
    }
}
