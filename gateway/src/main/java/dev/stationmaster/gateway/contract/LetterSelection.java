package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which dead letters a call means: those that fit every part given. At least `ids` or `station` must be.
///
/// @param cause as a list of causes has it; `""` is that of letters without a reason
/// @param text part of the reason or of the payload
/// @param maxId excludes higher IDs. With the `maxId` of a listed cause, dead letters that arrived later are left
/// alone.
/// @param maxCount a resend or drop is refused if more than this many are selected
public record LetterSelection(
        @Nullable List<Long> ids,
        @Nullable String station,
        @Nullable String group,
        @Nullable String cause,
        @Nullable String text,
        @Nullable Long maxId,
        @Nullable Long maxCount) {
    public LetterSelection(
            @Nullable List<Long> ids,
            @Nullable String station,
            @Nullable String group,
            @Nullable String cause,
            @Nullable String text) {
        this(ids, station, group, cause, text, null, null);
    }

    public static LetterSelection ofIds(List<Long> ids) {
        return new LetterSelection(List.copyOf(ids), null, null, null, null);
    }

    public static LetterSelection ofStation(String station) {
        return new LetterSelection(null, station, null, null, null);
    }

    public static LetterSelection ofCause(String station, String cause) {
        return new LetterSelection(null, station, null, cause, null);
    }

    public static Builder builder() {
        return new Builder();
    }

    public Builder toBuilder() {
        return builder()
                .ids(ids)
                .station(station)
                .group(group)
                .cause(cause)
                .text(text)
                .maxId(maxId)
                .maxCount(maxCount);
    }

    /// Builds a value of [LetterSelection].
    public static final class Builder {
        private @Nullable List<Long> ids;
        private @Nullable String station;
        private @Nullable String group;
        private @Nullable String cause;
        private @Nullable String text;
        private @Nullable Long maxId;
        private @Nullable Long maxCount;

        private Builder() {}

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

        public Builder maxId(@Nullable Long value) {
            maxId = value;
            return this;
        }

        public Builder maxCount(@Nullable Long value) {
            maxCount = value;
            return this;
        }

        public LetterSelection build() {
            return new LetterSelection(ids, station, group, cause, text, maxId, maxCount);
        }
    }
}
