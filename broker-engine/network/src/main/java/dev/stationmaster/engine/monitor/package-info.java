/// nats-server's monitoring pages, such as `/varz`, `/connz` and `/healthz`, with its field names. They are served over
/// HTTP and as `$SYS` requests, on virtual threads. A field without a value here is omitted.
@NullMarked
package dev.stationmaster.engine.monitor;

import org.jspecify.annotations.NullMarked;
