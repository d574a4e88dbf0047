package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.partition.Effect.BacklogDeleted;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.UnreadReports;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reports the unread messages of deleted groups and stations as [UnreadReports]. The partitions that this node leads
/// share a report. Thread-safe; does not block.
public final class DeletedBacklogs implements Consumer<BacklogDeleted>, AutoCloseable {
    private static final long GATHER_MILLIS = 300;
    private static final int GROUPS_NAMED_MAX = 5;
    private static final Pattern PARTITION = Pattern.compile("(.+)\\$[0-9]+");

    private record Deletion(String station, BacklogDeleted.Cause cause) {}

    private static final class Unread {
        final Map<String, Long> byGroup = new TreeMap<>();
        boolean isExact = true;
        boolean hasSharedSubscription;
        boolean hasOtherGroup;
    }

    private final Consumer<AuditEntry> log;

    /// Guarded by `this`.
    private final Map<Deletion, Unread> gathered = new LinkedHashMap<>();

    /// @param log must not block
    public DeletedBacklogs(Consumer<AuditEntry> log) {
        this.log = log;
    }

    @Override
    public synchronized void accept(BacklogDeleted backlog) {
        String stream = backlog.partition().config().name();
        // A temporary consumer keeps no message from its stream's limits.
        boolean isTemporary =
                !backlog.consumer().durable() && backlog.partition().config().retention() == Retention.LIMITS;
        if (isTemporary || stream.startsWith(StationsReply.INTERNAL_STREAM)) {
            return;
        }
        if (gathered.isEmpty()) {
            CompletableFuture.delayedExecutor(GATHER_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(this::flush);
        }
        Matcher partition = PARTITION.matcher(stream);
        String station = partition.matches() ? partition.group(1).replace('#', '.') : StationsReply.STREAM + stream;
        Unread unread = gathered.computeIfAbsent(new Deletion(station, backlog.cause()), _ -> new Unread());
        unread.byGroup.merge(backlog.consumer().name().replace('#', '.'), backlog.messages(), Long::sum);
        unread.isExact &= backlog.isExact();
        boolean isShared = backlog.consumer().metadata().containsKey(ConsumerConfig.TRANSIENT);
        unread.hasSharedSubscription |= isShared;
        unread.hasOtherGroup |= !isShared;
    }

    private synchronized void flush() {
        gathered.forEach((deletion, unread) -> log.accept(report(deletion, unread)));
        gathered.clear();
    }

    /// A shared MQTT subscription ends whenever its last member leaves, so its backlog alone makes no event.
    private static AuditEntry report(Deletion deletion, Unread unread) {
        boolean isStationDeleted = deletion.cause() == BacklogDeleted.Cause.STATION_DELETED;
        AuditEntry report =
                UnreadReports.removed(deletion.station(), isStationDeleted, describe(deletion, unread), Instant.now());
        return unread.hasOtherGroup ? report : UnreadReports.withoutEvent(report);
    }

    private static String describe(Deletion deletion, Unread unread) {
        String backlogs = unread.byGroup.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(GROUPS_NAMED_MAX)
                .map(group -> (unread.isExact ? "" : "up to ") + group.getValue()
                        + (group.getValue() == 1 ? " unread message" : " unread messages") + " of group "
                        + group.getKey())
                .collect(Collectors.joining(", "));
        int more = unread.byGroup.size() - GROUPS_NAMED_MAX;
        String all = more > 0 ? backlogs + ", and the backlogs of " + more + " more" : backlogs;
        return switch (deletion.cause()) {
            case STATION_DELETED ->
                "Station " + deletion.station() + " was deleted with " + all
                        + (unread.hasSharedSubscription
                                ? "; a shared MQTT subscription that has a member keeps a copy"
                                : "");
            case GROUP_DELETED -> "Deleting a group of station " + deletion.station() + " dropped " + all;
            case LAST_MEMBER_LEFT ->
                "The last member of a group of station " + deletion.station() + " deleted it, which dropped " + all;
        };
    }

    @Override
    public void close() {
        flush();
    }
}
