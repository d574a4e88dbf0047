package dev.stationmaster.engine.mqtt;

import java.util.Map;

/// What a persistent session's next connection must send again, beside its QoS 2 exchanges. Stored as JSON.
///
/// @param unacknowledged the deliveries of QoS 1, by packet ID
/// @param retained by the text of each filter whose retained messages were not all sent: the last revision that was
record ResumeState(Map<Integer, MessagePosition> unacknowledged, Map<String, Long> retained) {
    static final ResumeState NONE = new ResumeState(Map.of(), Map.of());
}
