package dev.stationmaster.desktop.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;

/// A write that a process was in when it ended. None of it is in the file until it is torn.
public record TrappedWrite(Path file, long offset, ByteBuffer bytes) {
    private static final String KEPT = "#";
    private static final String LOST = "_";

    static TrappedWrite read(Path saved) throws IOException {
        String[] fields = Files.readString(saved, ISO_8859_1).split("\n", 3);
        return new TrappedWrite(
                Path.of(new String(fields[0].getBytes(ISO_8859_1), UTF_8)),
                Long.parseLong(fields[1]),
                ISO_8859_1.encode(fields[2]));
    }

    public boolean isTo(String pathPart) {
        return file.toString().contains(pathPart);
    }

    /// Stores some of the blocks that the write changes, but not all: the first ones, or any.
    /// Returns `#` for each stored block and `_` for each lost one. If the file is gone or fewer than two blocks
    /// change, it stores and returns nothing.
    public Optional<String> tear(int blockBytes, Random random) throws IOException {
        boolean inOrder = random.nextBoolean();
        Random ofBlocks = new Random(random.nextLong());
        return store(
                blockBytes, count -> inOrder ? prefix(ofBlocks.nextInt(1, count), count) : subset(ofBlocks, count));
    }

    /// As [#tear], but stores exactly the first block.
    public Optional<String> tearAfterFirstBlock(int blockBytes) throws IOException {
        return store(blockBytes, count -> prefix(1, count));
    }

    private static String prefix(int kept, int count) {
        return KEPT.repeat(kept) + LOST.repeat(count - kept);
    }

    /// Has a kept block after a lost one.
    private static String subset(Random random, int count) {
        StringBuilder pattern = new StringBuilder();
        while (pattern.length() < count - 2) {
            pattern.append(random.nextBoolean() ? KEPT : LOST);
        }
        return pattern.insert(random.nextInt(count - 1), LOST + KEPT).toString();
    }

    private Optional<String> store(int blockBytes, IntFunction<String> patternOfCount) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            List<TrappedWrite> blocks = changedBlocks(channel, blockBytes);
            if (blocks.size() < 2) {
                return Optional.empty();
            }
            String pattern = patternOfCount.apply(blocks.size());
            for (int index = 0; index < blocks.size(); index++) {
                if (pattern.startsWith(KEPT, index)) {
                    channel.write(blocks.get(index).bytes(), blocks.get(index).offset());
                }
            }
            channel.force(true);
            return Optional.of(pattern);
        }
    }

    private List<TrappedWrite> changedBlocks(FileChannel channel, int blockBytes) throws IOException {
        ByteBuffer before = ByteBuffer.allocate(bytes.limit());
        channel.read(before, offset);
        List<TrappedWrite> blocks = new ArrayList<>();
        int from = 0;
        while (from < bytes.limit()) {
            int length = Math.min(bytes.limit() - from, blockBytes - Math.floorMod(offset + from, blockBytes));
            if (!bytes.slice(from, length).equals(before.slice(from, length))) {
                blocks.add(new TrappedWrite(file, offset + from, bytes.slice(from, length)));
            }
            from += length;
        }
        return blocks;
    }
}
