package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;

/// One partition of a station, read at its leader a page at a time: no cursor moves, nothing is consumed. Thread-safe.
record PartitionReader(
        BrokerLink link, StationsReply.Station station, StationsReply.Partition partition, Duration timeout) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    PartitionReader(BrokerLink link, StationsReply.Station station, StationsReply.Partition partition) {
        this(link, station, partition, TIMEOUT);
    }

    PartitionReader withTimeout(Duration other) {
        return new PartitionReader(link, station, partition, other);
    }

    int number() {
        return partition.partition();
    }

    /// @throws Refusal naming the partition when it cannot be read
    BrowsePage read(BrowseRequest request) {
        BrowsePage page = Json.read(ask(Json.bytes(request)), BrowsePage.class);
        return switch (page.result()) {
            case READ -> page;
            case UNKNOWN_STREAM -> throw Refusal.unknownStation(station.name());
            case BUSY -> throw unavailable("has too many concurrent reads");
            case FAILED -> throw unavailable("could not be read (see the leader's log)");
            case NOT_ALLOWED, INVALID ->
                throw new IllegalStateException("The broker returned " + page.result() + " for " + request);
        };
    }

    private byte[] ask(byte[] request) {
        try {
            return link.request(BrowseRequest.SUBJECTS + partition.stream(), request, timeout);
        } catch (BrokerException e) {
            if (e.kind() == BrokerException.Kind.TIMEOUT) {
                throw unavailable("has no reachable leader");
            }
            throw e;
        }
    }

    private Refusal unavailable(String why) {
        return new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-PARTITION-UNAVAILABLE",
                "Partition " + number() + " of station " + station.name() + " " + why
                        + "; try again shortly, or read another partition");
    }
}
