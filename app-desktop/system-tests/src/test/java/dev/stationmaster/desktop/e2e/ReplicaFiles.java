package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of one stream on one node. They show what the replica holds, whatever the product reports. The node may be
/// running, so any file can vanish at any time.
record ReplicaFiles(Path nodeDirectory, String group, String streamId) {
    private static final int TAIL_BYTES = 96 * 1024;
    private static final Pattern LOG_SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

    /// A flipped bit.
    ///
    /// @param bytes what the file has at `offset` until it is repaired or replaced
    record Damage(Path file, long offset, ByteBuffer bytes) {
        boolean isPresent() {
            return read(file, offset, bytes.remaining()).equals(bytes);
        }
    }

    Path checkpoint() {
        return nodeDirectory.resolve("streams").resolve(group).resolve("checkpoint");
    }

    /// Passes growing ends of the segment files, newest first, to `search` until it returns other than 0.
    long searchBackwards(ToLongFunction<CharSequence> search) {
        for (Path file : segments().reversed()) {
            long offset = Long.MAX_VALUE;
            for (int bytes = TAIL_BYTES; offset > 0; bytes *= 2) {
                offset = Math.max(0, file.toFile().length() - bytes);
                long found = search.applyAsLong(ISO_8859_1.decode(read(file, offset, bytes)));
                if (found != 0) {
                    return found;
                }
            }
        }
        return 0;
    }

    /// Flips a bit anywhere in a segment file; empty if there is none.
    Optional<Damage> damageSegment(Random random) throws IOException {
        List<Path> files = segments();
        double position = random.nextDouble();
        return files.isEmpty()
                ? Optional.empty()
                : flip(files.get((int) (position * files.size())), random.nextDouble(), random.nextInt(8), 16);
    }

    /// Flips a bit anywhere in the checkpoint; empty if there is none.
    Optional<Damage> damageCheckpoint(Random random) throws IOException {
        // The whole file identifies the damage, because the next checkpoint is similar.
        return flip(checkpoint(), random.nextDouble(), random.nextInt(8), 1 << 20);
    }

    /// Flips a bit anywhere in the written part of a Raft log; empty if it has no file.
    Optional<Damage> damageLog(String raftGroup, Random random) throws IOException {
        Optional<Path> file = logSegment(raftGroup, random.nextDouble());
        double position = random.nextDouble();
        int bit = random.nextInt(8);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        // The context must not reach the part that is still to be written.
        double written = Math.max(0, writtenBytes(file.get()) - 16)
                / (file.get().toFile().length() + 1.0);
        return flip(file.get(), position * written, bit, 16);
    }

    /// Cuts a file of a stopped node's Raft log short, and returns what it did.
    String truncateLog(String raftGroup, boolean anyFile, Random random) throws IOException {
        Optional<Path> file = logSegment(raftGroup, anyFile ? random.nextDouble() : 0);
        double position = random.nextDouble();
        if (file.isEmpty()) {
            return "there was no log to truncate";
        }
        int written = writtenBytes(file.get());
        try (FileChannel channel = FileChannel.open(file.get(), StandardOpenOption.WRITE)) {
            channel.truncate((long) (position * written));
            return file.get() + " was truncated from " + written + " to " + channel.size() + " bytes";
        }
    }

    /// Selects by an age from 0, the newest, to below 1.
    private Optional<Path> logSegment(String raftGroup, double age) {
        List<Path> files = logSegments(raftGroup);
        return files.stream()
                .sorted(Comparator.comparingLong(ReplicaFiles::firstIndex).reversed())
                .skip((long) (age * files.size()))
                .findFirst();
    }

    /// The length without the preallocated zeros.
    private static int writtenBytes(Path file) {
        ByteBuffer bytes = read(file, 0, (int) file.toFile().length());
        int length = bytes.limit();
        while (length > 0 && bytes.get(length - 1) == 0) {
            length--;
        }
        return length;
    }

    private static Optional<Damage> flip(Path file, double position, int bit, int contextBytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = channel.size();
            long offset = (long) (position * size);
            long from = Math.max(0, offset - contextBytes);
            byte[] context = new byte[(int) (Math.min(size, offset + contextBytes) - from)];
            if (size == 0 || channel.read(ByteBuffer.wrap(context), from) < context.length) {
                return Optional.empty();
            }
            context[(int) (offset - from)] ^= (byte) (1 << bit);
            channel.write(ByteBuffer.wrap(context, (int) (offset - from), 1), offset);
            return Optional.of(new Damage(file, from, ByteBuffer.wrap(context)));
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        }
    }

    /// The name of the Raft directory whose log contains `text`. It is the same on all nodes.
    Optional<String> findRaftGroup(String text) {
        return list(nodeDirectory.resolve("raft/groups"))
                .map(directory -> directory.getFileName().toString())
                .filter(name -> logSegments(name).stream()
                        .map(file -> ISO_8859_1.decode(
                                read(file, 0, (int) file.toFile().length())))
                        .anyMatch(content -> content.toString().contains(text)))
                .findFirst();
    }

    List<Path> logSegments(String raftGroup) {
        return list(nodeDirectory.resolve("raft/groups").resolve(raftGroup).resolve("current"))
                .filter(file -> firstIndex(file) >= 0)
                .toList();
    }

    /// The first index of the Raft log; -1 if it has no segment.
    long logStart(String raftGroup) {
        return logSegments(raftGroup).stream()
                .mapToLong(ReplicaFiles::firstIndex)
                .min()
                .orElse(-1);
    }

    /// The first index in a Raft log segment; -1 for any other file.
    static long firstIndex(Path file) {
        Matcher name = LOG_SEGMENT.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    private List<Path> segments() {
        return list(checkpoint().resolveSibling(streamId))
                .filter(file -> file.toString().endsWith(".seg"))
                .toList();
    }

    /// Sorted by name; empty if the directory does not exist.
    static Stream<Path> list(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null
                ? Stream.empty()
                : Arrays.stream(files).map(File::toPath).sorted();
    }

    private static ByteBuffer read(Path file, long offset, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(bytes, offset);
        } catch (IOException e) {
            if (Files.exists(file) && !(e instanceof NoSuchFileException)) {
                throw new UncheckedIOException(e);
            }
        }
        return bytes.flip();
    }
}
