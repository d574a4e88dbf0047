package dev.stationmaster.gateway.replay;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ReplayUpload;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The uploaded files that replays read, on this gateway's disk: a directory for each user and upload, and a file
/// for each part, named `FIRST-LAST-COUNT` after its lines. Thread-safe.
public final class Uploads {
    private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern PART = Pattern.compile("(\\d+)-(\\d+)-(\\d+)\\.v1\\.json");
    private static final long LINE_MAX = 999_999_999_999L;

    /// The brokers may share this disk, and need room for the replayed messages as well.
    private static final long FREE_BYTES_MIN = 1L << 30;

    /// For an upload that no open job names.
    private static final Duration RETENTION = Duration.ofHours(1);

    private final Path root;

    public Uploads(Path root) {
        this.root = root;
    }

    private record Part(long first, long last, long messages, Path file) {}

    /// The parts of one upload, in order.
    static final class Upload {
        private final Path directory;
        private final List<Part> parts;

        private Upload(Path directory, List<Part> parts) {
            this.directory = directory;
            this.parts = parts;
        }

        long messages() {
            return parts.stream().mapToLong(Part::messages).sum();
        }

        /// The part with the first line above this one; empty for none.
        List<ReplayUpload.Line> partAfter(long line) {
            Part next = parts.stream()
                    .filter(part -> part.last() > line)
                    .findFirst()
                    .orElse(null);
            try {
                return next == null
                        ? List.of()
                        : Objects.requireNonNull(Json.read(Files.readAllBytes(next.file()), ReplayUpload.class)
                                .lines());
            } catch (IOException e) {
                throw failure("read", e);
            }
        }

        void delete() {
            deleteDirectory(directory);
        }
    }

    /// @throws Refusal `INVALID`, naming the first bad line
    public ReplayUpload.Accepted add(String user, String id, ReplayUpload upload) {
        List<ReplayUpload.Line> lines = validate(upload);
        Path directory = directoryOf(user, id);
        byte[] bytes = Json.bytes(upload);
        try {
            Files.createDirectories(directory);
            long free = Files.getFileStore(directory).getUsableSpace();
            if (free - bytes.length < FREE_BYTES_MIN) {
                deleteDirectory(directory);
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-UPLOAD",
                        "The gateway's disk has " + (free >> 20) + " MiB free; an upload must leave "
                                + (FREE_BYTES_MIN >> 20) + " MiB");
            }
            Path unfinished = Files.write(Files.createTempFile(directory, "part", ".tmp"), bytes);
            try (FileChannel file = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                file.force(true);
            }
            String name = lines.getFirst().number() + "-" + lines.getLast().number() + "-" + lines.size() + ".v1.json";
            Files.move(unfinished, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw failure("store", e);
        }
        return new ReplayUpload.Accepted(lines.size());
    }

    private static List<ReplayUpload.Line> validate(ReplayUpload upload) {
        List<ReplayUpload.Line> lines = upload.lines();
        if (lines == null || lines.isEmpty() || lines.stream().anyMatch(Objects::isNull)) {
            throw Refusal.invalid("Field 'lines' must list at least one line, and no null");
        }
        long previous = 0;
        for (ReplayUpload.Line line : lines) {
            if (line.number() <= previous || line.number() > LINE_MAX) {
                throw Refusal.invalid(
                        "Line number " + line.number() + " must be between " + (previous + 1) + " and " + LINE_MAX);
            }
            Optional<String> problem = line.message() == null
                    ? Optional.of("it has no message")
                    : line.message().problem();
            if (problem.isPresent()) {
                throw Refusal.invalid(line.label() + " cannot be replayed: " + problem.get());
            }
            previous = line.number();
        }
        return lines;
    }

    boolean has(String user, String id) {
        return Files.isDirectory(directoryOf(user, id));
    }

    /// @throws Refusal `UNKNOWN` if this gateway does not have it
    Upload open(String user, String id) {
        Path directory = directoryOf(user, id);
        List<Part> parts = new ArrayList<>();
        for (Path file : list(directory)) {
            Matcher name = PART.matcher(file.getFileName().toString());
            if (name.matches()) {
                parts.add(new Part(
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)),
                        file));
            }
        }
        parts.sort(Comparator.comparingLong(Part::first));
        if (parts.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN, "SM-UPLOAD", "Upload " + id + " has expired, or was sent to another gateway");
        }
        for (int i = 1; i < parts.size(); i++) {
            if (parts.get(i).first() <= parts.get(i - 1).last()) {
                throw Refusal.invalid("Line " + parts.get(i).first() + " is within two parts of upload " + id);
            }
        }
        return new Upload(directory, parts);
    }

    /// Deletes the uploads that have not changed for [#RETENTION].
    ///
    /// @param inUse tells the IDs to keep; called only if some upload is that old
    void sweep(Instant now, Supplier<Set<String>> inUse) {
        FileTime limit = FileTime.from(now.minus(RETENTION));
        List<Path> old = listIds(root)
                .flatMap(Uploads::listIds)
                .filter(upload -> upload.toFile().lastModified() < limit.toMillis())
                .toList();
        Set<String> kept = old.isEmpty() ? Set.of() : inUse.get();
        old.stream()
                .filter(upload -> !kept.contains(upload.getFileName().toString()))
                .forEach(Uploads::deleteDirectory);
    }

    private Path directoryOf(String user, String id) {
        if (!ID.matcher(id).matches()) {
            throw Refusal.invalid("Upload ID '" + id + "' is not a UUID in lower case");
        }
        return root.resolve(UUID.nameUUIDFromBytes(user.getBytes(StandardCharsets.UTF_8))
                        .toString())
                .resolve(id);
    }

    /// The directories of users and of uploads are both named by a UUID.
    private static Stream<Path> listIds(Path directory) {
        return list(directory).stream()
                .filter(entry -> ID.matcher(entry.getFileName().toString()).matches());
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    private static void deleteDirectory(Path directory) {
        try {
            for (Path file : list(directory)) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            LOG.warn("Failed to delete the upload {}: {}", directory, e.toString());
        }
    }

    private static Refusal failure(String verb, IOException cause) {
        LOG.warn("Failed to {} an upload: {}", verb, cause.toString());
        return new Refusal(
                Refusal.Kind.REFUSED, "SM-UPLOAD", "Failed to " + verb + " the upload; see the gateway's log");
    }
}
