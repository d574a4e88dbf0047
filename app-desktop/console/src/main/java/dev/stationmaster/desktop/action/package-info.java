/// What a user can do, each once: buttons, menus, keys, the palette and "copy as command" are made from it.
@NullMarked
package dev.stationmaster.desktop.action;

import org.jspecify.annotations.NullMarked;
