package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StreamMove;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/stations/{name}`: changes what is not null. Name, partitions and storage of a station
/// stay what they are.
///
/// @param retentionType `message_age_sec`, `messages` or `bytes`; `ack_based` only where it is that already
/// @param retentionValue seconds, messages or bytes; messages beyond it are removed at once
/// @param dlsStation station that dead letters are copied to, `""` for none
/// @param addTags 1 to 20 characters each; one that is there already is as good
/// @param dryRun whether to say only what it would remove
/// @param recording when deliveries are recorded: `always`, `watched` or `off`
/// @param replicas 1, 3 or 5. The partitions move in the background, and the setting changes when all have moved.
public record StationChange(
        @Nullable String retentionType,
        @Nullable Long retentionValue,
        @Nullable Long idempotencyWindowMillis,
        @Nullable Boolean dlsPoison,
        @Nullable Boolean dlsSchemaverse,
        @Nullable String dlsStation,
        @Nullable List<String> addTags,
        @Nullable List<String> removeTags,
        @Nullable Boolean dryRun,
        @Nullable String recording,
        @Nullable Integer replicas) {

    /// The values of [#recording()], the default first.
    public static final List<String> RECORDING_MODES = List.of("always", "watched", "off");

    public StationChange(
            @Nullable String retentionType,
            @Nullable Long retentionValue,
            @Nullable Long idempotencyWindowMillis,
            @Nullable Boolean dlsPoison,
            @Nullable Boolean dlsSchemaverse,
            @Nullable String dlsStation,
            @Nullable List<String> addTags,
            @Nullable List<String> removeTags,
            @Nullable Boolean dryRun) {
        this(
                retentionType,
                retentionValue,
                idempotencyWindowMillis,
                dlsPoison,
                dlsSchemaverse,
                dlsStation,
                addTags,
                removeTags,
                dryRun,
                null);
    }

    public StationChange(
            @Nullable String retentionType,
            @Nullable Long retentionValue,
            @Nullable Long idempotencyWindowMillis,
            @Nullable Boolean dlsPoison,
            @Nullable Boolean dlsSchemaverse,
            @Nullable String dlsStation,
            @Nullable List<String> addTags,
            @Nullable List<String> removeTags,
            @Nullable Boolean dryRun,
            @Nullable String recording) {
        this(
                retentionType,
                retentionValue,
                idempotencyWindowMillis,
                dlsPoison,
                dlsSchemaverse,
                dlsStation,
                addTags,
                removeTags,
                dryRun,
                recording,
                null);
    }

    /// @param settings as they are now
    /// @param removal what a dry run says of stored messages, else null
    /// @param moves that a change of replicas started or, in a dry run, would start
    /// @param loss in a dry run, the same removal with the groups that it affects; otherwise null
    public record Done(
            StationView.Settings settings,
            @Nullable Removal removal,
            List<StreamMove> moves,
            @Nullable MessageLoss loss) {
        public Done {
            // A gateway of an earlier release omits them.
            moves = moves == null ? List.of() : List.copyOf(moves);
        }

        public Done(StationView.Settings settings, @Nullable Removal removal) {
            this(settings, removal, List.of());
        }

        public Done(StationView.Settings settings, @Nullable Removal removal, List<StreamMove> moves) {
            this(settings, removal, moves, null);
        }

        public static Builder builder(StationView.Settings settings) {
            return new Builder(settings);
        }

        /// Starts without a removal, moves and loss.
        public static final class Builder {
            private final StationView.Settings settings;
            private @Nullable Removal removal;
            private List<StreamMove> moves = List.of();
            private @Nullable MessageLoss loss;

            private Builder(StationView.Settings settings) {
                this.settings = settings;
            }

            public Builder removal(@Nullable Removal value) {
                removal = value;
                return this;
            }

            public Builder moves(List<StreamMove> value) {
                moves = value;
                return this;
            }

            public Builder loss(@Nullable MessageLoss value) {
                loss = value;
                return this;
            }

            public Done build() {
                return new Done(settings, removal, moves, loss);
            }
        }
    }

    /// Messages that a shorter retention removes.
    ///
    /// @param isExact false where the number is a close guess
    /// @param storedBeforeMillis they are those stored before, since 1970; null where the retention is not by age
    public record Removal(
            long messages, boolean isExact, @Nullable Long storedBeforeMillis) {}

    /// What a station keeps as dead letters.
    public static StationChange ofDeadLetters(@Nullable Boolean poison, @Nullable Boolean schemaverse) {
        return new StationChange(null, null, null, poison, schemaverse, null, null, null, null);
    }

    /// Where a station's dead letters are copied to, `""` for nowhere.
    public static StationChange ofDlsStation(String dlsStation) {
        return new StationChange(null, null, null, null, null, dlsStation, null, null, null);
    }

    /// The same, tried or done.
    public StationChange tried(boolean isDryRun) {
        return new StationChange(
                retentionType,
                retentionValue,
                idempotencyWindowMillis,
                dlsPoison,
                dlsSchemaverse,
                dlsStation,
                addTags,
                removeTags,
                isDryRun,
                recording,
                replicas);
    }

    /// The same with this number of replicas; null leaves the number unchanged.
    public StationChange withReplicas(@Nullable Integer count) {
        return new StationChange(
                retentionType,
                retentionValue,
                idempotencyWindowMillis,
                dlsPoison,
                dlsSchemaverse,
                dlsStation,
                addTags,
                removeTags,
                dryRun,
                recording,
                count);
    }

    /// Whether nothing is to be changed.
    public boolean changesNothing() {
        return tried(false).equals(ofDeadLetters(null, null).tried(false));
    }
}
