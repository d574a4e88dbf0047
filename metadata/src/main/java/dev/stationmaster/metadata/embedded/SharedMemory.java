package dev.stationmaster.metadata.embedded;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The System V shared memory segment of a server. A killed server leaves it behind, and only the next start on the
/// same data directory would remove it.
public final class SharedMemory {
    private static final Logger LOG = LoggerFactory.getLogger(SharedMemory.class);

    /// The line of `postmaster.pid` with the segment's key and ID.
    private static final int SEGMENT_LINE_INDEX = 6;

    private static final int IPC_RMID = 0;

    private SharedMemory() {}

    /// See [dev.stationmaster.metadata.EmbeddedDatabase#releaseSharedMemory].
    public static void release(Path dataDirectory) {
        if (Binaries.isWindows()) {
            return;
        }
        for (Path directory : List.of(dataDirectory, DatabaseFiles.staging(dataDirectory))) {
            try {
                String[] segment = Files.readAllLines(
                                directory.resolve(PostmasterFile.NAME), StandardCharsets.ISO_8859_1)
                        .get(SEGMENT_LINE_INDEX)
                        .strip()
                        .split(" +", -1);
                remove((int) Long.parseUnsignedLong(segment[0]), Integer.parseInt(segment[1]));
            } catch (IOException | IndexOutOfBoundsException | NumberFormatException _) {
                // The server removed both the file and the segment, or had not created them yet.
            }
        }
    }

    /// IDs are reused, so the key must still lead to this one.
    private static void remove(int key, int id) {
        try {
            MethodHandle find = function("shmget", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT));
            MethodHandle control = function("shmctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS));
            if ((int) find.invokeExact(key, 0L, 0) == id
                    && (int) control.invokeExact(id, IPC_RMID, MemorySegment.NULL) != 0) {
                LOG.warn("Failed to remove PostgreSQL's shared memory segment; run `ipcrm -m {}`", id);
            }
        } catch (Throwable failure) {
            LOG.warn("Failed to remove PostgreSQL's shared memory segment {}: {}", id, failure.toString());
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }
}
