package dev.stationmaster.engine.boot;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.storage.WholeFile;
import dev.stationmaster.metadata.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The random id that a node's directory was formatted with (`disk.json`). It is part of the node's Raft peer id, so
/// that an emptied disk never votes for what it has forgotten.
final class DiskIdentity {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String FILE = "disk.json";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{1,64}");

    /// @param checksum CRC-32C of the id in hex; absent in older files
    /// @param formed whether the node has created its Raft state; absent in older files and in a bare broker
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Form(
            String diskId,
            @Nullable String checksum,
            @Nullable Boolean formed) {}

    /// @throws StartFailure when the directory was never formatted, or is not the one that the cluster recorded
    static void check(Path directory, String expected, String remedy) {
        String found;
        try {
            found = read(directory).diskId();
        } catch (StartFailure unreadable) {
            throw new StartFailure(unreadable.code(), unreadable.getMessage() + "; " + remedy, unreadable);
        }
        if (!found.equals(expected)) {
            throw new StartFailure(
                    "SM-DISK-IDENTITY",
                    "Data directory " + directory + " has disk ID " + (found.isEmpty() ? "(none)" : found)
                            + ", but the cluster recorded " + expected
                            + " for this node. If the recorded disk is lost, " + remedy);
        }
    }

    /// The directory's id; `""` if it has none or the file is damaged.
    static String stored(Path directory) {
        try {
            return read(directory).diskId();
        } catch (StartFailure unreadable) {
            return "";
        }
    }

    /// Whether the node has created its Raft state; empty if the file does not say.
    static Optional<Boolean> formed(Path directory) {
        return Optional.ofNullable(read(directory).formed());
    }

    static void write(Path directory, String id, @Nullable Boolean formed) throws IOException {
        DurableFiles.createDirectories(directory);
        WholeFile.write(directory.resolve(FILE), JSON.writeValueAsBytes(new Form(id, checksum(id), formed)));
    }

    /// The id of a directory that is formatted now if it never was.
    static String formatted(Path directory) {
        String found = read(directory).diskId();
        if (!found.isEmpty()) {
            return found;
        }
        byte[] random = new byte[6];
        new SecureRandom().nextBytes(random);
        String id = HexFormat.of().formatHex(random);
        try {
            write(directory, id, null);
        } catch (IOException cause) {
            throw new StartFailure(
                    "SM-DATA", "Failed to write " + directory.resolve(FILE) + ": " + cause.getMessage(), cause);
        }
        return id;
    }

    private static Form read(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                return new Form("", null, null);
            }
            Form form = JSON.readValue(Files.readAllBytes(file), Form.class);
            String id = form == null || form.diskId() == null ? "" : form.diskId();
            if (form == null
                    || !ID.matcher(id).matches()
                    || (form.checksum() != null && !form.checksum().equals(checksum(id)))) {
                throw new StartFailure("SM-DATA", file + " is damaged: it does not contain a valid disk ID");
            }
            return form;
        } catch (IOException cause) {
            throw new StartFailure("SM-DATA", "Failed to read " + file + ": " + cause.getMessage(), cause);
        } catch (JacksonException cause) {
            throw new StartFailure("SM-DATA", file + " is damaged: it is not valid JSON", cause);
        }
    }

    private static String checksum(String id) {
        CRC32C crc = new CRC32C();
        crc.update(id.getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(crc.getValue());
    }

    private DiskIdentity() {}
}
