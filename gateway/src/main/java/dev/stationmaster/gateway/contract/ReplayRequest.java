package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/replays`: which messages to send again, and where to.
///
/// @param edits changes of payloads and headers, in order, as [PayloadEdit] writes them
/// @param itemsPerSecond 1..10,000; null or 0 for no limit
/// @param dryRun only count the messages and validate the request
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReplayRequest(
        @Nullable Source source,
        @Nullable Target target,
        @Nullable List<String> edits,
        @Nullable Integer itemsPerSecond,
        @Nullable Boolean dryRun) {
    /// The `kind` of its job.
    public static final String KIND = "replay";

    /// Exactly one of `station`, `deadLetters` and `upload`.
    ///
    /// @param station whose stored messages are sent: those in `messages`, or all that match the other fields
    /// @param from `oldest`, which is the default, `seq:…` or `time:…`
    /// @param until `newest`, which is the default, `seq:…` or `time:…`
    /// @param where a message filter
    /// @param failedQueue only the messages that this AMQP queue has dead-lettered
    /// @param reason only those with this reason in `x-death`
    /// @param upload the ID of a [ReplayUpload]
    /// @param uploadCount its messages; the request fails if the gateway has another number
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Source(
            @Nullable String station,
            @Nullable Integer partition,
            @Nullable String from,
            @Nullable String until,
            @Nullable String where,
            @Nullable List<MessagePlace> messages,
            @Nullable String failedQueue,
            @Nullable String reason,
            @Nullable LetterSelection deadLetters,
            @Nullable String upload,
            @Nullable Long uploadCount) {
        /// @param partition 0 for all
        public static Source range(String station, int partition, String from, String until, String where) {
            return new Source(station, partition, from, until, where, null, null, null, null, null, null);
        }

        public static Source messages(String station, List<MessagePlace> messages) {
            return new Source(station, null, null, null, null, List.copyOf(messages), null, null, null, null, null);
        }

        public static Source deadLetters(LetterSelection selection) {
            return new Source(null, null, null, null, null, null, null, null, selection, null, null);
        }

        public static Source upload(String id, long count) {
            return new Source(null, null, null, null, null, null, null, null, null, id, count);
        }

        public Source withCause(@Nullable String queue, @Nullable String deathReason) {
            return new Source(
                    station,
                    partition,
                    from,
                    until,
                    where,
                    messages,
                    queue,
                    deathReason,
                    deadLetters,
                    upload,
                    uploadCount);
        }
    }

    /// Exactly one of `station`, `topic`, `exchange` and `moveBack`.
    ///
    /// @param group with `station`: only this consumer group receives the messages
    /// @param subject for a NATS stream; by default each message keeps its own
    /// @param exchange `""` is the default exchange
    /// @param routingKey with `exchange`; by default each message keeps its own
    /// @param moveBack returns the messages of an AMQP dead-letter queue to the queues that failed them, and
    ///     deletes each once it is stored there
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Target(
            @Nullable String station,
            @Nullable String group,
            @Nullable String subject,
            @Nullable String topic,
            @Nullable String vhost,
            @Nullable String exchange,
            @Nullable String routingKey,
            @Nullable Boolean moveBack) {
        public static final Target MOVE_BACK = new Target(null, null, null, null, null, null, null, true);

        /// @param group null for all groups
        public static Target station(String station, @Nullable String group, @Nullable String subject) {
            return new Target(station, group, subject, null, null, null, null, null);
        }

        public static Target topic(String topic) {
            return new Target(null, null, null, topic, null, null, null, null);
        }

        public static Target exchange(String vhost, String exchange, @Nullable String routingKey) {
            return new Target(null, null, null, null, vhost, exchange, routingKey, null);
        }
    }

    public static ReplayRequest of(Source source, Target target) {
        return new ReplayRequest(source, target, null, null, null);
    }

    public ReplayRequest asDryRun() {
        return new ReplayRequest(source, target, edits, itemsPerSecond, true);
    }
}
