package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/deadletters`: a page of them, newest first.
///
/// @param causes of the station, or of all; none on later pages, and where a cause was asked for
/// @param total dead letters that were asked for, on all pages. Those with a text are not counted: it is the number on
///   the page, and one more where others follow
/// @param next pass it as `after` for the next page, null on the last one
/// @param keptHours how long a letter is kept after it failed last
public record DeadLettersView(
        List<DeadLetter> deadLetters,
        List<Cause> causes,
        long total,
        @Nullable String next,
        long keptHours) {

    /// The most ids that one [Cause] lists.
    public static final int CAUSE_IDS_MAX = 1_000;

    /// @param groups consumer groups that failed it; empty for a schema refusal
    /// @param kind `poison` or `schema`
    /// @param reason text of the refusal or of the dead-lettering client, `""` when deliveries ran out
    /// @param deliveries delivery count; null when not recorded
    /// @param headers the sender's; several values of one name stand in one text
    /// @param payload base64; the head only when it is longer than 16 KB
    /// @param expiresMillis when retention takes it
    /// @param resent how often it was sent again to the groups that failed it
    /// @param resentMillis the last time; null when never
    /// @param lives how often the message has become a dead letter, 1 for the first time
    /// @param partitionKnown false if an SDK rejected the message: SDKs report no partition, and `partition` is 1
    public record DeadLetter(
            long id,
            String station,
            int partition,
            long sequence,
            List<String> groups,
            String kind,
            String reason,
            @Nullable Integer deliveries,
            String producer,
            long size,
            Map<String, String> headers,
            String payload,
            long firstMillis,
            long lastMillis,
            long expiresMillis,
            int resent,
            @Nullable Long resentMillis,
            int lives,
            @Nullable Boolean partitionKnown) {

        public DeadLetter(
                long id,
                String station,
                int partition,
                long sequence,
                List<String> groups,
                String kind,
                String reason,
                @Nullable Integer deliveries,
                String producer,
                long size,
                Map<String, String> headers,
                String payload,
                long firstMillis,
                long lastMillis,
                long expiresMillis,
                int resent,
                @Nullable Long resentMillis,
                int lives) {
            this(
                    id,
                    station,
                    partition,
                    sequence,
                    groups,
                    kind,
                    reason,
                    deliveries,
                    producer,
                    size,
                    headers,
                    payload,
                    firstMillis,
                    lastMillis,
                    expiresMillis,
                    resent,
                    resentMillis,
                    lives,
                    null);
        }
    }

    /// `GET /api/console/deadletters/{id}`.
    ///
    /// @param letter with its whole payload
    /// @param headers the sender's, in order, repetitions included
    /// @param deliveries that led here, the oldest first; not all of them after a change of leader
    /// @param fields by the version of Protobuf or Avro that it was written with; null where there was none
    public record Whole(
            DeadLetter letter,
            List<MessagesView.Header> headers,
            List<Delivery> deliveries,
            @Nullable PayloadFields fields) {
        public Whole {
            headers = List.copyOf(headers);
            deliveries = List.copyOf(deliveries);
        }
    }

    /// @param client what the client calls itself, `""` when nobody can tell
    /// @param outcome `expired`, `refused` or `given up`
    public record Delivery(String group, long atMillis, String client, String outcome) {}

    /// Dead letters alike: the reason with its numbers and ids taken out.
    ///
    /// @param cause `""` where deliveries ran out
    /// @param ids newest first, at most as many as `causeIds` of the request: 1,000 by default
    /// @param newest id of the one that failed last
    /// @param groups that failed the newest one
    /// @param deliveries of the newest one; null when not recorded
    public record Cause(
            String station,
            String cause,
            long count,
            List<Long> ids,
            long newest,
            List<String> groups,
            @Nullable Integer deliveries,
            long lastMillis) {
        public Cause {
            // A gateway of an earlier release may omit them.
            ids = List.copyOf(Objects.requireNonNullElse(ids, List.of()));
            groups = List.copyOf(groups);
        }

        /// A cause without `ids`.
        public Cause(
                String station,
                String cause,
                long count,
                long newest,
                List<String> groups,
                @Nullable Integer deliveries,
                long lastMillis) {
            this(station, cause, count, List.of(), newest, groups, deliveries, lastMillis);
        }
    }

    /// How far a resend is.
    ///
    /// @param noMember ids whose groups have no connected member, at most 10,000 of them; they stay
    /// @param job the job that is not through yet, to be asked for at `GET
    ///     /api/console/deadletters/resend/{job}`; null when it has ended
    public record Resent(
            long sent, List<Long> noMember, @Nullable Long job) {
        public Resent {
            noMember = List.copyOf(noMember);
        }
    }

    /// Body of `POST /api/console/deadletters/retention`.
    ///
    /// @param hours how long dead letters are kept after they failed last, 1..720
    public record Keeping(@Nullable Long hours) {}

    /// @param undo pass it to `POST /api/console/undo/{id}` to have them again, within an hour; null when there were
    ///     none
    public record Dropped(long dropped, @Nullable Long undo) {}

    public DeadLettersView {
        deadLetters = List.copyOf(deadLetters);
        causes = List.copyOf(causes);
    }
}
