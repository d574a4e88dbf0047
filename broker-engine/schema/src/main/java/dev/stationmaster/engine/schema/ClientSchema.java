package dev.stationmaster.engine.schema;

/// What an SDK gets of a schema.
///
/// @param text in the dialect that the clients read
/// @param message bare name of the protobuf message, else `""`
/// @param descriptor a serialized protobuf `FileDescriptorSet`, else empty; not copied, must not be changed
public record ClientSchema(String text, String message, byte[] descriptor) {}
