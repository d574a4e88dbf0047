package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Lets users follow stations that they may read. Thread-safe.
public final class Tails {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Sequences that a partition holds; `last` is below `first` when it is empty.
    private record Held(long first, long last) {}

    private final StationAdmin stations;
    private final MessageBrowser browser;

    public Tails(BrokerLink internal, MessageSchemas schemas) {
        this.stations = new StationAdmin(internal);
        this.browser = new MessageBrowser(internal, schemas).includingAcknowledged();
    }

    /// @param caller the user's own connection: the brokers decide by it whether he may read
    /// @param after position of an earlier tail to go on from; without one it begins with the next message
    /// @throws Refusal `UNKNOWN` for a station that does not exist, `INVALID` for no position
    /// @throws BrokerException `PERMISSION`
    public Tail open(BrokerLink caller, Name name, Optional<String> after) {
        StationsReply.Station station = stations.get(name.external());
        TreeMap<Integer, Long> asked = after.map(Tails::sequences).orElseGet(TreeMap::new);
        TreeMap<Integer, Long> next = new TreeMap<>();
        for (StationsReply.Partition partition : station.partitions()) {
            Held held = held(caller, partition);
            long from = asked.getOrDefault(partition.partition(), held.last + 1);
            // Who comes with a later one knows a station of this name that is gone.
            next.put(partition.partition(), from <= held.last + 1 ? from : Math.max(1, held.first));
        }
        return new Tail(browser, station, next, caller, () -> check(caller, station));
    }

    private static TreeMap<Integer, Long> sequences(String text) {
        BrowsePosition position = BrowsePosition.parse(text);
        if (position.kind() != BrowsePosition.Kind.UP) {
            throw Refusal.invalid("Invalid tail position '" + text + "'; omit it to start with the next message");
        }
        return position.next();
    }

    private static void check(BrokerLink caller, StationsReply.Station station) {
        if (!caller.isOpen()) {
            throw new BrokerException(Kind.LOGIN_REFUSED, "the login is no longer valid");
        }
        var _ = held(caller, station.partitions().getFirst());
    }

    private static Held held(BrokerLink caller, StationsReply.Partition partition) {
        JetStreamApi.Response response = new JetStreamApi(caller, TIMEOUT).request("STREAM.INFO." + partition.stream());
        if (response.isError()) {
            throw new BrokerException(
                    response.status() == 403 ? Kind.PERMISSION : Kind.UNAVAILABLE, "nats: " + response.description());
        }
        JsonNode state = response.json().path("state");
        return new Held(
                state.path("first_seq").asLong(0), state.path("last_seq").asLong(0));
    }
}
