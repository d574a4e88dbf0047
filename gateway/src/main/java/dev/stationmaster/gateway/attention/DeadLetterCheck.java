package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.QueuedLetters;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the stations with a dead letter from the last day, in the database or in an AMQP dead-letter queue.
public final class DeadLetterCheck implements AttentionCheck {
    private static final Duration NEW_FOR = Duration.ofDays(1);

    /// A station's latest dead letter is read when its count changes, and this often in case one replaced another.
    private static final Duration REREAD_AFTER = Duration.ofSeconds(15);

    private record Latest(long count, Instant at, String reason, Instant readAt) {}

    private final Supplier<Optional<Map<String, Long>>> counts;
    private final DeadLetterStore store;
    private final Clock clock;
    private final Map<String, Latest> latestByStation = new ConcurrentHashMap<>();

    /// @param counts returns the number of stored dead letters by station; empty while the database is unavailable
    public DeadLetterCheck(Supplier<Optional<Map<String, Long>>> counts, DeadLetterStore store, Clock clock) {
        this.counts = counts;
        this.store = store;
        this.clock = clock;
    }

    @Override
    public String name() {
        return AttentionView.CHECK_DEAD_LETTERS;
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.DEAD_LETTERS);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        try {
            return counts.get()
                    .map(byStation -> new Result(
                            items(byStation, picture, rights),
                            picture.queuedLetters().isComplete()))
                    .orElse(Result.UNKNOWN);
        } catch (MetadataException _) {
            return Result.UNKNOWN;
        }
    }

    private List<Item> items(Map<String, Long> stored, Picture picture, Rights rights) {
        latestByStation.keySet().retainAll(stored.keySet());
        Instant now = clock.instant();
        QueuedLetters queued = picture.queuedLetters();
        List<Item> items = new ArrayList<>();
        queued.addedTo(stored).forEach((station, count) -> {
            if (rights.mayRead(station)) {
                Stream.concat(
                                Stream.ofNullable(stored.get(station))
                                        .flatMap(rows -> latest(station, rows, now).stream()),
                                queued.causes(station).stream()
                                        .map(cause -> new Latest(
                                                cause.count(),
                                                Instant.ofEpochMilli(cause.lastMillis()),
                                                ItemText.shorten(cause.text()),
                                                now)))
                        .max(Comparator.comparing(Latest::at))
                        .filter(latest -> latest.at.isAfter(now.minus(NEW_FOR)))
                        .ifPresent(latest -> items.add(item(station, count, latest, picture, rights)));
            }
        });
        items.sort(Comparator.comparingLong(Item::count).reversed().thenComparing(Item::station));
        return items;
    }

    private Optional<Latest> latest(String station, long count, Instant now) {
        Latest known = latestByStation.get(station);
        if (known != null
                && known.count == count
                && Duration.between(known.readAt, now).abs().compareTo(REREAD_AFTER) < 0) {
            return Optional.of(known);
        }
        Optional<Latest> read = store.list(DeadLetterStore.Filter.ofStation(station, 1, 0)).stream()
                .findFirst()
                .map(letter -> new Latest(count, letter.lastAt(), ItemText.shorten(letter.reason()), now));
        read.ifPresent(latest -> latestByStation.put(station, latest));
        return read;
    }

    private static Item item(String station, long count, Latest latest, Picture picture, Rights rights) {
        String text =
                "Station " + picture.queues().label(station) + " has " + ItemText.count(count, "dead letter") + ".";
        long queued = picture.queuedLetters().count(station);
        String remedy = queued == count ? "Resend them from the dead-letter queue." : "Resend or drop them.";
        return Item.builder(AttentionView.DEAD_LETTERS, AttentionView.WARNING, text)
                .station(station)
                .count(count)
                .latestMillis(latest.at.toEpochMilli())
                .reason(latest.reason)
                .remedy(remedy, "dls", "ls", "--station=" + station, "--causes")
                .dismissible(rights.mayWrite(station))
                .build();
    }
}
