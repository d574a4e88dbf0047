package dev.stationmaster.engine.replication;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import java.util.Locale;

/// How large one command may be, and the error for a larger one.
public final class CommandLimits {
    /// Header and payload of a command that is alone in its log entry. The rest of the entry is for framing.
    public static final int BYTES_MAX = ReplicatedLog.ENTRY_BYTES_MAX - 4 * 1024;

    private CommandLimits() {}

    /// @param header of a command above [#BYTES_MAX], kind first
    public static Outcome refusal(byte[] header, long bytes) {
        return new Outcome.Refused(tooLarge(CommandCodec.describe(header[0] & 0xFF), bytes, BYTES_MAX));
    }

    public static JetStreamError tooLarge(String what, long bytes, long bytesMax) {
        return JetStreamErrors.BAD_REQUEST.about(String.format(
                Locale.ROOT,
                "%s is too large to replicate: %,d bytes exceed the maximum of %,d",
                what,
                bytes,
                bytesMax));
    }

    /// Names something that is above a limit, as the subject of a sentence.
    public static String sized(String what, long bytes, long bytesMax) {
        return String.format(Locale.ROOT, "%s (%,d bytes, more than %,d)", what, bytes, bytesMax);
    }
}
