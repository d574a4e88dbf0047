package dev.stationmaster.gateway.export;

/// A count that a node reports. It may restart at zero.
///
/// @param sinceMillis since 1970: nothing that it counts happened earlier; 0 if that is unknown
record Count(long value, long sinceMillis) {}
