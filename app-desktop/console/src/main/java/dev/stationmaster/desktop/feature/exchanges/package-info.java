/// The AMQP exchanges, bindings and queues, the route of a message, and sending to an exchange. Confined to the FX
/// thread.
@NullMarked
package dev.stationmaster.desktop.feature.exchanges;

import org.jspecify.annotations.NullMarked;
