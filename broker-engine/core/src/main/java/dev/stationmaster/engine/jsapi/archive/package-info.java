/// The stream archives of `nats backup`: nats-server's two formats, and validation of any uploaded archive.
@NullMarked
package dev.stationmaster.engine.jsapi.archive;

import org.jspecify.annotations.NullMarked;
