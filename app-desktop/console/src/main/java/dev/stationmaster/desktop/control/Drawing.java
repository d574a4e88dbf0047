package dev.stationmaster.desktop.control;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A part of a screen that is made anew only when what it says has changed. Figures come each second; nodes that are
/// made
/// again for the same figures cost more than all else that the console does.
public final class Drawing {
    private @Nullable Object drawn;

    /// @param facts all that the part shows
    public void of(Object facts, Runnable draw) {
        if (!Objects.equals(facts, drawn)) {
            drawn = facts;
            draw.run();
        }
    }
}
