package dev.stationmaster.gateway;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.engine.contract.ConsumerPause;
import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DispositionQuery;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.contract.RebalanceRequest;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StepDownRequest;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Brokers;
import dev.stationmaster.gateway.broker.Credentials;
import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.broker.Pull;
import dev.stationmaster.gateway.broker.Subscribed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/// A cluster of one node in memory behind the gateway's port to the brokers: stations, streams, durables, and
/// the replies
/// that the brokers give. Every request that a gateway makes is understood or answered with no responders.
public final class FakeBrokers implements Brokers {
    private static final ExchangeGraph NO_EXCHANGES =
            new ExchangeGraph("/", List.of("/"), List.of(), List.of(), List.of(), 0, 0, List.of());

    static final int MAX_PAYLOAD = 4096;

    record Stored(long sequence, long millis, List<Map.Entry<String, String>> headers, byte[] payload) {}

    static final class Durable {
        long delivered;
        long pausedUntilMillis;
        int maxAckPending = -1;
        /// Only reported; requests for its dispositions time out.
        boolean recordsDispositions;
        final TreeMap<Long, Boolean> pending = new TreeMap<>();
        final TreeSet<Long> givenBack = new TreeSet<>();
        final List<String> verdicts = new CopyOnWriteArrayList<>();
    }

    static final class Stream {
        final List<Stored> messages = new ArrayList<>();
        /// Pending schedules by sequence. They never fire.
        final TreeMap<Long, Stored> schedules = new TreeMap<>();
        final Map<String, Durable> durables = new TreeMap<>();
        final Map<Long, String> removedBy = new ConcurrentHashMap<>();
        /// Only reported; acknowledged messages stay.
        String retention = "limits";
        long last;
    }

    final Map<String, Integer> stations = new TreeMap<>();
    final Map<String, Stream> streams = new TreeMap<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    final List<BiConsumer<String, byte[]>> updates = new CopyOnWriteArrayList<>();
    final Map<String, Consumer<Delivery>> groupMembers = new ConcurrentHashMap<>();
    final List<String> letterAcks = new CopyOnWriteArrayList<>();
    /// What the leader of a stream has on record of its deliveries.
    final Map<String, Function<DeliveryEvents, DeliveryEvents.Page>> records = new ConcurrentHashMap<>();
    /// How long each publish would wait for its ack.
    final List<Duration> publishTimeouts = new CopyOnWriteArrayList<>();
    /// How long each pull request would wait for messages.
    final List<Duration> pullWaits = new CopyOnWriteArrayList<>();

    volatile boolean down;
    /// Only the requests that a node answers from its own copy succeed.
    volatile boolean hasNoQuorum;

    volatile boolean isJetStreamUnavailable;
    /// How long a picture of the cluster takes, as when a node that died is waited for.
    volatile long clusterTakesNanos;
    /// Requests for the list of all stations time out, as on an overloaded node. Lookups by name still succeed.
    volatile boolean stationListTimesOut;

    /// Requests for statistics time out, as while a Raft group has no leader.
    volatile boolean failsStatistics;

    /// How many more requests to resend dead letters succeed before the broker is unavailable for them.
    final AtomicInteger resendsBeforeOutage = new AtomicInteger(Integer.MAX_VALUE);
    /// IDs of the dead letters that were resent.
    final List<Long> resent = new CopyOnWriteArrayList<>();

    /// A stream whose leader responds to neither statistics nor consumer requests; `""` for none.
    volatile String silentStream = "";

    /// By subject; other disposition queries are not served.
    final Map<String, DispositionQuery.Reply> dispositionReplies = new HashMap<>();

    volatile boolean diskFull;
    /// Schema of each station that has one, by internal name.
    final Map<String, String> schemas = new ConcurrentHashMap<>();
    /// What each request that attaches or detaches a schema said.
    final List<JsonNode> schemaRequests = new CopyOnWriteArrayList<>();
    /// Version that producers of a station are told, where it is not the first.
    final Map<String, Integer> schemaVersions = new ConcurrentHashMap<>();
    volatile boolean keepsMisfits = true;
    /// What was told of messages that a schema refused.
    final List<JsonNode> misfits = new CopyOnWriteArrayList<>();
    volatile String refusal = "";
    /// How many pulls that wait end at once, as when their leader changes.
    final AtomicInteger earlyEnds = new AtomicInteger();

    /// Pulls that were not answered yet.
    final AtomicInteger pulls = new AtomicInteger();

    volatile String password = "memphis";
    volatile int logins;
    volatile String lastUpdate = "";

    /// The response to every request about moves.
    volatile MovesReply moves = new MovesReply(List.of(), "", "");

    final List<String> moveRequests = new CopyOnWriteArrayList<>();

    private final FakeLink internal = new FakeLink("$sm");

    @Override
    public BrokerLink internal() {
        return internal;
    }

    @Override
    public BrokerLink login(Credentials credentials) {
        if (down) {
            throw new BrokerException(Kind.UNAVAILABLE, "no broker can be reached");
        }
        boolean known =
                credentials.username().equals("root") || credentials.username().equals("app");
        if (!known || !credentials.password().equals(password) || credentials.accountId() != 1) {
            throw new BrokerException(Kind.LOGIN_REFUSED, "Authorization Violation");
        }
        logins++;
        return new FakeLink(credentials.username());
    }

    @Override
    public int maxPayload() {
        return MAX_PAYLOAD;
    }

    @Override
    public void close() {}

    synchronized void station(String internalName, int partitions) {
        if (stations.putIfAbsent(internalName, partitions) == null) {
            for (int p = 1; p <= partitions; p++) {
                streams.put(internalName + "$" + p, new Stream());
            }
        }
    }

    /// A consumer group that has read nothing.
    /// As a NATS client makes it.
    synchronized void stream(String name) {
        stations.put(StationsReply.STREAM + name, 1);
        streams.put(name, new Stream());
    }

    synchronized void group(String internalName, String group) {
        streams.forEach((name, stream) -> {
            if (name.startsWith(internalName + "$") || name.equals(internalName)) {
                stream.durables.putIfAbsent(group, new Durable());
            }
        });
    }

    synchronized void remove(String internalName) {
        stations.remove(internalName);
        streams.keySet().removeIf(stream -> stream.startsWith(internalName + "$"));
        String update = "{\"station_name\":\"" + internalName + "\",\"type\":\"remove_station\",\"update\":null}";
        push("$memphis_sdk_clients_updates", update);
    }

    /// Tells all clients something.
    void push(String subject, String payload) {
        updates.forEach(listener -> listener.accept(subject, payload.getBytes(StandardCharsets.UTF_8)));
    }

    /// Removes messages up to a sequence, as retention does.
    synchronized void forget(String stream, long last) {
        streams.get(stream).messages.removeIf(message -> message.sequence <= last);
    }

    /// Adds an hourly schedule and returns its sequence.
    synchronized long schedule(String name, byte[] payload) {
        Stream stream = streams.get(name);
        stream.last++;
        stream.schedules.put(
                stream.last, new Stored(stream.last, 0, List.of(Map.entry("Nats-Schedule", "@hourly")), payload));
        return stream.last;
    }

    synchronized List<Stored> schedules(String stream) {
        return List.copyOf(streams.get(stream).schedules.values());
    }

    synchronized List<Stored> messages(String stream) {
        return List.copyOf(streams.get(stream).messages);
    }

    private final class FakeLink implements BrokerLink {
        private final String user;
        private final String id = UUID.randomUUID().toString();
        private volatile boolean closed;

        FakeLink(String user) {
            this.user = user;
        }

        @Override
        public boolean isConnected() {
            return !down && !closed;
        }

        @Override
        public boolean isOpen() {
            return !closed;
        }

        @Override
        public String connectionId() {
            return id;
        }

        @Override
        public int maxPayload() {
            return MAX_PAYLOAD;
        }

        @Override
        public byte[] request(String subject, byte[] payload, Duration timeout) {
            requests.add(subject);
            checkUp();
            if (hasNoQuorum && !subject.equals("$SM.API.STATIONS") && !subject.equals("$SM.API.CLUSTER")) {
                throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
            }
            if (isJetStreamUnavailable && subject.startsWith("$JS.API.")) {
                return Json.bytes(
                        Map.of("error", Map.of("code", 503, "err_code", 10_008, "description", "stream is moving")));
            }
            synchronized (FakeBrokers.this) {
                JsonNode body = Json.mapper().readTree(payload);
                Object answer = answer(subject, body);
                return answer instanceof byte[] raw ? raw : Json.bytes(answer);
            }
        }

        private Object answer(String subject, JsonNode body) {
            if (dispositionReplies.containsKey(subject)) {
                return dispositionReplies.get(subject);
            }
            if (subject.startsWith("$JS.API.STREAM.")) {
                return streamCall(subject, body);
            }
            if (subject.startsWith(DeliveryEvents.SUBJECTS)) {
                return records.getOrDefault(
                                subject.substring(DeliveryEvents.SUBJECTS.length()),
                                _ -> DeliveryEvents.Page.without(ConsumerResult.UNKNOWN_STREAM))
                        .apply(Json.mapper().treeToValue(body, DeliveryEvents.class));
            }
            if (subject.startsWith(DispositionQuery.SUBJECTS)) {
                throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
            }
            if (subject.startsWith("$JS.API.CONSUMER.LIST.")) {
                return consumerList(streams.get(subject.substring(subject.lastIndexOf('.') + 1)), body);
            }
            if (subject.startsWith("$JS.API.CONSUMER.") || subject.startsWith("$SM.API.CONSUMER.")) {
                return consumerCall(subject, body);
            }
            if (subject.startsWith(BrowseRequest.SUBJECTS)) {
                return page(
                        streams.get(subject.substring(BrowseRequest.SUBJECTS.length())),
                        Json.mapper().treeToValue(body, BrowseRequest.class));
            }
            if (subject.startsWith(SubjectRequest.SUBJECTS)) {
                return SubjectReply.without(BrowsePage.Result.READ);
            }
            if (subject.startsWith(ScheduleListRequest.SUBJECTS)) {
                return schedules(
                        subject.substring(ScheduleListRequest.SUBJECTS.length()),
                        Json.mapper().treeToValue(body, ScheduleListRequest.class));
            }
            return switch (subject) {
                case "$memphis_producer_creations" -> created(body, false);
                case "$memphis_consumer_creations" -> created(body, true);
                case "$SYS.REQ.SERVER.memphis-0.KICK" -> Map.of();
                case StepDownRequest.SUBJECT -> Map.of("error", "there is no other node", "groups", List.of());
                case "$SM.API.CLUSTER" -> {
                    LockSupport.parkNanos(clusterTakesNanos);
                    yield clusterReply();
                }
                case "$SM.API.STATIONS" -> {
                    String name = body.path("name").asString("");
                    if (stationListTimesOut && name.isEmpty()) {
                        throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
                    }
                    yield stationsReply(name, body.path("streams").asBoolean(false));
                }
                case AmqpRequests.EXPORT -> AmqpDefinitions.NONE;
                case AmqpRequests.ROLE_PREFIX -> new AmqpRequests.RolePrefix("", "vhost.");
                case MqttPublishRequest.SUBJECT -> new MqttPublishRequest.Published("mqtt", 1, 1, false);
                case RetainedRequests.CHANGES -> new RetainedRequests.Changes(List.of(), 0, 0);
                case MqttSessionRequests.LIST -> MqttSessionRequests.Listing.NONE;
                case MqttSessionRequests.SAVED -> MqttSessionRequests.SavedCopies.NONE;
                case MqttSessionRequests.GET -> Map.of("error", "no such session", "kind", "NOT_FOUND");
                case MqttSessionRequests.DELETE ->
                    new MqttSessionRequests.Deleted(body.path("clientId").asString(), 0L, false);
                case ExchangeRequests.GRAPH -> NO_EXCHANGES;
                case ExchangeRequests.ROUTE, ExchangeRequests.SEND -> new ExchangeRoute(NO_EXCHANGES, 0, "", List.of());
                case "$SM.API.GROUP.STATS.r1-1" -> {
                    if (failsStatistics) {
                        throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
                    }
                    yield statsReply();
                }
                case "$SM.API.STATION.CREATE" -> {
                    int partitions = body.path("partitions_number").asInt();
                    if (partitions < 1 || partitions > 100) {
                        yield Map.of("error", partitions + " partitions", "code", StationError.REFUSED.code());
                    }
                    station(body.path("name").asString().replace('.', '#'), partitions);
                    yield Map.of("error", refusal);
                }
                case "$SM.API.STATION.UPDATE" -> {
                    lastUpdate = body.toString();
                    yield Map.of("error", refusal, "code", StationError.REFUSED.code());
                }
                case ScaleRequest.SUBJECT, ScaleRequest.STATUS_SUBJECT ->
                    new ScaleReply(new ScaleStatus(1, 1, ScaleStatus.STABLE, 0, 0, 0, "", 1, false), List.of(), "", "");
                case MovesReply.SUBJECT, RebalanceRequest.SUBJECT, ReplicasRequest.SUBJECT -> {
                    moveRequests.add(subject + " " + body);
                    yield moves;
                }
                case "$SM.API.STATION.REMOVE" -> {
                    remove(body.path("name").asString().replace('.', '#'));
                    yield Map.of("error", "");
                }
                case "$memphis_schema_attachments", "$memphis_schema_detachments" -> schemaCall(body);
                case "$SM.API.DLS.RESEND", "$SM.API.DLS.RESEND_EDITED" -> {
                    if (resendsBeforeOutage.getAndDecrement() <= 0) {
                        throw new BrokerException(Kind.UNAVAILABLE, "no broker can be reached");
                    }
                    resent.addAll(
                            body.path("ids").valueStream().map(JsonNode::asLong).toList());
                    yield Map.of("sent", body.path("ids").size(), "noMember", List.of(), "error", "");
                }
                default -> throw new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request");
            };
        }

        /// Orders the schedules by sequence; each is due as many seconds after 1970 as its payload has bytes.
        private ScheduleList schedules(String name, ScheduleListRequest request) {
            if (name.equals(silentStream)) {
                throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
            }
            Stream stream = streams.get(name);
            if (stream == null) {
                return ScheduleList.without(BrowsePage.Result.UNKNOWN_STREAM);
            }
            return new ScheduleList(
                    stream.schedules.size(),
                    stream.schedules.values().stream()
                            .skip(request.offset())
                            // A broker may end a page early.
                            .limit(Math.min(request.limit(), 150))
                            .map(stored -> new ScheduleList.Entry(
                                    stored.sequence,
                                    name + ".scheduled",
                                    name + ".final",
                                    first(stored.headers, "Nats-Schedule"),
                                    first(stored.headers, "Nats-Schedule-Time-Zone"),
                                    stored.payload.length * 1_000_000_000L,
                                    stored.millis * 1_000_000,
                                    stored.payload.length))
                            .toList());
        }

        private static Object getMessage(String name, Stream stream, long sequence) {
            Stored found = stream.messages.stream()
                    .filter(message -> message.sequence == sequence)
                    .findFirst()
                    .orElse(stream.schedules.get(sequence));
            if (found == null) {
                return Map.of("error", Map.of("code", 404, "err_code", 10037, "description", "no message found"));
            }
            StringBuilder headers = new StringBuilder("NATS/1.0\r\n");
            found.headers.forEach(header -> headers.append(header.getKey() + ": " + header.getValue() + "\r\n"));
            return Map.of(
                    "message",
                    Map.of(
                            "subject",
                            name + (stream.schedules.containsKey(sequence) ? ".scheduled" : ".final"),
                            "seq",
                            sequence,
                            "time",
                            Instant.ofEpochMilli(found.millis).toString(),
                            "hdrs",
                            (headers + "\r\n").getBytes(StandardCharsets.UTF_8),
                            "data",
                            found.payload));
        }

        private Object schemaCall(JsonNode body) {
            schemaRequests.add(body);
            if (!refusal.isEmpty()) {
                return Map.of("error", refusal, "code", StationError.REFUSED.code());
            }
            String station = body.path("station_name").asString().replace('.', '#');
            if (body.has("name")) {
                schemas.put(station, body.path("name").asString());
            } else {
                schemas.remove(station);
            }
            push("$memphis_schema_updates_" + station, "{}");
            // As SDKs know it: no text, no problem.
            return new byte[0];
        }

        private Object created(JsonNode body, boolean consumer) {
            if (!refusal.isEmpty() || user.equals("app") && consumer) {
                String text = refusal.isEmpty() ? "user app is not allowed to access station x" : refusal;
                return Map.of("error", text, "code", StationError.NOT_ALLOWED.code());
            }
            String name = body.path("station_name").asString().replace('.', '#');
            station(name, 1);
            int partitions = stations.get(name);
            List<Integer> list = new ArrayList<>();
            for (int p = 1; p <= partitions; p++) {
                list.add(p);
                if (consumer) {
                    String group = body.path("consumers_group").asString().replace('.', '#');
                    streams.get(name + "$" + p).durables.putIfAbsent(group, new Durable());
                }
            }
            Map<String, Object> reply = new LinkedHashMap<>();
            reply.put(
                    "schema_update",
                    Map.of(
                            "schema_name",
                            schemas.getOrDefault(name, ""),
                            "active_version",
                            Map.of("version_number", schemaVersions.getOrDefault(name, 1))));
            reply.put("schemaverse_to_dls", keepsMisfits);
            reply.put("partitions_update", Map.of("partitions_list", list));
            reply.put("error", "");
            return reply;
        }

        private Object consumerCall(String subject, JsonNode body) {
            String[] words = subject.split("\\.");
            boolean isStandard = words[0].equals("$JS");
            String named =
                    isStandard ? words[words.length - 1] : body.path("consumer").asString("");
            Stream stream = streams.get(words[words.length - (isStandard ? 2 : 1)]);
            if (words[words.length - 1].equals(silentStream)) {
                throw new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request");
            }
            Durable durable = stream == null ? null : stream.durables.get(named);
            if (stream == null || durable == null) {
                return isStandard
                        ? Map.of("error", Map.of("code", 404, "err_code", 10014, "description", "consumer not found"))
                        : Map.of("result", ConsumerResult.UNKNOWN_CONSUMER);
            }
            return switch (words[3]) {
                case "INFO" -> consumerInfo(stream, named, durable);
                case "DURABLE" -> {
                    durable.maxAckPending =
                            body.path("config").path("max_ack_pending").asInt();
                    yield Map.of();
                }
                case "DELETE" -> Map.of("success", stream.durables.remove(named) != null);
                case "PAUSE" -> {
                    durable.pausedUntilMillis = body.path("untilMillis").asLong();
                    yield new ConsumerPause.Reply(ConsumerResult.DONE);
                }
                case "RESET" -> reset(stream, durable, Json.mapper().treeToValue(body, ConsumerReset.class));
                default -> ConsumerDetails.Reply.without(ConsumerResult.DONE);
            };
        }

        /// Two consumers on each page.
        private static Object consumerList(Stream stream, JsonNode body) {
            return Map.of(
                    "total",
                    stream.durables.size(),
                    "consumers",
                    stream.durables.entrySet().stream()
                            .skip(body.path("offset").asInt(0))
                            .limit(2)
                            .map(entry -> consumerInfo(stream, entry.getKey(), entry.getValue()))
                            .toList());
        }

        private static Map<String, Object> consumerInfo(Stream stream, String name, Durable durable) {
            return Map.of(
                    "name", name,
                    "config", Map.of("durable_name", name, "max_ack_pending", durable.maxAckPending),
                    "delivered", Map.of("stream_seq", durable.delivered),
                    "num_ack_pending", durable.pending.size(),
                    "num_pending", stream.last - durable.delivered);
        }

        /// Knows nothing of what is pending.
        private static ConsumerReset.Reply reset(Stream stream, Durable durable, ConsumerReset reset) {
            long before = durable.delivered;
            long to = switch (reset.to()) {
                case START -> 0;
                case END -> stream.last;
                case SEQUENCE -> reset.at() - 1;
                case BACK -> Math.max(0, before - reset.at());
                case TIME -> throw new IllegalArgumentException("the fake has no times");
                case PLACE -> Long.parseLong(new String(reset.place(), StandardCharsets.US_ASCII));
            };
            if (!reset.dryRun()) {
                durable.delivered = to;
            }
            return new ConsumerReset.Reply(
                    ConsumerResult.DONE,
                    before + 1,
                    to + 1,
                    Math.max(0, before - to),
                    Math.max(0, to - before),
                    Long.toString(before).getBytes(StandardCharsets.US_ASCII));
        }

        private Object streamCall(String subject, JsonNode body) {
            String name = subject.substring(subject.lastIndexOf('.') + 1);
            if (name.equals("NAMES")) {
                return Map.of("total", 0, "streams", List.of());
            }
            if (name.startsWith("$SM_") && name.equals(silentStream)) {
                throw new BrokerException(Kind.TIMEOUT, "nats: timeout");
            }
            if (name.startsWith("KV_")
                    || name.startsWith("OBJ_")
                    || (name.startsWith("$SM_") && !streams.containsKey(name))) {
                return Map.of("error", Map.of("code", 404, "err_code", 10059, "description", "stream not found"));
            }
            Stream stream = streams.get(name);
            if (stream == null) {
                throw new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request");
            }
            if (subject.contains(".SNAPSHOT.")) {
                // The archive is empty: its first chunk is the end marker.
                String inbox = body.path("deliver_subject").asString();
                groupMembers.get(inbox).accept(new Delivery(inbox, "", List.of(), new byte[0]));
                return Map.of("config", Map.of("name", name), "state", Map.of("last_seq", stream.last));
            }
            if (subject.contains(".INFO.")) {
                if (user.equals("app")) {
                    throw new BrokerException(Kind.PERMISSION, "Permissions Violation for Publish to " + subject);
                }
                long first = stream.messages.isEmpty() ? stream.last + 1 : stream.messages.getFirst().sequence;
                long bytes = stream.messages.stream()
                        .mapToLong(stored -> stored.payload.length)
                        .sum();
                return Map.of(
                        "config",
                        Map.of("subjects", List.of(name + ".final"), "retention", stream.retention),
                        "state",
                        Map.of(
                                "first_seq",
                                first,
                                "last_seq",
                                stream.last,
                                "messages",
                                stream.messages.size(),
                                "bytes",
                                bytes));
            }
            if (subject.contains(".MSG.GET.")) {
                return getMessage(name, stream, body.path("seq").asLong());
            }
            if (subject.contains(".MSG.DELETE.")) {
                long sequence = body.path("seq").asLong();
                return stream.messages.removeIf(message -> message.sequence == sequence)
                                || stream.schedules.remove(sequence) != null
                        ? Map.of("success", true)
                        : Map.of(
                                "error", Map.of("code", 400, "err_code", 10043, "description", "sequence " + sequence));
            }
            if (subject.contains(".PURGE.")) {
                int purged = stream.messages.size();
                stream.messages.clear();
                return Map.of("success", true, "purged", purged);
            }
            throw new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request");
        }

        @Override
        public CompletableFuture<PubAck> publish(Outgoing message, Duration timeout) {
            publishTimeouts.add(timeout);
            try {
                checkUp();
                long size = message.payload().length
                        + message.headers().stream()
                                .mapToLong(
                                        h -> h.getKey().length() + h.getValue().length() + 3L)
                                .sum()
                        + (message.headers().isEmpty() ? 0 : 12);
                if (size > MAX_PAYLOAD) {
                    throw new BrokerException(Kind.TOO_LARGE, "nats: maximum payload exceeded");
                }
                return CompletableFuture.completedFuture(store(message));
            } catch (BrokerException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private PubAck store(Outgoing message) {
            synchronized (FakeBrokers.this) {
                String name = message.subject().replaceFirst("\\.final(\\..*)?$", "");
                Stream stream = streams.get(name);
                if (stream == null) {
                    throw new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request");
                }
                String id = first(message.headers(), "msg-id");
                for (Stored stored : stream.messages) {
                    if (!id.isEmpty() && first(stored.headers, "msg-id").equals(id)) {
                        return new PubAck(name, stored.sequence, true);
                    }
                }
                stream.last++;
                Stored stored =
                        new Stored(stream.last, System.currentTimeMillis(), message.headers(), message.payload());
                if (first(message.headers(), "Nats-Schedule").isEmpty()) {
                    stream.messages.add(stored);
                } else {
                    stream.schedules.put(stream.last, stored);
                }
                return new PubAck(name, stream.last, false);
            }
        }

        @Override
        public void send(Outgoing message) {
            checkUp();
            if (message.subject().equals("$memphis_pm_acks")) {
                letterAcks.add(new String(message.payload(), StandardCharsets.UTF_8));
                return;
            }
            if (message.subject().equals("$memphis_schemaverse_dls")) {
                misfits.add(Json.mapper().readTree(message.payload()));
                return;
            }
            store(message);
        }

        @Override
        public List<Delivery> pull(Pull pull) throws InterruptedException {
            pulls.incrementAndGet();
            try {
                return await(pull);
            } finally {
                pulls.decrementAndGet();
            }
        }

        private List<Delivery> await(Pull pull) throws InterruptedException {
            pullWaits.add(pull.expires());
            checkUp();
            boolean early = !pull.expires().isZero() && earlyEnds.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            long end = System.nanoTime() + (early ? 0 : pull.expires().toNanos());
            while (true) {
                List<Delivery> got = take(pull);
                if (!got.isEmpty()
                        || System.nanoTime() >= end
                        || pull.isGivenUp().getAsBoolean()) {
                    return got;
                }
                synchronized (FakeBrokers.this) {
                    FakeBrokers.this.wait(5);
                }
            }
        }

        private List<Delivery> take(Pull pull) {
            synchronized (FakeBrokers.this) {
                Stream stream = streams.get(pull.stream());
                Durable durable = stream == null ? null : stream.durables.get(pull.durable());
                if (durable == null) {
                    throw new BrokerException(Kind.NO_RESPONDERS, "no consumer");
                }
                List<Delivery> got = new ArrayList<>();
                for (Stored stored : stream.messages) {
                    boolean again = durable.givenBack.contains(stored.sequence);
                    if ((again || stored.sequence > durable.delivered) && got.size() < pull.batch()) {
                        durable.givenBack.remove(stored.sequence);
                        durable.delivered = Math.max(durable.delivered, stored.sequence);
                        durable.pending.put(stored.sequence, true);
                        got.add(new Delivery(
                                pull.stream() + ".final",
                                "$JS.ACK." + pull.stream() + "." + pull.durable() + ".1." + stored.sequence + ".1."
                                        + stored.millis * 1_000_000 + ".0",
                                stored.headers,
                                stored.payload));
                    }
                }
                return got;
            }
        }

        @Override
        public CompletableFuture<Void> settle(String ackSubject, String verdict, Duration timeout) {
            synchronized (FakeBrokers.this) {
                String[] parts = ackSubject.split("\\.");
                Stream stream = streams.get(parts[2]);
                if (stream == null) {
                    return CompletableFuture.failedFuture(
                            new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request"));
                }
                Durable durable = stream.durables.get(parts[3]);
                durable.pending.remove(Long.parseLong(parts[5]));
                if (verdict.equals("-NAK")) {
                    durable.givenBack.add(Long.parseLong(parts[5]));
                }
                durable.verdicts.add(verdict);
            }
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public Subscribed subscribe(String subject, BiConsumer<String, byte[]> onMessage) {
            updates.add(onMessage);
            return () -> updates.remove(onMessage);
        }

        @Override
        public Subscribed subscribe(String subject, String group, Consumer<Delivery> onMessage) {
            groupMembers.put(subject, onMessage);
            return () -> groupMembers.remove(subject);
        }

        private void checkUp() {
            if (down || closed) {
                throw new BrokerException(Kind.UNAVAILABLE, "no broker can be reached now; try again in a moment");
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private static String first(List<Map.Entry<String, String>> headers, String name) {
        return headers.stream()
                .filter(h -> h.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private Object clusterReply() {
        Map<String, Object> node = new HashMap<>();
        node.put("id", 1);
        node.put("name", "memphis-0");
        node.put("client", "127.0.0.1:6666");
        node.put("websocket", "127.0.0.1:7770");
        node.put("monitor", "127.0.0.1:8222");
        node.put("up", true);
        node.put("connections", 2);
        node.put("diskFull", diskFull);
        node.put("inMsgs", 10);
        node.put("outMsgs", 20);
        node.put("deadLetters", Map.of("added", 7, "resent", 3, "waiting", 1));
        node.put("leads", stations.size());
        node.put("holds", stations.size());
        Map<String, Object> group = Map.of(
                "id",
                "r1-1",
                "leader",
                1,
                "term",
                3,
                "commitIndex",
                9,
                "hasRoom",
                !diskFull,
                "members",
                List.of(Map.of("node", 1, "lag", 0, "state", "leader")));
        return Map.of(
                "cluster",
                "test",
                "node",
                1,
                "metaLeader",
                1,
                "sync",
                "always",
                "nodes",
                List.of(node),
                "groups",
                List.of(group),
                "missing",
                List.of());
    }

    private static BrowsePage page(Stream stream, BrowseRequest request) {
        if (stream == null) {
            return BrowsePage.without(BrowsePage.Result.UNKNOWN_STREAM);
        }
        boolean up = request.direction() == BrowseRequest.Direction.UP;
        List<Stored> wanted = (up ? stream.messages : stream.messages.reversed())
                .stream()
                        .filter(m -> switch (request.start()) {
                            case END -> true;
                            case SEQUENCE -> up ? m.sequence >= request.at() : m.sequence <= request.at();
                            case TIME ->
                                up ? m.millis * 1_000_000 >= request.at() : m.millis * 1_000_000 <= request.at();
                        })
                        .toList();
        List<Stored> page = wanted.subList(0, Math.min(request.messagesMax(), wanted.size()));
        boolean more = wanted.size() > page.size();
        return new BrowsePage(
                BrowsePage.Result.READ,
                page.stream().map(m -> browsed(m, request.payloadBytesMax())).toList(),
                more ? wanted.get(page.size()).sequence : up ? stream.last + 1 : 0,
                more,
                List.of(),
                BrowsePage.Looked.of(
                        page.stream().map(m -> m.millis * 1_000_000).toList()),
                stream.last,
                stream.removedBy.get(request.at()));
    }

    private static BrowsePage.Message browsed(Stored message, int payloadBytesMax) {
        return new BrowsePage.Message(
                message.sequence,
                message.millis * 1_000_000,
                "",
                message.headers.stream()
                        .map(h -> new BrowsePage.Header(h.getKey(), h.getValue()))
                        .toList(),
                0,
                Arrays.copyOf(message.payload, Math.min(message.payload.length, payloadBytesMax)),
                message.payload.length);
    }

    /// @param wanted external name, `""` for all
    private Object stationsReply(String wanted, boolean andStreams) {
        List<Object> list = new ArrayList<>();
        stations.forEach((name, partitions) -> {
            boolean isStream = StationsReply.isStream(name);
            if (wanted.isEmpty()
                    ? isStream && !andStreams
                    : !StationsReply.nameOf(wanted).equals(name.replace('#', '.'))) {
                return;
            }
            List<Object> parts = new ArrayList<>();
            for (int p = 1; p <= partitions; p++) {
                String stream = isStream ? name.substring(StationsReply.STREAM.length()) : name + "$" + p;
                String group = stream.equals(silentStream) ? "r1-2" : "r1-1";
                parts.add(Map.of("partition", p, "stream", stream, "streamId", "1", "group", group));
            }
            Map<String, Object> station = new HashMap<>();
            station.put("name", name.replace('#', '.'));
            station.put("internalName", name);
            station.put("createdBy", "root");
            station.put("createdAt", "2026-01-01T00:00:00Z");
            station.put("retentionType", "message_age_sec");
            station.put("retentionValue", 3600);
            station.put("storage", "file");
            station.put("replicas", 1);
            station.put("idempotencyWindowMs", 120000);
            station.put("dlsPoison", true);
            station.put("dlsSchemaverse", true);
            station.put("dlsStation", "");
            station.put("schema", schemas.getOrDefault(name, ""));
            station.put("partitions", parts);
            station.put(
                    "terms",
                    schemas.containsKey(name)
                            ? List.of(new SchemaTerm(
                                    schemas.get(name),
                                    "avro",
                                    schemaVersions.getOrDefault(name, 1),
                                    0,
                                    0,
                                    SchemaTerm.OPEN))
                            : List.of());
            list.add(station);
        });
        return Map.of("stations", list);
    }

    private Object statsReply() {
        List<Object> list = new ArrayList<>();
        streams.forEach((name, stream) -> {
            List<Object> consumers = new ArrayList<>();
            stream.durables.forEach((durable, state) -> {
                long floor = state.pending.isEmpty() ? state.delivered : state.pending.firstKey() - 1;
                Map<String, Object> consumer = new HashMap<>();
                consumer.put("name", durable);
                consumer.put("undelivered", stream.last - state.delivered);
                consumer.put("ackPending", state.pending.size());
                consumer.put("deliveredSeq", state.delivered);
                consumer.put("ackFloorSeq", floor);
                consumer.put("delivered", state.delivered);
                consumer.put("acked", floor);
                consumer.put("oldestUnsettledTs", stream.last > floor ? System.currentTimeMillis() - 2000 : 0);
                consumer.put("maxDeliver", 1);
                consumer.put("maxAckPending", state.maxAckPending);
                consumer.put("pausedMs", Math.max(0, state.pausedUntilMillis - System.currentTimeMillis()));
                consumer.put("ackWaitMs", 10000);
                if (state.recordsDispositions) {
                    consumer.put("ledger", Map.of("removed", Map.of(), "dispositions", Map.of()));
                }
                consumers.add(consumer);
            });
            Map<String, Object> form = new HashMap<>();
            form.put("stream", name);
            form.put("messages", stream.messages.size());
            form.put(
                    "bytes",
                    stream.messages.stream().mapToLong(m -> m.payload.length).sum());
            form.put("firstSeq", stream.messages.isEmpty() ? stream.last + 1 : stream.messages.getFirst().sequence);
            form.put("lastSeq", stream.last);
            form.put("consumers", consumers);
            if (!name.equals(silentStream)) {
                list.add(form);
            }
        });
        return Map.of("group", "r1-1", "leader", 1, "streams", list);
    }
}
