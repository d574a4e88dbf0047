package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.storage.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `topology.json` in a node's directory: the last topology that the node adopted, and so the groups that it opens at
/// its start. Bare brokers and earlier releases have none.
final class TopologyFile {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String FILE = "topology.json";
    private static final int VERSION = 1;

    /// @param checksum CRC-32C of the topology as compact JSON. Replicas are deleted on the strength of this file.
    private record Form(int version, long checksum, JsonNode topology) {}

    private TopologyFile() {}

    /// @throws StartFailure if the file is damaged or of a later release
    static Optional<Topology> read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode form = JSON.readTree(Files.readAllBytes(file));
            int version = form.path("version").asInt(0);
            if (version > VERSION) {
                Exception newer = new UnsupportedFormatException(file.toString(), version, VERSION);
                throw new StartFailure("SM-DATA-VERSION", String.valueOf(newer.getMessage()), newer);
            }
            JsonNode topology = form.path("topology");
            if (!topology.isObject() || form.path("checksum").asLong(-1) != checksum(topology)) {
                throw new StartFailure("SM-DATA", file + " is damaged: its checksum does not match");
            }
            return Optional.of(JSON.treeToValue(topology, Topology.class));
        } catch (IOException cause) {
            throw new StartFailure("SM-DATA", "Failed to read " + file + ": " + cause.getMessage(), cause);
        } catch (JacksonException cause) {
            throw new StartFailure("SM-DATA", file + " is damaged: it is not valid JSON", cause);
        }
    }

    static void write(Path directory, Topology topology) throws IOException {
        JsonNode json = JSON.valueToTree(topology);
        Files.createDirectories(directory);
        WholeFile.write(directory.resolve(FILE), JSON.writeValueAsBytes(new Form(VERSION, checksum(json), json)));
    }

    private static long checksum(JsonNode topology) {
        CRC32C crc = new CRC32C();
        crc.update(JSON.writeValueAsBytes(topology));
        return crc.getValue();
    }
}
