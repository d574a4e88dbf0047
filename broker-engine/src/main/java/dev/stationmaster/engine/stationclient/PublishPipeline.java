package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.contract.Murmur3;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.ingest.SchemaCheck;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One client's publishes in flight. Reports their results in the order of the calls. Confined to the client's
/// executor.
final class PublishPipeline {
    private static final int IN_FLIGHT_MAX = 1024;
    private static final long IN_FLIGHT_BYTES_MAX = 16L << 20;
    private static final int KEY_BYTES_MAX = 4096;
    private static final long DEAD_LETTER_WAIT_SECONDS = 10;

    private final StationBackend backend;
    private final ClientIdentity identity;
    private final String producer;
    private final Executor executor;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>(1);
    private final AtomicBoolean isDrainQueued = new AtomicBoolean();
    private long inFlightBytes;
    private @Nullable Runnable onWritable;
    private boolean awaitsIngest;

    private static final class InFlight {
        final int bytes;
        final Consumer<PublishResult> callback;

        /// Written once by any thread.
        volatile @Nullable PublishResult result;

        InFlight(int bytes, Consumer<PublishResult> callback) {
            this.bytes = bytes;
            this.callback = callback;
        }
    }

    PublishPipeline(StationBackend backend, ClientIdentity identity, String producer, Executor executor) {
        this.backend = backend;
        this.identity = identity;
        this.producer = producer;
        this.executor = executor;
    }

    void publish(Publication publication, Consumer<PublishResult> callback) {
        InFlight publish = new InFlight(publication.payload().length + publication.properties().length, callback);
        inFlight.addLast(publish);
        inFlightBytes += publish.bytes;
        StationRef station = backend.station(publication.station());
        if (!backend.access().mayWrite(identity, publication.station())) {
            String reason = "user " + identity.user() + " may not write to station " + publication.station();
            complete(publish, new PublishResult.Refused(Kind.NOT_ALLOWED, reason));
        } else if (station == null) {
            String reason = "station " + publication.station() + " does not exist";
            complete(publish, new PublishResult.Refused(Kind.NOT_FOUND, reason));
        } else {
            send(publish, publication, station);
        }
    }

    private void send(InFlight publish, Publication publication, StationRef station) {
        String key = publication.key().orElse(null);
        int partitions = station.partitions().size();
        StreamRef partition = station.partitions()
                .get(
                        key == null
                                ? Math.floorMod(identity.clientId(), partitions)
                                : Murmur3.partitionIndex(key, partitions));
        String subject = StationMessage.baseSubject(partition);
        // An ack-based station drops what its groups' plain filter does not match.
        boolean marksTopic = key != null && publication.isTopicKey() && Station.isAckBased(station);
        if (key != null && publication.isTopicKey() && !marksTopic) {
            subject += "." + TopicKeys.toTokens(key);
        }
        byte[] headers = MessageHeaders.encode(publication, identity, producer, marksTopic);
        Message message = new Message(subject, "", headers, publication.payload());
        String tooLarge = sizeProblem(message);
        if (!tooLarge.isEmpty()) {
            complete(publish, new PublishResult.Refused(Kind.TOO_LARGE, tooLarge));
        } else if (station.settings().schema().isEmpty()
                || isValid(publish, publication, station, partition, message)) {
            backend.ingest()
                    .append(partition, message, identity, outcome -> complete(publish, resultOf(outcome, partition)));
        }
    }

    private String sizeProblem(Message message) {
        if (message.subject().length() > KEY_BYTES_MAX) {
            return exceeds("escaped topic", message.subject().length(), KEY_BYTES_MAX);
        }
        if (message.headers().length > MessageHeaders.BYTES_MAX) {
            return exceeds("header block", message.headers().length, MessageHeaders.BYTES_MAX);
        }
        return message.size() > backend.payloadBytesMax()
                ? exceeds("message with headers", message.size(), backend.payloadBytesMax())
                : "";
    }

    private static String exceeds(String what, int bytes, int limit) {
        return what + " of " + bytes + " bytes exceeds the limit of " + limit + " bytes";
    }

    /// Completes the publish unless it is valid.
    private boolean isValid(
            InFlight publish, Publication publication, StationRef station, StreamRef partition, Message message) {
        if (backend.directory().schema(station.settings().schema()) == null) {
            String reason = "schema " + station.settings().schema() + " has not reached this node yet";
            complete(publish, new PublishResult.Refused(Kind.UNAVAILABLE, reason));
            return false;
        }
        SchemaCheck.Rejection rejection =
                backend.ingest().validateSchema(station, partition, message, identity, publication.awaitsDeadLetter());
        if (rejection == null) {
            return true;
        }
        if (publication.awaitsDeadLetter()) {
            rejection
                    .deadLetter()
                    .completeOnTimeout(false, DEAD_LETTER_WAIT_SECONDS, TimeUnit.SECONDS)
                    .thenAccept(isWritten ->
                            complete(publish, new PublishResult.Refused(Kind.SCHEMA, rejection.reason(), isWritten)));
        } else {
            complete(publish, new PublishResult.Refused(Kind.SCHEMA, rejection.reason()));
        }
        return false;
    }

    private static PublishResult resultOf(Outcome outcome, StreamRef partition) {
        return switch (outcome) {
            case Outcome.Stored(long sequence) -> new PublishResult.Stored(partition.partition(), sequence, false);
            case Outcome.Duplicate(long original) -> new PublishResult.Stored(partition.partition(), original, true);
            case Outcome.Refused(JetStreamError error) -> new PublishResult.Refused(kindOf(error), error.description());
            case Outcome.Unknown(boolean maybeDone, String reason) ->
                maybeDone ? new PublishResult.Unknown(reason) : new PublishResult.Refused(Kind.UNAVAILABLE, reason);
            case Outcome.Done _ -> new PublishResult.Unknown("the partition reported no sequence");
        };
    }

    static Kind kindOf(JetStreamError error) {
        if (error.errorCode() == JetStreamErrors.STREAM_NOT_FOUND.errorCode()) {
            return Kind.NOT_FOUND;
        }
        if (error.errorCode() == JetStreamErrors.WRONG_LAST_SEQUENCE.errorCode()) {
            return Kind.CONFLICT;
        }
        if (error.errorCode() == JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE.errorCode()
                || error.equals(JetStreamErrors.STREAM_IS_MOVING)) {
            return Kind.UNAVAILABLE;
        }
        return error.code() >= 500 ? Kind.LIMIT : Kind.INVALID;
    }

    /// Any thread.
    private void complete(InFlight publish, PublishResult result) {
        publish.result = result;
        if (!isDrainQueued.get() && isDrainQueued.compareAndSet(false, true)) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        isDrainQueued.set(false);
        for (InFlight first = inFlight.peekFirst(); first != null; first = inFlight.peekFirst()) {
            PublishResult result = first.result;
            if (result == null) {
                break;
            }
            inFlight.removeFirst();
            inFlightBytes -= first.bytes;
            first.callback.accept(result);
        }
        maybeResume();
    }

    boolean isWritable() {
        return hasRoom() && !backend.ingest().congested();
    }

    private boolean hasRoom() {
        return inFlight.size() < IN_FLIGHT_MAX && inFlightBytes < IN_FLIGHT_BYTES_MAX;
    }

    void whenWritable(Runnable resume) {
        Runnable earlier = onWritable;
        onWritable = earlier == null
                ? resume
                : () -> {
                    earlier.run();
                    resume.run();
                };
        executor.execute(this::maybeResume);
    }

    private void maybeResume() {
        Runnable resume = onWritable;
        if (resume == null || !hasRoom() || awaitsIngest) {
            return;
        }
        if (backend.ingest().congested()) {
            awaitsIngest = true;
            backend.ingest()
                    .whenWritable(() -> executor.execute(() -> {
                        awaitsIngest = false;
                        maybeResume();
                    }));
        } else {
            onWritable = null;
            resume.run();
        }
    }
}
