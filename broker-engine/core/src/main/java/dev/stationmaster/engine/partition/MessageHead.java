package dev.stationmaster.engine.partition;

/// A stored message of whose payload only the first bytes were read.
///
/// @param payloadBytes size of the whole payload
public record MessageHead(StoredMessage message, int payloadBytes) {}
