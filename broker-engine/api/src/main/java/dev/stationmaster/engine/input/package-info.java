/// Reads what users type and save: times, durations, sizes and text files. The command line, the console, the gateway
/// and the broker share these parsers, so a value means the same everywhere. Stateless; depends on no other package.
@NullMarked
package dev.stationmaster.engine.input;

import org.jspecify.annotations.NullMarked;
