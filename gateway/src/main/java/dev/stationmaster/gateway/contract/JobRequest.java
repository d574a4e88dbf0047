package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/jobs`: which work, and on what; its selecting fields are those of [LetterSelection].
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
/// @param skipResent whether to skip dead letters that were already resent and await an acknowledgement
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
        @Nullable String keyFrom,
        @Nullable Long maxId,
        @Nullable Long maxCount,
        @Nullable Boolean skipResent) {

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
            @Nullable Boolean dryRun,
            @Nullable String keyFrom) {
        this(
                kind,
                ids,
                station,
                group,
                cause,
                text,
                toStation,
                edits,
                itemsPerSecond,
                dryRun,
                keyFrom,
                null,
                null,
                null);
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
        return builder()
                .kind(RESEND)
                .ids(which.ids())
                .station(which.station())
                .group(which.group())
                .cause(which.cause())
                .text(which.text())
                .maxId(which.maxId())
                .maxCount(which.maxCount())
                .toStation(toStation)
                .itemsPerSecond(itemsPerSecond)
                .dryRun(dryRun)
                .build();
    }

    /// The same with payloads that are changed on the way.
    public JobRequest edited(List<String> lines) {
        return toBuilder().edits(List.copyOf(lines)).build();
    }

    public JobRequest withKeyFrom(@Nullable String source) {
        return toBuilder().keyFrom(source).build();
    }

    public JobRequest skippingResent() {
        return toBuilder().skipResent(true).build();
    }

    public JobRequest asDryRun() {
        return toBuilder().dryRun(true).build();
    }

    /// The letters that it is about.
    public LetterSelection selection() {
        return new LetterSelection(ids, station, group, cause, text, maxId, maxCount);
    }

    public static Builder builder() {
        return new Builder();
    }

    public Builder toBuilder() {
        return builder()
                .kind(kind)
                .ids(ids)
                .station(station)
                .group(group)
                .cause(cause)
                .text(text)
                .toStation(toStation)
                .edits(edits)
                .itemsPerSecond(itemsPerSecond)
                .dryRun(dryRun)
                .keyFrom(keyFrom)
                .maxId(maxId)
                .maxCount(maxCount)
                .skipResent(skipResent);
    }

    /// Builds a value of [JobRequest].
    public static final class Builder {
        private @Nullable String kind;
        private @Nullable List<Long> ids;
        private @Nullable String station;
        private @Nullable String group;
        private @Nullable String cause;
        private @Nullable String text;
        private @Nullable String toStation;
        private @Nullable List<String> edits;
        private @Nullable Integer itemsPerSecond;
        private @Nullable Boolean dryRun;
        private @Nullable String keyFrom;
        private @Nullable Long maxId;
        private @Nullable Long maxCount;
        private @Nullable Boolean skipResent;

        private Builder() {}

        public Builder kind(@Nullable String value) {
            kind = value;
            return this;
        }

        public Builder ids(@Nullable List<Long> value) {
            ids = value;
            return this;
        }

        public Builder station(@Nullable String value) {
            station = value;
            return this;
        }

        public Builder group(@Nullable String value) {
            group = value;
            return this;
        }

        public Builder cause(@Nullable String value) {
            cause = value;
            return this;
        }

        public Builder text(@Nullable String value) {
            text = value;
            return this;
        }

        public Builder toStation(@Nullable String value) {
            toStation = value;
            return this;
        }

        public Builder edits(@Nullable List<String> value) {
            edits = value;
            return this;
        }

        public Builder itemsPerSecond(@Nullable Integer value) {
            itemsPerSecond = value;
            return this;
        }

        public Builder dryRun(@Nullable Boolean value) {
            dryRun = value;
            return this;
        }

        public Builder keyFrom(@Nullable String value) {
            keyFrom = value;
            return this;
        }

        public Builder maxId(@Nullable Long value) {
            maxId = value;
            return this;
        }

        public Builder maxCount(@Nullable Long value) {
            maxCount = value;
            return this;
        }

        public Builder skipResent(@Nullable Boolean value) {
            skipResent = value;
            return this;
        }

        public JobRequest build() {
            return new JobRequest(
                    kind,
                    ids,
                    station,
                    group,
                    cause,
                    text,
                    toStation,
                    edits,
                    itemsPerSecond,
                    dryRun,
                    keyFrom,
                    maxId,
                    maxCount,
                    skipResent);
        }
    }
}
