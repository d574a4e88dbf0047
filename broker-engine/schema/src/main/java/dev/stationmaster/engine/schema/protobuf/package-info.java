/// Protobuf schemas: a `.proto` text without `protoc`.
///
/// Wire's parser reads the text, protobuf's own descriptors say whether it holds together. The judge walks the bytes by
/// a plan made from them, without building a message; the printer builds one.
@NullMarked
package dev.stationmaster.engine.schema.protobuf;

import org.jspecify.annotations.NullMarked;
