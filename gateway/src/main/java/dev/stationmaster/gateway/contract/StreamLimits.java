package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StoredKind;

/// `GET /api/console/stations/{name}/limits`: the editable settings of a NATS stream, key-value bucket or object
/// store. A limit of 0 means none.
///
/// @param name `stream:NAME`
/// @param maxMessagesPerSubject the history of a key-value bucket
/// @param duplicateWindowMillis is lowered with a maximum age below it
/// @param discardsNew whether a full stream rejects new messages instead of deleting the oldest
/// @param sealed whether only the replicas can be changed
public record StreamLimits(
        String name,
        long maxAgeMillis,
        long maxBytes,
        long maxMessages,
        long maxMessagesPerSubject,
        long maxMessageBytes,
        int replicas,
        long duplicateWindowMillis,
        boolean discardsNew,
        boolean sealed) {
    /// The limits that can be changed.
    public enum Limit {
        MAX_AGE("maxAgeMillis"),
        MAX_BYTES("maxBytes"),
        MAX_MESSAGES("maxMessages"),
        MAX_MESSAGES_PER_SUBJECT("maxMessagesPerSubject"),
        MAX_MESSAGE_BYTES("maxMessageBytes");

        private final String field;

        Limit(String field) {
            this.field = field;
        }

        /// Its name in the API.
        public String field() {
            return field;
        }

        /// The others would drop single keys of a bucket or chunks of an object, which NATS clients do not expect.
        public boolean appliesTo(StoredKind kind) {
            return switch (this) {
                case MAX_AGE, MAX_BYTES -> true;
                case MAX_MESSAGES -> kind == StoredKind.STREAM;
                case MAX_MESSAGES_PER_SUBJECT, MAX_MESSAGE_BYTES -> kind != StoredKind.OBJECT_STORE;
            };
        }
    }

    public long value(Limit limit) {
        return switch (limit) {
            case MAX_AGE -> maxAgeMillis;
            case MAX_BYTES -> maxBytes;
            case MAX_MESSAGES -> maxMessages;
            case MAX_MESSAGES_PER_SUBJECT -> maxMessagesPerSubject;
            case MAX_MESSAGE_BYTES -> maxMessageBytes;
        };
    }
}
