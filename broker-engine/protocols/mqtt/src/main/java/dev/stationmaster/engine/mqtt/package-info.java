/// MQTT 3.1.1 and 5 on a `StationClient`; docs/mqtt.md has the mapping. Connections are confined to their event loop.
@NullMarked
package dev.stationmaster.engine.mqtt;

import org.jspecify.annotations.NullMarked;
