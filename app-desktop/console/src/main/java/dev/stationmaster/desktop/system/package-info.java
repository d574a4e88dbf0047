/// What the console keeps in places of the operating system: its log file and its login item. Calls block; any thread.
@NullMarked
package dev.stationmaster.desktop.system;

import org.jspecify.annotations.NullMarked;
