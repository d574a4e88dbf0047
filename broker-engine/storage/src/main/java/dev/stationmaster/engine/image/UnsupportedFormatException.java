package dev.stationmaster.engine.image;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Intact data that a newer release has written. Unlike damaged data it must never be repaired, replaced or removed.
///
/// It often arrives as the cause of an unchecked exception: look for it with [#find].
public final class UnsupportedFormatException extends IOException {
    private static final int CAUSES_MAX = 32;
    private static final String NEXT_STEP =
            ". A newer release of Stationmaster wrote it; start this node with that release or a later one";

    /// @param what names the data: "the checkpoint /data/checkpoint"
    public UnsupportedFormatException(String what, long foundVersion, long supportedVersionMax) {
        this(what + " has version " + foundVersion + ", but this release supports versions up to "
                + supportedVersionMax);
    }

    /// @param problem says what was found and what is supported; the next step is appended
    public UnsupportedFormatException(String problem) {
        super(problem + NEXT_STEP);
    }

    /// The failure itself or the first of its causes that is of this type.
    public static Optional<UnsupportedFormatException> find(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof UnsupportedFormatException unsupported) {
                return Optional.of(unsupported);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }
}
