/// Format versions of the files in the gateway's data directory. See `storage-formats.md`.
@NullMarked
package dev.stationmaster.gateway.format;

import org.jspecify.annotations.NullMarked;
