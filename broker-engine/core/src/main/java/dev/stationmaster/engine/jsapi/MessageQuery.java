package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.List;

/// A request for stored messages, as in `STREAM.MSG.GET` and `DIRECT.GET` (NATS ADR-31). A field that is not set is 0
/// or empty.
///
/// @param sequence of the message, or the lower bound if the query has a subject or a batch size
/// @param startTimeNanos selects that sequence by time
/// @param multiLast patterns; the last message of each matching subject is selected
/// @param upToSequence inclusive upper bound of `multiLast`
/// @param upToTimeNanos exclusive upper bound of `multiLast`
public record MessageQuery(
        long sequence,
        long startTimeNanos,
        String lastBySubject,
        String nextBySubject,
        List<String> multiLast,
        long upToSequence,
        long upToTimeNanos,
        int batch,
        int maxBytes,
        boolean omitHeaders) {

    /// @throws ApiRefusal if a field has the wrong type
    public static MessageQuery read(RequestBody json) {
        return read(json, json.string("last_by_subj"));
    }

    private static MessageQuery read(RequestBody json, String lastBySubject) {
        return new MessageQuery(
                json.unsigned("seq"),
                time(json, "start_time"),
                lastBySubject,
                json.string("next_by_subj"),
                json.strings("multi_last"),
                json.unsigned("up_to_seq"),
                time(json, "up_to_time"),
                json.clamped("batch"),
                json.clamped("max_bytes"),
                json.flag("no_hdr"));
    }

    /// Reads a request that names its subject in the API subject, where permissions apply to it.
    ///
    /// @throws ApiRefusal if the body selects messages too
    public static MessageQuery readForSubject(RequestBody json, String subject) {
        MessageQuery query = read(json, subject);
        if (!read(json).isEmpty() || query.upToSequence != 0 || query.upToTimeNanos != 0) {
            throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
        }
        return query;
    }

    /// No message is older than 1970, so an earlier time becomes the first nanosecond and remains set.
    private static long time(RequestBody json, String name) {
        return json.asksFor(name) ? Math.max(1, json.time(name)) : 0;
    }

    /// Whether no field selects a message.
    public boolean isEmpty() {
        return sequence == 0
                && startTimeNanos == 0
                && lastBySubject.isEmpty()
                && nextBySubject.isEmpty()
                && multiLast.isEmpty();
    }

    /// Empty for all subjects.
    public List<String> filters() {
        return nextBySubject.isEmpty() ? List.of() : List.of(nextBySubject);
    }

    /// @throws ApiRefusal if the query is empty, its fields exclude each other, or a value is invalid
    public void validate() {
        boolean hasStart = sequence != 0 || startTimeNanos != 0;
        boolean hasMultiLast = !multiLast.isEmpty();
        boolean hasConflict = (sequence != 0 && startTimeNanos != 0)
                || (upToSequence != 0 && upToTimeNanos != 0)
                || (hasMultiLast && !nextBySubject.isEmpty())
                || (!lastBySubject.isEmpty() && (hasStart || hasMultiLast || !nextBySubject.isEmpty() || batch > 0));
        if (isEmpty()
                || hasConflict
                || batch < 0
                || maxBytes < 0
                || !multiLast.stream().allMatch(SubjectPattern::isValidPattern)) {
            throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
        }
    }
}
