package dev.stationmaster.gateway.sdk;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Subscribed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Producers and consumers that one connection has created, each once. Thread-safe.
///
/// The brokers answer for a missing station by making it; a station that was removed is forgotten here, and
/// made anew
/// by the next use, as with the SDKs.
public final class Stations {
    private static final String APP_ID = UUID.randomUUID().toString();
    private static final String PRODUCER_NAME = "rest-gateway";

    /// Brokers wait up to 15 s for a leader before they say no.
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final int OPENED_MAX = 1000;

    private record ConsumerKey(Name station, Name name, Name group) {}

    private record GroupKey(Name station, Name group) {}

    private final BrokerLink link;
    private final String username;
    private final Map<Name, OpenProducer> producers = new ConcurrentHashMap<>();
    private final Map<ConsumerKey, OpenConsumer> consumers = new ConcurrentHashMap<>();
    private final Map<GroupKey, ResentLetters> resent = new ConcurrentHashMap<>();
    private final Map<Name, Subscribed> schemaUpdates = new ConcurrentHashMap<>();
    /// How often producers were told something new.
    private final AtomicLong changes = new AtomicLong();

    public Stations(BrokerLink link, String username) {
        this.link = link;
        this.username = username;
    }

    /// Hears from now on of removed stations, and of what they keep.
    public void listen() {
        var _ = link.subscribe("$memphis_sdk_clients_updates", (_, payload) -> onUpdate(payload));
    }

    private void onUpdate(byte[] payload) {
        try {
            JsonNode update = Json.mapper().readTree(payload);
            String station = update.path("station_name").asString("");
            switch (update.path("type").asString("")) {
                case "remove_station" -> forget(station);
                case "schemaverse_to_dls" -> forgetProducer(station);
                default -> {
                    // Not for us.
                }
            }
        } catch (JacksonException _) {
            // Not for us.
        }
    }

    /// The next message asks the brokers again what it must fit.
    private void forgetProducer(String internal) {
        changes.incrementAndGet();
        producers.keySet().removeIf(station -> station.internal().equals(internal));
    }

    private void forget(String internal) {
        forgetProducer(internal);
        consumers.keySet().removeIf(key -> key.station.internal().equals(internal));
        resent.forEach((key, letters) -> {
            if (key.station.internal().equals(internal) && resent.remove(key, letters)) {
                letters.close();
            }
        });
    }

    /// Forgets what was opened on a station, so that the next use asks the brokers again.
    public void forget(Name station) {
        forget(station.internal());
    }

    /// The gateway's producer on a station.
    ///
    /// @throws BrokerException when the brokers refuse it
    public OpenProducer producer(Name station) {
        OpenProducer known = producers.get(station);
        return known != null ? known : createProducer(station);
    }

    private OpenProducer createProducer(Name station) {
        if (schemaUpdates.size() >= OPENED_MAX) {
            List.copyOf(schemaUpdates.keySet()).forEach(this::unsubscribe);
        }
        schemaUpdates.computeIfAbsent(
                station,
                _ -> link.subscribe(
                        "$memphis_schema_updates_" + station.internal(), (_, _) -> forgetProducer(station.internal())));
        long seen = changes.get();
        JsonNode reply = ask(requests().createProducer(station.external(), PRODUCER_NAME));
        OpenProducer producer = new OpenProducer(
                station,
                SdkRequests.partitions(reply),
                // A random start spreads the producers of many connections over the partitions.
                new AtomicInteger(ThreadLocalRandom.current().nextInt(1 << 16)),
                new OpenProducer.Schema(
                        reply.path("schema_update").path("schema_name").asString(""),
                        reply.path("schema_update")
                                .path("active_version")
                                .path("version_number")
                                .asInt(0)),
                reply.path("schemaverse_to_dls").asBoolean(false));
        bound(producers);
        producers.put(station, producer);
        if (changes.get() != seen) {
            // Perhaps the brokers answered before that change.
            producers.remove(station, producer);
        }
        return producer;
    }

    /// Its producer goes too, for nobody would tell it of another schema.
    private void unsubscribe(Name station) {
        Subscribed updates = schemaUpdates.remove(station);
        if (updates != null) {
            updates.close();
        }
        producers.remove(station);
    }

    /// A member of a group on a station; a new group starts with all stored messages, an existing one keeps its
    /// settings.
    ///
    /// @throws BrokerException when the brokers refuse it
    public OpenConsumer consumer(Name station, Name name, Name group, Duration ackWait, int maxDeliveries) {
        ConsumerKey key = new ConsumerKey(station, name, group);
        OpenConsumer known = consumers.get(key);
        if (known != null) {
            return known;
        }
        List<Integer> partitions = SdkRequests.partitions(ask(requests()
                .createConsumer(station.external(), name.external(), group.external(), false, ackWait, maxDeliveries)));
        if (resent.size() >= OPENED_MAX) {
            List.copyOf(resent.keySet()).forEach(opened -> forget(opened.station));
        }
        ResentLetters letters =
                resent.computeIfAbsent(new GroupKey(station, group), _ -> new ResentLetters(link, station, group));
        OpenConsumer consumer = new OpenConsumer(station, group, letters, partitions, new AtomicInteger());
        bound(consumers);
        consumers.put(key, consumer);
        return consumer;
    }

    /// A connection that names ever new stations or members starts over instead of growing.
    private static void bound(Map<?, ?> opened) {
        if (opened.size() >= OPENED_MAX) {
            opened.clear();
        }
    }

    private SdkRequests requests() {
        return new SdkRequests(link.connectionId(), username, APP_ID, "rest");
    }

    private JsonNode ask(SdkRequests.Request request) {
        return Retry.untilReached(
                Duration.ofSeconds(5),
                () -> SdkRequests.parse(link.request(request.subject(), Json.bytes(request.body()), TIMEOUT)));
    }
}
