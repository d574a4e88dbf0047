package dev.stationmaster.engine.contract;

import org.jspecify.annotations.Nullable;

/// Asks the leader of a stream to put a consumer elsewhere, or what that would mean. Sent on [#SUBJECTS] with the
/// stream's name behind; a [Reply] answers.
///
/// @param at sequence of the next message, milliseconds since 1970, or how many messages back
/// @param place [Reply#place()] of the reset that is taken back; for [To#PLACE] alone
/// @param dryRun whether to say only what it would do
/// @param skipsUnsettled whether a move backward skips the unsettled messages before its target; null for false
public record ConsumerReset(
        String consumer,
        To to,
        long at,
        byte @Nullable [] place,
        boolean dryRun,
        @Nullable Boolean skipsUnsettled) {
    public static final String SUBJECTS = "$SM.API.CONSUMER.RESET.";

    public ConsumerReset(String consumer, To to, long at, byte @Nullable [] place, boolean dryRun) {
        this(consumer, to, at, place, dryRun, null);
    }

    /// A dry run whose [Reply#skipped] is the consumer's backlog before a sequence.
    public static ConsumerReset countingBacklogBefore(String consumer, long sequence) {
        return new ConsumerReset(consumer, To.SEQUENCE, sequence, null, true, true);
    }

    public enum To {
        /// The oldest message.
        START,
        /// Only what comes from now on.
        END,
        SEQUENCE,
        /// The first message that is not older.
        TIME,
        /// So many messages before the newest that was delivered.
        BACK,
        /// Where it was before a reset. What was settled since stays settled.
        PLACE
    }

    /// @param before sequence of the next new message until now
    /// @param next the same afterwards
    /// @param again messages that were delivered and come again
    /// @param skipped messages that nobody settled and that do not come any more
    /// @param place leads back to where the consumer was; empty after a dry run
    public record Reply(ConsumerResult result, long before, long next, long again, long skipped, byte[] place) {
        public static Reply without(ConsumerResult why) {
            return new Reply(why, 0, 0, 0, 0, new byte[0]);
        }
    }
}
