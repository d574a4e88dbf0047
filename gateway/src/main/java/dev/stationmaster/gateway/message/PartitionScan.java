package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.util.stream.LongStream;

/// Reads one partition from old to new, for work that keeps its own position. Thread-safe.
public final class PartitionScan {
    private final PartitionReader reader;
    private final String filter;

    /// @param where a message filter as the user wrote it; `""` for all messages
    /// @throws Refusal if the filter is invalid or the partition does not exist
    public PartitionScan(BrokerLink link, StationsReply.Station station, int partition, String where) {
        this.reader = PartitionReader.of(link, station, partition);
        this.filter = MessagesQuery.checked(where, station.name());
    }

    /// @param from `oldest`, `seq:…` or `time:…`
    /// @return the lowest sequence that can be within the range
    public long first(String from) {
        BrowsePosition start = BrowsePosition.parse(from);
        if (start.isDown()) {
            throw Refusal.invalid("A replay cannot start at '" + from + "'; use oldest, a sequence or a time");
        }
        BrowsePage page = reader.read(start.request(reader.number(), 1, 1, 0, ""));
        return sequences(page).min().orElse(page.last() + 1);
    }

    /// @param until `newest`, `seq:…` or `time:…`
    /// @return the sequence of the last message within the range; 0 for none
    public long last(String until) {
        BrowsePosition end = BrowsePosition.parse(until);
        return switch (end.kind()) {
            case NEWEST, SEQUENCE, TIME ->
                sequences(reader.read(end.lastUntilHere())).max().orElse(0);
            case OLDEST, UP, DOWN ->
                throw Refusal.invalid("A replay cannot end at '" + until + "'; use newest, a sequence or a time");
        };
    }

    private static LongStream sequences(BrowsePage page) {
        return LongStream.concat(
                page.messages().stream().mapToLong(BrowsePage.Message::sequence),
                page.damaged().stream().mapToLong(Long::longValue));
    }

    /// The matching messages from this sequence on. A page of a search can be empty although more follow.
    public BrowsePage read(long from, int messagesMax, boolean withPayloads) {
        return reader.read(new BrowseRequest(
                BrowseRequest.Direction.UP,
                BrowseRequest.Start.SEQUENCE,
                from,
                messagesMax,
                BrowseRequest.BYTES_MAX,
                withPayloads ? Integer.MAX_VALUE : 0,
                filter));
    }
}
