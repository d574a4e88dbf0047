package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;

/// Makes the screen of a place.
@FunctionalInterface
public interface ScreenFactory {
    /// @param life for all that the screen follows; ends when another place is opened
    Screen open(Place place, Lifetime life);
}
