package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.jsapi.StreamConfigJson;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.ReserveAdmission;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.time.Ticker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The last value of each key, replicated in the internal stream `$SM_<name>`, which the first write creates. A key
/// is any text; `/` separates the levels that filters match. A deleted key leaves an empty message for a while, so
/// that a [RecordView] sees it go.
///
/// Thread-safe. Futures fail with a [StationException] and complete on any thread, which must not be blocked. Writes
/// from one thread are applied in order once the stream exists.
public final class RecordTable {
    /// As expected revision: whatever is there.
    public static final long ANY = -1;

    /// As expected revision: the key has no value.
    public static final long ABSENT = 0;

    static final Duration TOMBSTONE_TTL = Duration.ofMinutes(10);
    static final int PAGE_BYTES = 128 * 1024;

    private static final String ORDER_HEADER = "Sm-Order";

    /// Older records yield to any write: after a restore, a source may use its sequences again.
    private static final Duration ORDER_WINDOW = Duration.ofMinutes(1);

    private final StationServices services;
    private final StationBackend backend;
    private final String streamName;
    private final String prefix;

    // Guarded by `this`.
    private @Nullable CompletableFuture<StreamRef> creation;
    private @Nullable RecordView view;

    /// Some of the records that match a filter.
    ///
    /// @param through pass it to get the next page
    public record Page(List<StoredRecord> records, long through, boolean isLast) {}

    /// Some of the newest writes of each key. A deletion has an empty value.
    ///
    /// @param through pass it to get the next ones
    /// @param last the newest revision
    public record Writes(List<Write> writes, long through, long last) {}

    /// @param timeMillis since 1970
    public record Write(StoredRecord record, long timeMillis) {}

    /// Ranks the writes that follow from the messages of one log.
    ///
    /// @param source names the log, without spaces
    public record Order(String source, long sequence) {
        /// Writes of different sources have no order.
        public boolean isAfter(Order other) {
            return source.equals(other.source) && sequence > other.sequence;
        }
    }

    RecordTable(StationServices services, StationBackend backend, String name) {
        this.services = services;
        this.backend = backend;
        this.streamName = StationsReply.INTERNAL_STREAM + name;
        this.prefix = ReserveAdmission.RECORD_SUBJECTS + name;
    }

    /// Whether anything was ever written, as far as this node knows.
    public boolean exists() {
        return stream() != null;
    }

    /// Asks the leader.
    public CompletableFuture<Optional<StoredRecord>> get(String key) {
        return newest(key).thenApply(newest -> newest.filter(record -> record.value().length > 0));
    }

    private CompletableFuture<Optional<StoredRecord>> newest(String key) {
        return newestMessage(key).thenApply(message -> message.map(this::recordOf));
    }

    private CompletableFuture<Optional<StoredMessage>> newestMessage(String key) {
        StreamRef stream = stream();
        return stream == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : services.reader()
                        .read(stream.id(), new ReadRequest(ReadRequest.LAST, List.of(subjectOf(key)), 1, 0))
                        .thenApply(page -> page.messages().stream().findFirst());
    }

    /// The records after a revision whose keys match a filter with MQTT's wildcards, by ascending revision.
    public CompletableFuture<Page> page(String filter, long afterRevision) {
        StreamRef stream = stream();
        if (stream == null) {
            return CompletableFuture.completedFuture(new Page(List.of(), afterRevision, true));
        }
        List<String> patterns = TopicKeys.patterns(prefix, filter);
        return services.reader()
                .read(stream.id(), new ReadRequest(afterRevision + 1, patterns, PAGE_BYTES, 0))
                .thenApply(page -> new Page(
                        recordsOf(page).stream()
                                .filter(record -> record.value().length > 0)
                                .toList(),
                        page.through(),
                        page.through() >= page.last()));
    }

    /// The key's newest write. Asks the leader.
    public CompletableFuture<Optional<Write>> lastWrite(String key) {
        return newestMessage(key).thenApply(message -> message.map(this::writeOf));
    }

    /// The writes after a revision, by ascending revision.
    public CompletableFuture<Writes> writesAfter(long revision) {
        StreamRef stream = stream();
        if (stream == null) {
            return CompletableFuture.completedFuture(new Writes(List.of(), 0, 0));
        }
        return services.reader()
                .read(stream.id(), new ReadRequest(revision + 1, List.of(), PAGE_BYTES, 0))
                .thenApply(page ->
                        new Writes(page.messages().stream().map(this::writeOf).toList(), page.through(), page.last()));
    }

    /// That of the newest write; 0 if there was none. Asks the leader.
    public CompletableFuture<Long> lastRevision() {
        StreamRef stream = stream();
        return stream == null
                ? CompletableFuture.completedFuture(0L)
                : services.reader()
                        .read(stream.id(), new ReadRequest(ReadRequest.END, List.of(), 1, 0))
                        .thenApply(ReadPage::last);
    }

    /// How many keys there are, including those deleted in the last ten minutes.
    public CompletableFuture<Long> count() {
        return state("messages");
    }

    /// The stored size of all records.
    public CompletableFuture<Long> bytes() {
        return state("bytes");
    }

    private CompletableFuture<Long> state(String field) {
        StreamRef stream = stream();
        if (stream == null) {
            return CompletableFuture.completedFuture(0L);
        }
        return backend.inquiries()
                .askAgain(stream.group(), "$JS.API.STREAM.INFO." + streamName, new byte[0], Duration.ofSeconds(10))
                .handle((response, failure) -> {
                    RequestBody state =
                            failure == null ? RequestBody.parse(response).object("state") : null;
                    if (state == null) {
                        throw new StationException(
                                Kind.UNAVAILABLE, "the leader of " + streamName + " did not respond");
                    }
                    return state.number(field, 0);
                });
    }

    /// Fails with `CONFLICT` if the key's revision is not the expected one.
    ///
    /// @param value not empty
    /// @param ttl after which the record disappears without a view noticing; zero for never
    /// @return the new revision
    public CompletableFuture<Long> put(String key, byte[] value, long expectedRevision, Duration ttl) {
        if (value.length == 0) {
            throw new IllegalArgumentException("The value of record " + key + " is empty");
        }
        return write(key, value, expectedRevision, ttl);
    }

    public CompletableFuture<Long> put(String key, byte[] value, long expectedRevision) {
        return put(key, value, expectedRevision, Duration.ZERO);
    }

    /// Fails like [#put].
    ///
    /// @return the revision of the deletion
    public CompletableFuture<Long> delete(String key, long expectedRevision) {
        return exists() || expectedRevision > 0
                ? write(key, new byte[0], expectedRevision, TOMBSTONE_TTL)
                : CompletableFuture.completedFuture(0L);
    }

    /// Writes unless the key was just written or deleted with a later order.
    ///
    /// @param value empty to delete the key
    /// @return the key's revision
    public CompletableFuture<Long> putInOrder(String key, byte[] value, Order order, Duration ttl) {
        List<Header> headers = List.of(new Header(ORDER_HEADER, order.source() + " " + order.sequence()));
        Duration lifetime = value.length == 0 ? TOMBSTONE_TTL : ttl;
        return newestMessage(key)
                .thenCompose(newest -> {
                    long revision = newest.map(StoredMessage::sequence).orElse(0L);
                    return newest.filter(message -> supersedes(message, order)).isPresent()
                            ? CompletableFuture.completedFuture(revision)
                            : withStream(stream -> append(stream, key, value, revision, lifetime, headers));
                })
                .exceptionallyCompose(failure -> StationException.of(failure).kind() == Kind.CONFLICT
                        ? putInOrder(key, value, order, ttl)
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean supersedes(StoredMessage stored, Order order) {
        String header = HeaderBlock.value(stored.headers(), ORDER_HEADER);
        long ageMillis = System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(stored.timeNanos());
        if (header == null || ageMillis > ORDER_WINDOW.toMillis()) {
            return false;
        }
        int space = header.indexOf(' ');
        return new Order(header.substring(0, space), Long.parseLong(header.substring(space + 1))).isAfter(order);
    }

    private CompletableFuture<Long> write(String key, byte[] value, long expected, Duration ttl) {
        CompletableFuture<Long> written = withStream(stream -> append(stream, key, value, expected, ttl));
        if (expected != ABSENT) {
            return written;
        }
        return written.exceptionallyCompose(failure ->
                StationException.of(failure).kind() != Kind.CONFLICT
                        ? CompletableFuture.failedFuture(failure)
                        : newest(key)
                                .thenCompose(newest ->
                                        newest.isPresent() && newest.get().value().length > 0
                                                ? CompletableFuture.failedFuture(failure)
                                                : withStream(stream -> append(
                                                        stream,
                                                        key,
                                                        value,
                                                        newest.map(StoredRecord::revision)
                                                                .orElse(0L),
                                                        ttl))));
    }

    private CompletableFuture<Long> append(StreamRef stream, String key, byte[] value, long expected, Duration ttl) {
        return append(stream, key, value, expected, ttl, List.of());
    }

    private CompletableFuture<Long> append(
            StreamRef stream, String key, byte[] value, long expected, Duration ttl, List<Header> extra) {
        List<Header> headers = new ArrayList<>(extra);
        if (expected != ANY) {
            headers.add(new Header("Nats-Expected-Last-Subject-Sequence", Long.toString(expected)));
        }
        if (!ttl.isZero()) {
            headers.add(new Header("Nats-TTL", Math.max(1, Math.ceilDiv(ttl.toMillis(), 1000)) + "s"));
        }
        CompletableFuture<Long> revision = new CompletableFuture<>();
        Message message = new Message(subjectOf(key), "", HeaderBlock.of(headers), value);
        backend.ingest().append(stream, message, ClientIdentity.ofNode(backend.node()), outcome -> {
            switch (outcome) {
                case Outcome.Stored(long sequence) -> revision.complete(sequence);
                case Outcome.Refused(JetStreamError error) ->
                    revision.completeExceptionally(new StationException(
                            PublishPipeline.kindOf(error), streamName + ": " + error.description()));
                case Outcome.Unknown _, Outcome.Duplicate _, Outcome.Done _ ->
                    revision.completeExceptionally(
                            new StationException(Kind.UNAVAILABLE, "the leader of " + streamName + " did not respond"));
            }
        });
        return revision;
    }

    private <T> CompletableFuture<T> withStream(Function<StreamRef, CompletableFuture<T>> action) {
        StreamRef stream = stream();
        return stream == null ? create().thenCompose(action) : action.apply(stream);
    }

    /// Creates the stream unless it exists. Call it before writes whose order matters.
    public synchronized CompletableFuture<StreamRef> create() {
        StreamRef stream = stream();
        if (stream != null) {
            return CompletableFuture.completedFuture(stream);
        }
        if (creation == null || creation.isDone()) {
            StreamCreation steps = new StreamCreation(
                    streamName,
                    () -> backend.meta().createStream(config()),
                    () -> Optional.ofNullable(stream()),
                    Ticker.system());
            creation = BlockingCalls.supply(steps::run);
        }
        return creation;
    }

    private StreamConfig config() {
        String json = """
                {"name":"%s","subjects":["%s.>"],"max_msgs_per_subject":1,"allow_msg_ttl":true,"num_replicas":%d,
                 "description":"State of the brokers' protocol servers; do not edit"}""".formatted(streamName, prefix, backend.replicasMax());
        return StreamConfigJson.read(RequestBody.parse(json.getBytes(StandardCharsets.UTF_8)));
    }

    /// This node's copy of the whole table, which the first call starts to load. Only for small tables.
    public synchronized RecordView view() {
        if (view == null) {
            view = new RecordView(services, this, streamName);
            view.start();
        }
        return view;
    }

    @Nullable
    StreamRef stream() {
        return backend.directory().stream(streamName);
    }

    /// Deletions have an empty value.
    List<StoredRecord> recordsOf(ReadPage page) {
        return page.messages().stream().map(this::recordOf).toList();
    }

    private Write writeOf(StoredMessage message) {
        return new Write(recordOf(message), TimeUnit.NANOSECONDS.toMillis(message.timeNanos()));
    }

    private StoredRecord recordOf(StoredMessage message) {
        String key = TopicKeys.fromTokens(message.subject().substring(prefix.length() + 1));
        return new StoredRecord(key, message.sequence(), message.payload());
    }

    private String subjectOf(String key) {
        return prefix + "." + TopicKeys.toTokens(key);
    }
}
