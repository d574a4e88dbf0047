/// Avro schemas, and messages of them as JSON text.
///
/// Avro's own library reads a schema and knows the rules for readers and writers. It names no places: those of faults
/// are found by a walk over the text before it.
@NullMarked
package dev.stationmaster.engine.schema.avro;

import org.jspecify.annotations.NullMarked;
