package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Counts the messages that a partition would not have any more under another retention.
record Overdue(BrokerLink link) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// How many pages of messages are counted before a preview falls back to an estimate.
    private static final int COUNTED_PAGES_MAX = 20;

    /// @param keptFrom the sequence of the oldest message that stays
    record Cut(long messages, boolean isExact, long keptFrom) {}

    /// @param type `messages`, `bytes` or `message_age_sec`
    /// @param limit the number of messages or bytes, or the epoch milliseconds of the oldest message to keep
    Cut under(StationsReply.Station station, PartitionContents stored, String type, long limit) {
        long there = stored.messages();
        return switch (type) {
            case "messages" -> oldest(stored, Math.max(0, there - limit), true);
            case "bytes" -> {
                // All of the same size, as far as is known here.
                long bytes = stored.bytes();
                yield bytes <= limit
                        ? oldest(stored, 0, true)
                        : oldest(stored, (long) Math.ceil((double) (bytes - limit) / bytes * there), false);
            }
            default -> {
                long keptFrom = firstSince(station, stored.partition(), limit);
                long older = keptFrom - stored.firstSequence();
                Cut bySequence = new Cut(Math.clamp(older, 0, there), older <= 0 || !stored.hasGaps(), keptFrom);
                yield bySequence.isExact() || !StationsReply.isStream(station.name())
                        ? bySequence
                        : counted(station, stored, keptFrom).orElse(bySequence);
            }
        };
    }

    /// Counts the messages below a sequence. In a bucket, most sequences belong to replaced revisions.
    private Optional<Cut> counted(StationsReply.Station station, PartitionContents stored, long keptFrom) {
        BrowseRequest request = new BrowseRequest(
                BrowseRequest.Direction.UP,
                BrowseRequest.Start.END,
                0,
                BrowseRequest.MESSAGES_MAX,
                BrowseRequest.BYTES_MAX,
                0);
        long count = 0;
        for (int pages = 0; pages < COUNTED_PAGES_MAX; pages++) {
            BrowsePage page = read(station, stored.partition(), request);
            count += page.messages().stream()
                    .filter(message -> message.sequence() < keptFrom)
                    .count();
            if (page.next() >= keptFrom) {
                return Optional.of(new Cut(count, true, keptFrom));
            }
            request = request.from(page.next());
        }
        return Optional.empty();
    }

    private static Cut oldest(PartitionContents stored, long messages, boolean isExact) {
        return new Cut(messages, isExact, stored.firstSequence() + messages);
    }

    /// Sequence of the first message that is not older; behind the last one where all are.
    private long firstSince(StationsReply.Station station, StationsReply.Partition partition, long millis) {
        BrowseRequest request = new BrowseRequest(
                BrowseRequest.Direction.UP, BrowseRequest.Start.TIME, TimeUnit.MILLISECONDS.toNanos(millis), 1, 1, 0);
        BrowsePage page = read(station, partition, request);
        return page.messages().isEmpty()
                ? page.next()
                : page.messages().getFirst().sequence();
    }

    private BrowsePage read(StationsReply.Station station, StationsReply.Partition partition, BrowseRequest request) {
        byte[] reply = link.request(BrowseRequest.SUBJECTS + partition.stream(), Json.bytes(request), TIMEOUT);
        BrowsePage page = Json.read(reply, BrowsePage.class);
        if (page.result() != BrowsePage.Result.READ) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-PARTITION-UNAVAILABLE",
                    "Partition " + partition.partition() + " of station " + station.name()
                            + " is unavailable; try again");
        }
        return page;
    }
}
