/// JSON Schema, drafts 04 to 2020-12: [dev.stationmaster.engine.schema.json.JsonSchemas] is the way in.
///
/// A text becomes a graph of [dev.stationmaster.engine.schema.json.Shape]s, in which all drafts look alike. Messages
/// are
/// judged by that graph, the text for clients is written from it, and two versions are compared by it.
@NullMarked
package dev.stationmaster.engine.schema.json;

import org.jspecify.annotations.NullMarked;
