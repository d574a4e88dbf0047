package dev.stationmaster.gateway.bucket;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/// The stream of one bucket, with its settings and figures as of the moment that it was opened. Immutable.
public final class BucketStream {
    /// Makes a message replace all earlier ones of its subject.
    static final Map.Entry<String, String> ROLLUP = Map.entry("Nats-Rollup", "sub");

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);
    private static final String EXPECTED_SEQUENCE = "Nats-Expected-Last-Subject-Sequence";
    private static final String WRONG_LAST_SEQUENCE = "[10071]";

    private final BrokerLink link;
    private final BucketKind kind;
    private final String name;
    private final JsonNode config;
    private final JsonNode state;

    private BucketStream(BrokerLink link, BucketKind kind, String name, JsonNode info) {
        this.link = link;
        this.kind = kind;
        this.name = name;
        this.config = info.path("config");
        this.state = info.path("state");
    }

    /// Empty too for a stream that only has the name of a bucket.
    static Optional<BucketStream> find(BrokerLink link, BucketKind kind, String name) {
        return read(link, "STREAM.INFO." + kind.stream(name), Map.of())
                .map(info -> new BucketStream(link, kind, name, info))
                .filter(BucketStream::isBucket);
    }

    /// Empty if the stream or message does not exist.
    static Optional<JsonNode> read(BrokerLink link, String operation, Map<String, ?> body) {
        return new JetStreamApi(link, READ_TIMEOUT).request(operation, body).ifFound();
    }

    static void write(BrokerLink link, String operation, Map<String, ?> body) {
        new JetStreamApi(link, WRITE_TIMEOUT).request(operation, body).orElseThrow();
    }

    static List<String> subjects(BucketKind kind, String name) {
        String prefix = prefix(kind, name);
        return kind == BucketKind.KEY_VALUE ? List.of(prefix + ">") : List.of(prefix + "C.>", prefix + "M.>");
    }

    private static String prefix(BucketKind kind, String name) {
        return (kind == BucketKind.KEY_VALUE ? "$KV." : "$O.") + name + ".";
    }

    /// The gateway publishes as root, so it must be certain that the subjects lead to this stream.
    private boolean isBucket() {
        List<String> subjects =
                config.path("subjects").valueStream().map(JsonNode::asString).toList();
        return (isMirror() || subjects.containsAll(subjects(kind, name)))
                && (kind == BucketKind.OBJECT_STORE || (history() >= 1 && history() <= BucketRequest.HISTORY_MAX));
    }

    private boolean isMirror() {
        return config.at("/mirror/name").asString("").startsWith(kind.stream(""));
    }

    private boolean isReadOnly() {
        return isMirror() || config.path("sealed").asBoolean(false);
    }

    public BucketsView.Bucket view() {
        boolean hasKeys = kind == BucketKind.KEY_VALUE;
        return new BucketsView.Bucket(
                kind,
                name,
                hasKeys ? subjectCount() : null,
                messageCount(),
                state.path("bytes").asLong(0),
                lastSequence(),
                messageCount() == 0
                        ? null
                        : Instant.parse(state.path("last_ts").asString()).toEpochMilli(),
                hasKeys ? (int) history() : null,
                TimeUnit.NANOSECONDS.toMillis(config.path("max_age").asLong(0)),
                config.path("num_replicas").asInt(1),
                isReadOnly(),
                hasKeys && allowsTtl());
    }

    boolean allowsTtl() {
        return config.path("allow_msg_ttl").asBoolean(false);
    }

    /// Parses a TTL that a user entered.
    ///
    /// @param what such as `TTL`
    static Duration parseTtl(String what, String text) {
        try {
            return TimingHeaders.wholeSeconds(text);
        } catch (InvalidInputException e) {
            throw Refusal.invalid(what + ": " + e.getMessage());
        }
    }

    String name() {
        return name;
    }

    /// What all subjects start with. A mirror keeps those of its origin, unless it transforms them.
    String prefix() {
        JsonNode mirror = config.path("mirror");
        return isMirror() && mirror.path("subject_transforms").isEmpty()
                ? prefix(
                        kind,
                        mirror.path("name").asString().substring(kind.stream("").length()))
                : prefix(kind, name);
    }

    long history() {
        return config.path("max_msgs_per_subject").asLong(0);
    }

    long subjectCount() {
        return state.path("num_subjects").asLong(0);
    }

    long messageCount() {
        return state.path("messages").asLong(0);
    }

    long lastSequence() {
        return state.path("last_seq").asLong(0);
    }

    Optional<BucketMessage> last(String subject) {
        return message(Map.of("last_by_subj", subject));
    }

    Optional<BucketMessage> next(String subject, long fromInclusive) {
        return message(Map.of("next_by_subj", subject, "seq", fromInclusive));
    }

    private Optional<BucketMessage> message(Map<String, ?> selector) {
        return read(link, "STREAM.MSG.GET." + kind.stream(name), selector)
                .map(response -> BucketMessage.of(response.path("message")));
    }

    /// Passes each subject that matches the pattern and has a message.
    void forEachSubject(String pattern, Consumer<String> action) {
        int offset = 0;
        while (true) {
            JsonNode page = read(
                            link,
                            "STREAM.INFO." + kind.stream(name),
                            Map.of("subjects_filter", pattern, "offset", offset))
                    .orElseThrow(this::unavailable);
            JsonNode subjects = page.at("/state/subjects");
            subjects.propertyNames().forEach(action);
            offset += subjects.size();
            if (subjects.isEmpty() || offset >= page.path("total").asInt(0)) {
                return;
            }
        }
    }

    BrowsePage browse(BrowseRequest request) {
        BrowsePage page = Json.read(
                link.request(BrowseRequest.SUBJECTS + kind.stream(name), Json.bytes(request), READ_TIMEOUT),
                BrowsePage.class);
        if (page.result() != BrowsePage.Result.READ) {
            throw unavailable();
        }
        return page;
    }

    private Refusal unavailable() {
        return new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-PARTITION-UNAVAILABLE",
                "Stream " + kind.stream(name) + " could not be read; try again shortly");
    }

    void requireWritable() {
        if (isReadOnly()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-BUCKET-READ-ONLY",
                    "Bucket " + name + (isMirror() ? " is a mirror; change its origin instead" : " is sealed"));
        }
    }

    CompletableFuture<PubAck> publish(String subject, List<Map.Entry<String, String>> headers, byte[] payload) {
        return link.publish(new Outgoing(subject, headers, payload), WRITE_TIMEOUT);
    }

    /// Stores the message if the last one of its subject has the expected sequence, where 0 stands for none.
    ///
    /// @return its sequence; empty if the expectation was wrong
    OptionalLong tryPublish(String subject, List<Map.Entry<String, String>> headers, byte[] payload, long expected) {
        List<Map.Entry<String, String>> all = new ArrayList<>(headers);
        all.add(Map.entry(EXPECTED_SEQUENCE, Long.toString(expected)));
        try {
            return OptionalLong.of(awaitAck(publish(subject, all, payload)));
        } catch (BrokerException e) {
            if (e.text().endsWith(WRONG_LAST_SEQUENCE)) {
                return OptionalLong.empty();
            }
            throw e;
        }
    }

    /// @return the sequence of the stored message
    long awaitAck(CompletableFuture<PubAck> ack) {
        try {
            return ack.join().sequence();
        } catch (CompletionException e) {
            if (e.getCause() instanceof BrokerException cause) {
                String reason = cause.text().replaceFirst("^nats: ", "");
                throw new BrokerException(cause.kind(), "Failed to write to bucket " + name + ": " + reason, cause);
            }
            throw e;
        }
    }

    /// @param subject without wildcards
    void purge(String subject) {
        write(link, "STREAM.PURGE." + kind.stream(name), Map.of("filter", subject));
    }

    /// @param what such as `Key a.b`
    static Refusal conflict(String what, long expected) {
        return new Refusal(
                Refusal.Kind.EXISTS,
                "SM-REVISION-CONFLICT",
                what + " was changed by another client; revision " + expected + " is not its current revision");
    }
}
