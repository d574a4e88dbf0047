package dev.stationmaster.gateway.replay;

import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.broker.NodeVersions;
import dev.stationmaster.gateway.contract.ReplayRequest.Target;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.message.StreamSubjects;
import dev.stationmaster.gateway.station.Exchanges;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Where the messages of a replay go. Creating one validates the target and the user's rights, so there is one for
/// each step. Not thread-safe.
sealed interface ReplayTarget {
    /// @return empty if the target does not want the message
    /// @throws Refusal `INVALID` if it cannot be sent
    List<Placement> place(Item item);

    /// For the user: `group billing of station orders`.
    String describe();

    /// The station that takes all messages, if there is one.
    default Optional<StationsReply.Station> station() {
        return Optional.empty();
    }

    /// @param keepsOrigin whether a copy for a group repeats its message, so that it is needless while that waits
    /// @param vhost of the source, for a move back
    static ReplayTarget of(
            Target target, StationPlacer placer, BrokerLink link, Rights rights, boolean keepsOrigin, String vhost) {
        String subject = Objects.requireNonNullElse(target.subject(), "");
        if (target.station() != null) {
            String name = StationsReply.isStream(target.station())
                    ? target.station()
                    : target.station().toLowerCase(Locale.ROOT);
            boolean isAllowed = target.group() == null ? rights.mayPublish(name) : rights.mayWrite(name);
            ReplayPermissions.require(rights, isAllowed, "write to " + name);
            if (target.group() == null && ToNewTopicStation.isNeeded(placer, name)) {
                return new ToNewTopicStation("station " + name);
            }
            StationsReply.Station station = placer.get(name);
            return target.group() == null
                    ? new ToStation(placer, station, "", subject)
                    : ToGroup.of(placer, link, station, target.group(), subject, keepsOrigin);
        }
        if (target.topic() != null) {
            return ToStation.ofTopic(placer, rights, target.topic());
        }
        return new ToAmqp(
                placer,
                new Exchanges(link),
                new AmqpReplay.Route(
                        rights.user(),
                        target.exchange() == null ? vhost : Objects.requireNonNullElse(target.vhost(), "/"),
                        target.exchange(),
                        target.routingKey(),
                        "",
                        "",
                        Map.of()));
    }

    /// As new messages, for every group.
    record ToStation(StationPlacer placer, StationsReply.Station to, String topicKey, String subject)
            implements ReplayTarget {
        static ReplayTarget ofTopic(StationPlacer placer, Rights rights, String topic) {
            String problem = MessageTopics.publishProblem(topic);
            if (!problem.isEmpty()) {
                throw Refusal.invalid("Cannot replay to this topic: " + problem);
            }
            String[] levels = topic.split("/", 2);
            boolean isOfStation = !levels[0].equals(MessageTopics.DEFAULT_STATION)
                    && !StationsReply.isStream(levels[0])
                    && placer.find(levels[0])
                            .filter(found -> found.name().equals(levels[0]))
                            .isPresent();
            String name = isOfStation ? levels[0] : MessageTopics.DEFAULT_STATION;
            ReplayPermissions.require(rights, rights.mayPublish(name), "write to " + name);
            if (ToNewTopicStation.isNeeded(placer, name)) {
                return new ToNewTopicStation("topic " + topic);
            }
            String ownKey = levels.length == 1 ? "" : levels[1];
            return new ToStation(placer, placer.get(name), isOfStation ? ownKey : topic, "");
        }

        @Override
        public List<Placement> place(Item item) {
            return List.of(placer.place(item, to, topicKey, subject));
        }

        @Override
        public String describe() {
            return topicKey.isEmpty() ? "station " + to.name() : "topic " + MessageTopics.ofKey(to.name(), topicKey);
        }

        @Override
        public Optional<StationsReply.Station> station() {
            return Optional.of(to);
        }
    }

    /// To [MessageTopics#DEFAULT_STATION] before its first use. A dry run leaves it at that; a job creates the station
    /// and then has a [ToStation].
    record ToNewTopicStation(String describe) implements ReplayTarget {
        static boolean isNeeded(StationPlacer placer, String station) {
            return station.equals(MessageTopics.DEFAULT_STATION)
                    && placer.find(station).isEmpty();
        }

        /// With the settings that a node chooses for an MQTT client.
        static void create(StationAdmin stations, String user) {
            int nodes = NodeVersions.read(stations.link(), Duration.ofSeconds(5))
                    .nodes()
                    .size();
            try {
                stations.create(
                        new StationRequest(
                                MessageTopics.DEFAULT_STATION,
                                "bytes",
                                MessageTopics.DEFAULT_STATION_BYTES,
                                1,
                                nodes >= 3 ? 3 : 1,
                                null,
                                null,
                                null,
                                null,
                                null),
                        user);
            } catch (Refusal refusal) {
                // A client may have created it meanwhile.
                if (stations.find(MessageTopics.DEFAULT_STATION).isEmpty()) {
                    throw refusal;
                }
            }
        }

        @Override
        public List<Placement> place(Item item) {
            throw Refusal.unknownStation(MessageTopics.DEFAULT_STATION);
        }
    }

    /// As [ResentCopies].
    ///
    /// @param filters of the group on its first partition; empty for none
    record ToGroup(
            StationPlacer placer,
            StationsReply.Station to,
            String group,
            List<String> filters,
            String subject,
            boolean keepsOrigin)
            implements ReplayTarget {
        private static final Duration TIMEOUT = Duration.ofSeconds(5);

        static ToGroup of(
                StationPlacer placer,
                BrokerLink link,
                StationsReply.Station to,
                String group,
                String subject,
                boolean keepsOrigin) {
            String consumer = group.replace('.', '#');
            Supplier<Refusal> unknown = () -> new Refusal(
                    Refusal.Kind.UNKNOWN,
                    "SM-GROUP-UNKNOWN",
                    "Station " + to.name() + " has no consumer group " + group);
            if (!consumer.matches("[^\\s*>\\p{Cc}]+")) {
                throw unknown.get();
            }
            JsonNode config = new JetStreamApi(link, TIMEOUT)
                    .request("CONSUMER.INFO." + to.partitions().getFirst().stream() + "." + consumer)
                    .orElseThrow(unknown, "SM-RESEND-REFUSED")
                    .path("config");
            List<String> filters = new ArrayList<>();
            config.path("filter_subjects").forEach(filter -> filters.add(filter.asString()));
            String single = config.path("filter_subject").asString("");
            // A station's `….final` includes its topics.
            if (!single.isEmpty() && (StationsReply.isStream(to.name()) || !single.matches("[^.]+\\.final"))) {
                filters.add(single);
            }
            return new ToGroup(placer, to, group, filters, subject, keepsOrigin);
        }

        @Override
        public List<Placement> place(Item item) {
            boolean isHome = item.sequence() != 0 && item.station().equals(to.name());
            Placement stored = isHome
                            && StationsReply.isStream(to.name())
                            && !item.subject().isEmpty()
                    ? new Placement(to.partitions().getFirst().stream(), item.subject(), item.headers(), 0)
                    : placer.place(item, to, "", subject);
            if (!selects(stored)) {
                return List.of();
            }
            return List.of(stored.forGroup(group, isHome && keepsOrigin ? item.sequence() : 0));
        }

        private boolean selects(Placement message) {
            String onFirstPartition = StationsReply.isStream(to.name())
                    ? message.subject()
                    : to.partitions().getFirst().stream()
                            + message.subject().substring(message.stream().length());
            return filters.isEmpty() || new StreamSubjects(to.name(), filters).captures(onFirstPartition);
        }

        @Override
        public String describe() {
            return "group " + group + " of station " + to.name();
        }

        @Override
        public Optional<StationsReply.Station> station() {
            return Optional.of(to);
        }
    }

    /// To the queues that an exchange routes to, or back to the queue that dead-lettered the message.
    record ToAmqp(StationPlacer placer, Exchanges exchanges, AmqpReplay.Route route) implements ReplayTarget {
        @Override
        public List<Placement> place(Item item) {
            Map<String, String> stored = new LinkedHashMap<>();
            item.headers().forEach(header -> stored.putIfAbsent(header.getKey(), header.getValue()));
            AmqpReplay.Copies copies = exchanges.routeReplay(new AmqpReplay.Route(
                    route.user(),
                    route.vhost(),
                    route.exchange(),
                    route.routingKey(),
                    item.station(),
                    item.subject(),
                    stored));
            List<Map.Entry<String, String>> headers = new ArrayList<>(item.headers());
            headers.removeIf(header -> header.getKey().startsWith("sm-"));
            if (route.exchange() == null) {
                // The queue then continues the message's `x-death`.
                headers.add(Map.entry("sm-origin", "REROUTED"));
            }
            headers.addAll(copies.headers().entrySet());
            Item routed = new Item(item.number(), item.label(), "", item.partition(), 0, "", headers, item.payload());
            return copies.destinations().stream()
                    .map(each -> {
                        Placement placement = placer.place(routed, placer.get(each.station()), each.topicKey(), "");
                        return each.group().isEmpty() ? placement : placement.forGroup(each.group(), 0);
                    })
                    .toList();
        }

        @Override
        public String describe() {
            return route.exchange() == null ? "the queues that failed them" : "exchange '" + route.exchange() + "'";
        }
    }
}
