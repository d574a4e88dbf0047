package dev.stationmaster.engine.contract;

import java.util.List;

/// The response to a [SubjectRequest], which defines `next`.
///
/// @param lastSequence of the stream
/// @param subjectCount of the stream
/// @param since for a scan, the sequence at its time; for changes, when the first counted message was stored, in
///     milliseconds since 1970
public record SubjectReply(
        BrowsePage.Result result,
        long lastSequence,
        long subjectCount,
        long next,
        long since,
        List<Subject> subjects,
        List<BrowsePage.Message> messages) {

    /// One subject.
    ///
    /// @param messages in the stream, or for changes in their range
    /// @param first none of the subject's messages has a lower sequence
    public record Subject(String name, long messages, long first) {}

    public static SubjectReply without(BrowsePage.Result why) {
        return new SubjectReply(why, 0, 0, 0, 0, List.of(), List.of());
    }
}
