package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/jobs`: which work, and on what; `ids` to `text` as in [LetterSelection].
///
/// @param kind [#RESEND] is the only one so far
/// @param toStation null to send to the groups that failed; [#HOME] for the station that each letter is from, or the
///     name of another one: there it is a new message, and no dead letter any more once that is stored
/// @param edits changes of the payloads, in order, as [PayloadEdit] writes them; a letter that one of them does not fit
///     stays
/// @param itemsPerSecond 1..10,000; null or 0 for as many as get done
/// @param dryRun only say how many there are
/// @param keyFrom with `toStation`: the payload field (`customer.id`) or header (`headers.customer`) that holds the
///     partition key, for dead letters whose partition in that station is unknown
public record JobRequest(
        @Nullable String kind,
        @Nullable List<Long> ids,
        @Nullable String station,
        @Nullable String group,
        @Nullable String cause,
        @Nullable String text,
        @Nullable String toStation,
        @Nullable List<String> edits,
        @Nullable Integer itemsPerSecond,
        @Nullable Boolean dryRun,
        @Nullable String keyFrom) {

    /// Sends dead letters once more.
    public static final String RESEND = "resend-dead-letters";

    public static final String HOME = ".";

    public JobRequest(
            @Nullable String kind,
            @Nullable List<Long> ids,
            @Nullable String station,
            @Nullable String group,
            @Nullable String cause,
            @Nullable String text,
            @Nullable String toStation,
            @Nullable List<String> edits,
            @Nullable Integer itemsPerSecond,
            @Nullable Boolean dryRun) {
        this(kind, ids, station, group, cause, text, toStation, edits, itemsPerSecond, dryRun, null);
    }

    /// To the groups that failed, and to nobody else.
    public static JobRequest resend(LetterSelection which) {
        return resend(which, null, null, null);
    }

    public static JobRequest resend(
            LetterSelection which,
            @Nullable String toStation,
            @Nullable Integer itemsPerSecond,
            @Nullable Boolean dryRun) {
        return new JobRequest(
                RESEND,
                which.ids(),
                which.station(),
                which.group(),
                which.cause(),
                which.text(),
                toStation,
                null,
                itemsPerSecond,
                dryRun);
    }

    /// The same with payloads that are changed on the way.
    public JobRequest edited(List<String> lines) {
        return new JobRequest(
                kind, ids, station, group, cause, text, toStation, List.copyOf(lines), itemsPerSecond, dryRun, keyFrom);
    }

    public JobRequest withKeyFrom(@Nullable String source) {
        return new JobRequest(kind, ids, station, group, cause, text, toStation, edits, itemsPerSecond, dryRun, source);
    }

    public JobRequest asDryRun() {
        return new JobRequest(kind, ids, station, group, cause, text, toStation, edits, itemsPerSecond, true, keyFrom);
    }

    /// The letters that it is about.
    public LetterSelection selection() {
        return new LetterSelection(ids, station, group, cause, text);
    }
}
