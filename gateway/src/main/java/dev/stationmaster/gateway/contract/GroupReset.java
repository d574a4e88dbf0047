package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/groups/reset`: puts consumer groups elsewhere in their stations, or says what that would
/// do.
///
/// @param to where: `start`, `newest`, `sequence`, `time` or `back`
/// @param at sequence, milliseconds since 1970, or how many messages back
/// @param partition only this one; null for all
/// @param dryRun whether to say only what it would do
public record GroupReset(
        @Nullable List<Name> groups,
        @Nullable String to,
        @Nullable Long at,
        @Nullable Integer partition,
        @Nullable Boolean dryRun) {

    public record Name(@Nullable String station, @Nullable String group) {}

    /// @param again messages that were delivered and come again
    /// @param skipped messages that nobody settled and that do not come any more
    /// @param undo pass it to `POST /api/console/undo/{id}` to go back, within an hour; null after a dry run
    /// @param losses of the stations in which messages are skipped. An undo does not restore deleted messages.
    public record Done(
            List<Partition> partitions,
            long again,
            long skipped,
            @Nullable Long undo,
            List<MessageLoss> losses) {
        public Done {
            partitions = List.copyOf(partitions);
            // A gateway of an earlier release omits them.
            losses = losses == null ? List.of() : List.copyOf(losses);
        }

        public Done(List<Partition> partitions, long again, long skipped, @Nullable Long undo) {
            this(partitions, again, skipped, undo, List.of());
        }

        public static Builder builder(List<Partition> partitions) {
            return new Builder(partitions);
        }

        /// Sums the totals from the partitions.
        public static final class Builder {
            private final List<Partition> partitions;
            private @Nullable Long undo;
            private List<MessageLoss> losses = List.of();

            private Builder(List<Partition> partitions) {
                this.partitions = partitions;
            }

            public Builder undo(long id) {
                undo = id;
                return this;
            }

            public Builder losses(List<MessageLoss> value) {
                losses = value;
                return this;
            }

            public Done build() {
                return new Done(
                        partitions,
                        partitions.stream().mapToLong(Partition::again).sum(),
                        partitions.stream().mapToLong(Partition::skipped).sum(),
                        undo,
                        losses);
            }
        }
    }

    /// @param before sequence of the next new message until now
    /// @param next the same afterwards
    public record Partition(
            String station, String group, int partition, long before, long next, long again, long skipped) {}
}
