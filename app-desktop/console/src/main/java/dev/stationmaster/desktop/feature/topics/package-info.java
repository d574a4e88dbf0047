/// The tree of MQTT topics with their values, rates and history. Confined to the FX thread.
@NullMarked
package dev.stationmaster.desktop.feature.topics;

import org.jspecify.annotations.NullMarked;
