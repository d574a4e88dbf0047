package dev.stationmaster.gateway.backup;

import dev.stationmaster.gateway.Refusal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The constants and small records of a backup file.
///
/// `"SMBACKUP" | version:u32 | frame*`, where a frame is `kind:u8 | length:u32 | body | crc32c:u32`, big-endian. Each
/// checksum also covers the four bytes before its frame, which chains the frames to each other.
///
/// An entry is a frame that names it, followed by [#DATA] frames. Raise [#VERSION] whenever an earlier release could
/// not restore the file, including a new version of the engine's stream archive.
final class BackupFormat {

    static final String MAGIC = "SMBACKUP";
    static final int VERSION = 1;
    static final int BODY_BYTES_MAX = 4 << 20;

    static final int DATA = 0;

    /// Its data is a [BackupManifest].
    static final int MANIFEST = 1;

    /// Its data is a [BackupMetadata].
    static final int METADATA = 2;

    /// Its body is a [StreamHeader], and its data the engine's archive. Replaces an earlier entry of the same stream.
    static final int STREAM = 3;

    /// Its data is a sequence of [BackedUpDeadLetter] objects.
    static final int DEAD_LETTERS = 4;

    /// The last frame; its body is a [Trailer].
    static final int END = 5;

    /// The last frame of a backup that failed; its body is the cause.
    static final int FAILURE = 6;

    /// @param messages how many the stream had when its copy began
    /// @param config in JetStream's JSON
    record StreamHeader(String stream, long messages, JsonNode config) {}

    /// @param deleted stations of the manifest that are not complete in the backup; earlier releases skip them all
    /// @param incomplete those of them that were not deleted, each with the streams that it lacks
    /// @param warnings sentences about what is missing
    record Trailer(List<String> deleted, Map<String, List<String>> incomplete, List<String> warnings) {
        Trailer(List<String> deleted, @Nullable Map<String, List<String>> incomplete, @Nullable List<String> warnings) {
            this.deleted = List.copyOf(deleted);
            this.incomplete = incomplete == null ? Map.of() : Map.copyOf(incomplete);
            this.warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }
    }

    private BackupFormat() {}

    /// @param problem a predicate, such as "is truncated"
    static Refusal invalid(String problem) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-BACKUP-INVALID", "The backup " + problem);
    }

    /// @param previous the four bytes before the frame
    static int checksum(int previous, int kind, byte[] body, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(9)
                .putInt(previous)
                .put((byte) kind)
                .putInt(length)
                .flip());
        crc.update(body, offset, length);
        return (int) crc.getValue();
    }
}
