package dev.stationmaster.engine.mqtt;

/// The message to publish when a connection ends without a DISCONNECT. Stored as JSON.
///
/// @param expirySeconds of the message, from its publication; 0 for never
record Will(ApplicationMessage message, long delaySeconds, long expirySeconds) {}
