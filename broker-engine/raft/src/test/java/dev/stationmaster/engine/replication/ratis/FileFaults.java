package dev.stationmaster.engine.replication.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.metadata.TestOwnership;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// What power cuts and bad disks do to the Raft files of a replica.
final class FileFaults {
    private FileFaults() {}

    /// Keeps any subset of the blocks that were not fsynced, and a high-water mark that may be outdated.
    ///
    /// @return whether that left an incomplete entry
    static boolean losePower(RaftFiles files, FaultyNode.Durable durable, Random random) throws IOException {
        Path markFile = files.directory().resolve(HighWaterMark.FILE);
        MarkRecord mark = durable.mark();
        long acknowledged = Math.max(-1, mark.acknowledged() - random.nextInt(3));
        Files.write(
                markFile,
                mark.withIndexes(acknowledged, Math.min(acknowledged, mark.committed()))
                        .withProvenance(mark.files(), Provenance.UNKNOWN)
                        .withSentinel(files.mark().orElseThrow().sentinel())
                        .encode());

        List<SegmentFile> segments = SegmentFile.list(files.logDirectory());
        if (segments.isEmpty() || !segments.getLast().isOpen()) {
            return false;
        }
        SegmentFile open = segments.getLast();
        int flushed = endOf(open, durable.index());
        byte[] bytes = open.read();
        int block = random.nextBoolean() ? 512 : 4096;
        for (int from = flushed; from < bytes.length; from = (from / block + 1) * block) {
            if (random.nextInt(3) == 0) {
                Arrays.fill(bytes, from, Math.min(bytes.length, (from / block + 1) * block), (byte) 0);
            }
        }
        int length = switch (random.nextInt(6)) {
            case 0 -> flushed;
            case 1 -> Math.max(flushed, random.nextInt(bytes.length + 1) / block * block);
            default -> bytes.length + block;
        };
        Files.write(open.path(), Arrays.copyOf(bytes, length));
        return open.scan(_ -> {}).tail() != SegmentFile.Tail.INTACT;
    }

    /// The offset after an entry.
    static int endOf(SegmentFile file, long index) throws IOException {
        return (int) new SegmentFile(file.path(), file.firstIndex(), index)
                .scan(_ -> {})
                .validBytes();
    }

    /// Destroys the entry at `index`, and possibly all that follow. Does nothing if the log does not have it.
    static void destroyEntry(RaftFiles files, long index, Random random) throws IOException {
        for (SegmentFile file : SegmentFile.list(files.logDirectory())) {
            int start = endOf(file, index - 1);
            int end = endOf(file, index);
            if (start < end) {
                switch (random.nextInt(5)) {
                    case 0 -> truncate(file.path(), start);
                    case 1 -> truncate(file.path(), random.nextInt(start, end));
                    case 2 -> flip(file.path(), start + random.nextInt(2), random.nextInt(8));
                    case 3 -> flip(file.path(), random.nextInt(start, end), random.nextInt(8));
                    default -> Files.delete(file.path());
                }
            }
        }
    }

    static void truncate(Path file, long length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(length);
        }
    }

    static void flip(Path file, long offset, int bit) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, offset);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ (1 << bit))}), offset);
        }
    }

    /// Runs a shell script in `workingDirectory`, with the replica's directory in `$LIVE`.
    static void run(String script, RaftFiles files, Path workingDirectory) throws IOException {
        awaitLaterFileTime(workingDirectory);
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true);
        shell.environment().put("LIVE", files.directory().toString());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        int status = process.onExit().join().exitValue();
        assertThat(status).as("%s: %s", script, output).isZero();
    }

    /// File times advance in steps of some milliseconds.
    static void awaitLaterFileTime(Path directory) throws IOException {
        Path probe = directory.resolve("clock");
        FileTime before = Files.getLastModifiedTime(Files.writeString(probe, "x"));
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> Files.getLastModifiedTime(Files.writeString(probe, "x")), now -> !now.equals(before));
    }

    static boolean hasBirthTimes(Path directory) throws IOException {
        Path probe = Files.setLastModifiedTime(Files.createTempFile(directory, "birth", ""), FileTime.fromMillis(0));
        return !Files.getAttribute(probe, "creationTime").equals(FileTime.fromMillis(0));
    }

    /// Like `rm -r to; cp -a from to`.
    static void copy(Path from, Path to) throws IOException {
        TestOwnership.of(to).delete();
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
