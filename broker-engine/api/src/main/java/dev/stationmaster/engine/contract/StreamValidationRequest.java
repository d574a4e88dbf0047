package dev.stationmaster.engine.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;
/// Checks a JetStream configuration as creating or updating the stream would, and changes nothing. The response has
/// either `error`, or `config` with its defaults filled in.
///
/// @param current the configuration of the existing stream, null for a new one

public record StreamValidationRequest(
        Map<String, Object> config, @Nullable Map<String, Object> current) {
    public static final String SUBJECT = "$SM.API.STREAM.VALIDATE";
}
