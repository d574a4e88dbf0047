/// Schemas of messages: whether a text is one, whether a message fits it, what it says, and what clients are sent.
///
/// Pure, except that [SchemaCatalog] is loaded from the metadata, and open to the gateway too. Each kind lives in a
/// room of its own, with the library that knows it; who uses
/// this room sees [Schemas] and what it returns.
@NullMarked
package dev.stationmaster.engine.schema;

import org.jspecify.annotations.NullMarked;
