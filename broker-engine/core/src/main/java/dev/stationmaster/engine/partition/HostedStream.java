package dev.stationmaster.engine.partition;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/// A stream in a data group, and the changes to its messages that the leader has yet to act on. Confined to the group
/// loop.
final class HostedStream implements StreamAppender.Listener {
    private final Partition partition;
    private final Path directory;
    private final LeaderEffects effects;
    private final LongSupplier entryIndex;
    private final StreamAppender appender;
    private final PublishRate rate = new PublishRate();

    private boolean deleted;
    private long storedFirst;
    private long storedLast;
    private long lastEntry;
    private long knownFirst;

    HostedStream(Partition partition, Path directory, LeaderEffects effects, LongSupplier entryIndex) {
        this.partition = partition;
        this.directory = directory;
        this.effects = effects;
        this.entryIndex = entryIndex;
        this.appender = new StreamAppender(partition, this);
        this.knownFirst = partition.stats().firstSequence();
    }

    Partition partition() {
        return partition;
    }

    Path directory() {
        return directory;
    }

    StreamAppender appender() {
        return appender;
    }

    PublishRate rate() {
        return rate;
    }

    long lastEntry() {
        return lastEntry;
    }

    String name() {
        return partition.config().name();
    }

    boolean isDeleted() {
        return deleted;
    }

    void markDeleted() {
        deleted = true;
    }

    @Override
    public boolean isLeading() {
        return effects.isLeading();
    }

    @Override
    public void onRepublished(Effect.MessageRepublished effect) {
        effects.emit(effect);
    }

    @Override
    public void onStored(long sequence) {
        lastEntry = entryIndex.getAsLong();
        if (storedFirst == 0) {
            storedFirst = sequence;
        }
        storedLast = sequence;
    }

    /// The stream is served again after a move.
    void onResumed() {
        lastEntry = entryIndex.getAsLong();
        storedFirst = 0;
    }

    void onLeaderReady() {
        knownFirst = partition.stats().firstSequence();
        storedFirst = 0;
    }

    boolean hasUnreportedMessages() {
        return storedFirst != 0;
    }

    /// Reports the messages that were removed or stored since the last call.
    void reportMessages(LeaderSide leaderSide) {
        long first = partition.stats().firstSequence();
        if (first != knownFirst) {
            leaderSide.carryOut(new Effect.StreamChanged(partition));
        }
        if (storedFirst != 0) {
            leaderSide.carryOut(new Effect.MessagesStored(partition, storedFirst, storedLast));
        }
        knownFirst = first;
        storedFirst = 0;
    }
}
