package dev.stationmaster.gateway.events;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.format.FormatVersion;
import dev.stationmaster.gateway.format.NewerFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Events as lines of JSON, in two files of 2 MB at most: the full one goes when the next begins. The first line
/// of a file also states the format version.
///
/// Written but not flushed: a gateway that is killed loses nothing. Confined to [Events], under its lock.
final class EventFiles {
    private static final Logger log = LoggerFactory.getLogger(EventFiles.class);
    private static final FormatVersion FORMAT = new FormatVersion(1);
    private static final int FILES_MAX = 2;
    private static final String ENDING = ".jsonl";

    private final Path directory;
    private final long fileBytesMax;
    private boolean failing;

    EventFiles(Path directory, long fileBytesMax) {
        this.directory = directory;
        this.fileBytesMax = fileBytesMax;
    }

    /// All that can be read, from old to new. What stands before an unreadable line is left out, for a reader could not
    /// be told what was missing between.
    ///
    /// @throws NewerFormatException if a newer release wrote one of the files
    List<EventView> read() {
        List<EventView> events = new ArrayList<>();
        try {
            Files.createDirectories(directory);
            List<Path> files = files();
            for (Path file : files) {
                read(file, file.equals(files.getLast()), events);
            }
        } catch (IOException e) {
            log.warn("Failed to read stored events: {}", e.toString());
            events.clear();
        }
        return events;
    }

    private static void read(Path file, boolean newest, List<EventView> events) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        FORMAT.checkJson(file, bytes);
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] == '\n') {
                try {
                    events.add(Json.mapper().readValue(bytes, from, at - from, EventView.class));
                } catch (JacksonException e) {
                    log.warn("{} has a corrupt line at offset {}; earlier events are discarded", file, from);
                    events.clear();
                }
                from = at + 1;
            }
        }
        if (from < bytes.length && newest) {
            // A write that did not end; nobody has been sent that event.
            try (FileChannel torn = FileChannel.open(file, StandardOpenOption.WRITE)) {
                torn.truncate(from);
            }
        }
    }

    /// Oldest first, for their names are the numbers of their first events, all of one length.
    private List<Path> files() throws IOException {
        try (Stream<Path> list = Files.list(directory)) {
            return list.filter(file -> file.getFileName().toString().matches("\\d{19}" + Pattern.quote(ENDING)))
                    .sorted()
                    .toList();
        }
    }

    /// Keeps the events; without room on the disk they are told all the same, and only not remembered.
    void write(List<EventView> events) {
        // Not a FileChannel: the interrupt that stops a writing thread would close it and lose the events.
        try (RandomAccessFile file =
                new RandomAccessFile(fileFor(events.getFirst().number()).toFile(), "rw")) {
            long start = file.length();
            try {
                file.seek(start);
                file.write(lines(events, start == 0));
            } catch (IOException e) {
                file.setLength(start);
                throw e;
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                log.warn("Failed to write events to {}: {}", directory, e.toString());
            }
            failing = true;
        }
    }

    private static byte[] lines(List<EventView> events, boolean startsFile) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (EventView event : events) {
            lines.writeBytes(startsFile && lines.size() == 0 ? FORMAT.toJson(event) : Json.bytes(event));
            lines.write('\n');
        }
        return lines.toByteArray();
    }

    /// The file for the event with this number: the newest one, or a new one if that is full.
    private Path fileFor(long number) throws IOException {
        List<Path> files = files();
        if (!files.isEmpty() && Files.size(files.getLast()) < fileBytesMax) {
            return files.getLast();
        }
        Path file = Files.createFile(directory.resolve(String.format("%019d%s", number, ENDING)));
        for (Path old : files.subList(0, Math.max(0, files.size() + 1 - FILES_MAX))) {
            Files.deleteIfExists(old);
        }
        return file;
    }
}
