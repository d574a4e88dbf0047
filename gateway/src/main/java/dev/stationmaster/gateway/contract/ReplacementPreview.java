package dev.stationmaster.gateway.contract;

/// `GET /api/console/nodes/{node}/replacement`.
///
/// @param message what replacing the node's disk would do, and which stations would lose their messages
public record ReplacementPreview(String message) {}
