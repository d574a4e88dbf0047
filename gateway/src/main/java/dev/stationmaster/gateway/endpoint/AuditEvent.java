package dev.stationmaster.gateway.endpoint;

/// The audit log entry that an [ApiEndpoint] writes. `action` and `message` are templates. A field is a path or
/// declared query parameter or a member of the body; `array.field` is a member of an array's items, and
/// `response.field` is a result.
///
/// - `{field}`: its values
/// - `{#field}`: the length of an array
/// - `{field:noun}`: a number with its noun, in the singular or plural
/// - `{field?text}`: the text if the field is neither missing, empty nor `false`, with `%s` for its values
/// - `{=one,other}`: a colon, and the names and values of those fields that are present
///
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
