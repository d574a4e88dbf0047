package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The JSON of MQTT's records. Each has a `version`, and readers ignore fields that they do not know.
final class RecordJson {
    static final int VERSION = 1;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private RecordJson() {}

    static byte[] write(Object record) {
        return JSON.writeValueAsBytes(record);
    }

    /// @throws StationException if it is damaged or of a later version
    static <T> T read(String key, byte[] json, Class<T> type) {
        try {
            JsonNode tree = JSON.readTree(json);
            int version = tree.path("version").asInt(0);
            if (version != VERSION) {
                throw new StationException(
                        Kind.INVALID, "record " + key + " has version " + version + ", but this node reads " + VERSION);
            }
            return JSON.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw new StationException(Kind.INVALID, "record " + key + " is not readable: " + e.getOriginalMessage());
        }
    }
}
