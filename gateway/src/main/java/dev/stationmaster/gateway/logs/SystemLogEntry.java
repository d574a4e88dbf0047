package dev.stationmaster.gateway.logs;

import java.time.Instant;

/// One log event, with its stack trace if it has one.
///
/// @param sequence increases with time and is stable across requests, but has gaps
/// @param type `info`, `warn`, `err`, or `sys` for debug output
/// @param source a node's name, or `rest-gateway`
public record SystemLogEntry(long sequence, String type, String source, String text, Instant time) {}
