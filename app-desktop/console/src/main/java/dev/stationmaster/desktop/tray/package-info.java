/// The icon in the system tray or menu bar. Its model is confined to the FX thread, the icon to the AWT event thread.
@NullMarked
package dev.stationmaster.desktop.tray;

import org.jspecify.annotations.NullMarked;
