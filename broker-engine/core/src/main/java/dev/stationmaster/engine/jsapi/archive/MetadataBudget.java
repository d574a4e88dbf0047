package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.input.TokenLimit;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Bounds the state and consumers of one archive, which stay on the heap while it is restored.
final class MetadataBudget {
    private static final long BYTES_MAX = 32 << 20;

    /// About the heap that an empty entry uses.
    private static final int ENTRY_BYTES_MIN = 256;

    private long used;

    byte[] charge(byte[] content) throws IOException {
        used += Math.max(content.length, ENTRY_BYTES_MIN);
        if (used > BYTES_MAX) {
            throw new IOException("the consumers of the archive exceed the limit of " + BYTES_MAX + " bytes");
        }
        return content;
    }

    JsonNode json(String name, byte[] content) throws IOException {
        Optional<String> violation = TokenLimit.violation(charge(content));
        if (violation.isPresent()) {
            throw new IOException(name + " in the archive " + violation.get());
        }
        try {
            return JsonMapper.shared().readTree(content);
        } catch (JacksonException e) {
            throw new IOException(name + " in the archive is not valid JSON", e);
        }
    }
}
