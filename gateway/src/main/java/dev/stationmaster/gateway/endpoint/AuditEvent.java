package dev.stationmaster.gateway.endpoint;

/// The audit log entry that an [ApiEndpoint] writes. `action` and `message` are templates: `{field}` is a path or
/// declared query parameter or a member of the body, `{#field}` is the length of an array, and `{field?text}` is the
/// text if the field is `true`. `{array.field}` lists a member of an array's items, and `{response.field}` is a number
/// in the response, whose `?text` needs only a value.
/// Only named fields are read, so payloads and passwords never reach the log.
///
/// @param action stable identifier for programs
/// @param target field that names the changed resource, `""` for none; an array produces one entry for each item
/// @param isStationEvent whether the target is a station that still exists, and shows the entry on its page
/// @param dryRunFlag field that is `true` in a request that changes nothing, `""` for none
public record AuditEvent(String action, String message, String target, boolean isStationEvent, String dryRunFlag) {

    public static final String RESPONSE = "response.";

    /// For endpoints that change nothing.
    public static final AuditEvent NONE = of("", "", "");

    public static AuditEvent of(String action, String message, String target) {
        return new AuditEvent(action, message, target, false, "");
    }

    public static AuditEvent ofStation(String action, String message, String target) {
        return new AuditEvent(action, message, target, true, "");
    }

    public AuditEvent unless(String flag) {
        return new AuditEvent(action, message, target, isStationEvent, flag);
    }
}
