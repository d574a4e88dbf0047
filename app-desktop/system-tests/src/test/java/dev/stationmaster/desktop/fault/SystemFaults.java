package dev.stationmaster.desktop.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Controls `system-faults.c`, which traps writes, hangs disks and shifts wall clocks in a cluster of up to three nodes
/// that was started with [#environment]. Settings outlast the restart of a process.
public final class SystemFaults {
    /// In place of a node: the supervisor, the gateway and PostgreSQL.
    public static final int OTHER_PROCESSES = 0;

    /// A part of the path of every Raft log's open segment.
    public static final String RAFT_LOG = "/current/log_inprogress_";

    /// A part of the path of the log of the single-replica streams.
    public static final String LOCAL_LOG = "/slot-";

    private static final String LIBRARY = "system-faults.so";

    // The layout of `struct settings`.
    private static final int CLOCK_OFFSET = 0;
    private static final int DISK_OFFSET = 4;
    private static final int TRAP_COUNT_OFFSET = 8;
    private static final int TRAPS_OFFSET = 12;
    private static final int TRAP_BYTES = 128;
    private static final int FSYNC_DELAY_OFFSET = TRAPS_OFFSET + 4 * TRAP_BYTES;
    private static final int SETTINGS_BYTES = FSYNC_DELAY_OFFSET + 4;

    private final Path directory;
    private final List<ByteBuffer> settings = new ArrayList<>();

    private SystemFaults(Path directory) throws IOException {
        this.directory = directory;
        changeBootId();
        for (int node = OTHER_PROCESSES; node <= 3; node++) {
            Path file = Files.write(directory.resolve("settings-" + node), new byte[SETTINGS_BYTES]);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                settings.add(channel.map(FileChannel.MapMode.READ_WRITE, 0, SETTINGS_BYTES)
                        .order(ByteOrder.nativeOrder()));
            }
        }
    }

    /// Compiles the library into a new directory. Empty without Linux or a C compiler.
    public static Optional<SystemFaults> compile(Path directory) throws IOException, InterruptedException {
        if (OperatingSystem.current() != OperatingSystem.LINUX) {
            return Optional.empty();
        }
        String source = "system-faults.c";
        try (InputStream in = SystemFaults.class.getResourceAsStream(source)) {
            Files.copy(in, Files.createDirectories(directory).resolve(source));
        }
        Process compiler;
        try {
            compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", LIBRARY, source, "-ldl")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
        String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        assertThat(compiler.waitFor()).as("exit code of cc: %s", output).isZero();
        return Optional.of(new SystemFaults(directory.toAbsolutePath()));
    }

    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", directory.resolve(LIBRARY).toString(), "SYSTEM_FAULTS_DIRECTORY", directory.toString());
    }

    /// Processes that start from now on find that the machine was restarted.
    public void changeBootId() throws IOException {
        Files.writeString(directory.resolve("boot-id"), UUID.randomUUID() + "\n");
    }

    /// Adds to a node's wall clock. Its monotonic clock is unaffected.
    public void shiftClock(int node, Duration shift) {
        settings.get(node)
                .putInt(
                        CLOCK_OFFSET,
                        Math.toIntExact(clockOffset(node).plus(shift).toSeconds()));
    }

    public Duration clockOffset(int node) {
        return Duration.ofSeconds(settings.get(node).getInt(CLOCK_OFFSET));
    }

    /// Adds to the duration of every fsync of all processes.
    public void delayFsyncs(Duration delay) {
        settings.forEach(ofNode -> ofNode.putInt(FSYNC_DELAY_OFFSET, Math.toIntExact(delay.toMillis())));
    }

    /// Blocks every fsync in the node's directory until [#resumeDisk].
    public void hangDisk(int node, boolean writesToo) {
        settings.get(node).putInt(DISK_OFFSET, writesToo ? 2 : 1);
    }

    public void resumeDisk(int node) {
        settings.get(node).putInt(DISK_OFFSET, 0);
    }

    /// From now on, a write of more than a block to a matching file stores nothing and never returns, so it is neither
    /// fsynced nor acknowledged. Preallocation with zeros passes.
    public void trapWrites(int node, String pathPart, int blockBytes) {
        ByteBuffer ofNode = settings.get(node);
        int count = ofNode.getInt(TRAP_COUNT_OFFSET);
        // The margin keeps a few zeros at either end from being all that a second block gets.
        ofNode.slice(TRAPS_OFFSET + count * TRAP_BYTES, TRAP_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(blockBytes + 32)
                .put((pathPart + '\0').getBytes(UTF_8));
        VarHandle.releaseFence();
        ofNode.putInt(TRAP_COUNT_OFFSET, count + 1);
    }

    /// Returns how many of the nodes have a trapped write to a matching file.
    public int countTrapped(Collection<Integer> nodes, String pathPart) throws IOException {
        int count = 0;
        for (int node : nodes) {
            for (Path saved : savedWrites(node)) {
                if (TrappedWrite.read(saved).isTo(pathPart)) {
                    count++;
                    break;
                }
            }
        }
        return count;
    }

    /// Removes the traps of a node that was killed, and returns the writes that it was in.
    public List<TrappedWrite> takeTrapped(int node) throws IOException {
        settings.get(node).putInt(TRAP_COUNT_OFFSET, 0);
        List<TrappedWrite> writes = new ArrayList<>();
        for (Path saved : savedWrites(node)) {
            writes.add(TrappedWrite.read(saved));
            Files.delete(saved);
        }
        writes.sort(Comparator.comparing(TrappedWrite::file));
        return writes;
    }

    private List<Path> savedWrites(int node) throws IOException {
        List<Path> saved = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "write-" + node + "-*")) {
            files.forEach(saved::add);
        }
        return saved;
    }
}
