package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.deadletter.DeadLetterWriter;
import dev.stationmaster.engine.deadletter.RejectionCounter;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.ActiveSchema;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.Violation;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds messages against the schema of their station, where the station leaves that to the brokers. Thread-safe.
public final class SchemaCheck {
    private static final Logger log = LoggerFactory.getLogger(SchemaCheck.class);

    private final Directory directory;
    private final DeadLetterWriter deadLetters;
    private final RejectionCounter rejections;

    public SchemaCheck(Directory directory, DeadLetterWriter deadLetters, RejectionCounter rejections) {
        this.rejections = rejections;
        this.directory = directory;
        this.deadLetters = deadLetters;
    }

    /// Why the message does not fit, null when it does or nobody asks. A rejected message is counted and
    /// becomes a dead letter, if its station keeps those.
    @Nullable
    JetStreamError problem(StreamRef stream, Message message, ClientIdentity from) {
        ActiveSchema active = directory.enforced(stream);
        Optional<MessageSchema> schema = active == null ? Optional.empty() : active.schema();
        if (active == null || schema.isEmpty()) {
            return null;
        }
        Violation violation = schema.get().judge(message.payload()).orElse(null);
        if (violation == null) {
            return null;
        }
        rejections.countRejected(stream, Publishers.producer(message, from), from);
        // A node publishes only copies of dead letters, which are in the database already.
        if (!from.equals(ClientIdentity.ofNode(from.node()))) {
            keep(stream, message, violation.text());
        }
        return new JetStreamError(
                JetStreamErrors.BAD_REQUEST.code(),
                JetStreamErrors.BAD_REQUEST.errorCode(),
                describe(stream, active, violation));
    }

    /// A message that does not match its station's schema.
    ///
    /// @param deadLetter completes with whether its dead letter is in the database; may never complete
    public record Rejection(String reason, CompletableFuture<Boolean> deadLetter) {}

    /// Validates against the attached schema, enforced or not: for clients that do not validate themselves.
    ///
    /// @param alwaysKeep whether to write a dead letter even if the station keeps none for its schema
    /// @return null if the message is valid
    @Nullable
    Rejection validateAttached(
            StationRef station, StreamRef partition, Message message, ClientIdentity from, boolean alwaysKeep) {
        ActiveSchema active = directory.schema(station.settings().schema());
        Violation violation = active == null
                ? null
                : active.schema()
                        .flatMap(schema -> schema.judge(message.payload()))
                        .orElse(null);
        if (active == null || violation == null) {
            return null;
        }
        rejections.countRejected(partition, Publishers.producer(message, from), from);
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        boolean isQueued = (alwaysKeep || station.settings().dlsSchemaverse())
                && deadLetters.takeRefused(
                        station.name(), partition.partition(), message, violation.text(), () -> written.complete(true));
        if (!isQueued) {
            written.complete(false);
        }
        return new Rejection(describe(partition, active, violation), written);
    }

    private static String describe(StreamRef stream, ActiveSchema active, Violation violation) {
        String field = violation.field().isEmpty() ? "" : ", field " + violation.field();
        return "message rejected by station " + PartitionNames.external(stream.station())
                + " because it does not match schema " + active.ref().name() + ": " + violation.text() + " (rule "
                + violation.rule() + field + ")";
    }

    private void keep(StreamRef stream, Message message, String reason) {
        StationRef station = directory.station(stream.station());
        if (station != null
                && station.settings().dlsSchemaverse()
                && !deadLetters.takeRefused(station.name(), stream.partition(), message, reason)) {
            log.warn(
                    "[station {}] Discarding the dead letter of a message rejected by the schema: the write queue is full; PostgreSQL is slow or down",
                    station.name());
        }
    }
}
