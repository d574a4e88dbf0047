package dev.stationmaster.engine.contract;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/// Asks the leader of a stream about its subjects; the response is a [SubjectReply]. Sent on [#SUBJECTS] followed by
/// the stream's name. The leader keeps no state, and limits each response to one short turn of its loop.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = SubjectRequest.Scan.class, name = "scan"),
    @JsonSubTypes.Type(value = SubjectRequest.Changes.class, name = "changes"),
    @JsonSubTypes.Type(value = SubjectRequest.Last.class, name = "last"),
    @JsonSubTypes.Type(value = SubjectRequest.History.class, name = "history")
})
public sealed interface SubjectRequest {
    String SUBJECTS = "$SM.API.SUBJECTS.";

    /// The position at which a [Scan] or a [History] begins.
    long START = Long.MAX_VALUE;

    /// Lists the subjects in no defined order. One that exists throughout the scan is listed at least once.
    ///
    /// @param position [#START], or the previous reply's `next`, which is 0 at the end
    /// @param sinceMillis the reply's `since` is the first sequence stored at or after this time
    record Scan(long position, long sinceMillis) implements SubjectRequest {}

    /// Counts the messages from a sequence on by subject. The reply's `next` is the first sequence not counted.
    ///
    /// @param intervalMillis all counted messages lie in one interval of this length since 1970
    record Changes(long fromSequence, long intervalMillis) implements SubjectRequest {}

    /// Reads the newest message of each subject that has one. The reply's `next` is how many subjects were looked at.
    record Last(List<String> subjects, int payloadBytesMax) implements SubjectRequest {}

    /// Reads the messages of one subject, newest first. A reply may have none although more follow.
    ///
    /// @param position [#START], or the previous reply's `next`, which is 0 at the end
    record History(String subject, long position, long sinceMillis, int payloadBytesMax) implements SubjectRequest {}
}
