/// The headers and time patterns of message schedules (NATS ADR-51) and per-message TTLs (ADR-43). Stateless.
@NullMarked
package dev.stationmaster.engine.schedule;

import org.jspecify.annotations.NullMarked;
