/// The dialog that replays messages, for all screens.
@NullMarked
package dev.stationmaster.desktop.replay;

import org.jspecify.annotations.NullMarked;
