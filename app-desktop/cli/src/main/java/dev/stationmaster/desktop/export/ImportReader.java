package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.gateway.contract.ReplayUpload.Content;
import dev.stationmaster.gateway.contract.ReplayUpload.Line;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads a file in any [ImportFormat], one message at a time. Confined to one thread.
final class ImportReader {
    private static final Pattern PAYLOAD_FILE = Pattern.compile("(\\d{1,9})-(\\d{1,19})");
    private static final Pattern SEPARATOR_HINT = Pattern.compile("sep=.\\s*");
    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    @FunctionalInterface
    interface Sink {
        /// @param part of the file that has been read, 0 to 1
        /// @return whether to read on
        boolean accept(Line line, double part) throws InterruptedException;
    }

    @FunctionalInterface
    private interface Records {
        /// Null at the end.
        @Nullable
        Line next() throws IOException;
    }

    private final ImportFile file;
    private final Sink sink;
    private final FormatCheck check;

    /// The line on which the current row begins, in a file that is not JSON.
    private long row = 1;

    /// Whether the file has begun as JSON does.
    private boolean isJson;

    private ImportReader(ImportFile file, Sink sink) {
        this.file = file;
        this.sink = sink;
        this.check = new FormatCheck(file);
    }

    /// @return the format of the messages that it has read
    /// @throws InvalidInputException naming the first record that is not a message, or that is in doubt
    static ImportFormat read(ImportFile file, Sink sink) throws InterruptedException {
        ImportReader reader = new ImportReader(file, sink);
        try {
            reader.read();
            return reader.check.format();
        } catch (NoSuchFileException _) {
            throw new InvalidInputException("Cannot read " + file.name() + ": it does not exist");
        } catch (AccessDeniedException e) {
            throw new InvalidInputException("Cannot read " + file.name() + ": permission denied", e);
        } catch (IOException e) {
            throw new InvalidInputException("Cannot read " + file.name() + ": " + e.getMessage(), e);
        }
    }

    private void read() throws IOException, InterruptedException {
        Path path = file.path();
        boolean mayBeExport = check.format() == ImportFormat.EXPORT;
        if (Files.isDirectory(path)) {
            if (!mayBeExport) {
                throw new InvalidInputException(file.name() + " is a directory, which only the format export can be");
            }
            readPayloads(path);
            return;
        }
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new InvalidInputException(file.name() + " is read twice, so it must be a regular file");
        }
        isJson = beginsWithBracket();
        if (mayBeExport && !isJson && readTable()) {
            return;
        }
        try (TextLines lines = new TextLines(path)) {
            if (file.format() == ImportFormat.LINES) {
                readAll(lines, () -> nextLine(lines), () -> "Line " + row);
            } else {
                JsonValues values = new JsonValues(lines);
                readAll(lines, () -> nextValue(values), values::place);
            }
        }
    }

    /// The first line of an array can be as long as the file.
    private boolean beginsWithBracket() throws IOException {
        try (TextLines lines = new TextLines(file.path())) {
            try {
                while (JsonValues.isBlank(lines.peek())) {
                    lines.read();
                }
                return lines.peek() == '{' || lines.peek() == '[';
            } catch (InvalidInputException e) {
                throw located("Line " + lines.line(), e);
            }
        }
    }

    /// @return false if the file does not begin with a CSV header
    private boolean readTable() throws IOException, InterruptedException {
        try (TextLines lines = new TextLines(file.path())) {
            Optional<CsvRows> csv;
            try {
                String header = nextText(lines);
                if (header != null && SEPARATOR_HINT.matcher(header).matches()) {
                    header = nextText(lines);
                }
                csv = Optional.ofNullable(header).flatMap(CsvRows::ofHeader);
            } catch (InvalidInputException e) {
                throw located("Line " + row, e);
            }
            if (csv.isPresent()) {
                readAll(lines, () -> nextRow(csv.get(), lines), () -> "Line " + row);
            }
            return csv.isPresent();
        }
    }

    private void readAll(TextLines lines, Records records, Supplier<String> place)
            throws IOException, InterruptedException {
        double size = Math.max(1, Files.size(file.path()));
        Line line;
        do {
            try {
                line = records.next();
            } catch (InvalidInputException e) {
                throw located(place.get(), e);
            }
        } while (line != null && sink.accept(line, Math.min(1, lines.bytesRead() / size)));
        if (line == null) {
            check.finish();
        }
    }

    private InvalidInputException located(String place, InvalidInputException e) {
        return new InvalidInputException(place + " of " + file.name() + ": " + e.getMessage(), e);
    }

    /// The next line that is not blank.
    private @Nullable String nextText(TextLines lines) throws IOException {
        String text;
        do {
            row = lines.line();
            text = lines.next();
        } while (text != null && text.isBlank());
        return text;
    }

    private @Nullable Line nextLine(TextLines lines) throws IOException {
        String text = nextText(lines);
        return text == null
                ? null
                : new Line(row, ofText(text.lines().findFirst().orElseThrow()));
    }

    private @Nullable Line nextRow(CsvRows csv, TextLines lines) throws IOException {
        String text = nextText(lines);
        while (text != null && csv.isCleared(text)) {
            text = nextText(lines);
        }
        if (text == null) {
            return null;
        }
        Map<String, String> cells = csv.read(text, lines);
        return new Line(
                row, exported(ExportRecords.ofRow(cells), cells.containsKey("sequence") || cells.containsKey("text")));
    }

    private @Nullable Line nextValue(JsonValues values) throws IOException {
        String text;
        JsonNode json;
        try {
            text = values.next();
            if (text == null) {
                return null;
            }
            json = JsonValues.parse(text, "it");
        } catch (InvalidInputException e) {
            throw isJson || file.format() != null ? e : unknownText(e);
        }
        isJson = true;
        ImportFormat format = check.formatOf(json);
        if (format == ImportFormat.PAYLOADS && values.arrays() > 1) {
            throw new InvalidInputException("it is in a second array, so each array may be one payload. "
                    + file.advise(ImportFormat.LINES, "send each line as it is"));
        }
        if (format != ImportFormat.PAYLOADS && !json.isObject()) {
            throw new InvalidInputException("it is not a JSON object");
        }
        Content message = switch (format) {
            case EXPORT -> exported(ExportRecords.ofJson(json), json.has("sequence") || json.has("letter"));
            case CONSUME -> valid(ToolRecords.ofConsume(json));
            case KCAT -> valid(ToolRecords.ofKcat(json));
            case MOSQUITTO -> valid(ToolRecords.ofMosquitto(json, text));
            case RABBITMQ -> valid(ToolRecords.ofRabbitMq(json));
            case PAYLOADS, LINES -> ofText(JsonValues.onOneLine(text));
        };
        Line line = new Line(values.number(), message);
        return values.arrays() > 0 ? line.asElement() : line;
    }

    private InvalidInputException unknownText(InvalidInputException notJson) {
        return new InvalidInputException(
                notJson.getMessage() + ", and is not a CSV header with 'text' or 'payload'. "
                        + file.advise(ImportFormat.LINES, "send each line as it is"),
                notJson);
    }

    private static Content ofText(String payload) {
        return new Content(null, null, null, payload, null);
    }

    private Content exported(Content message, boolean isMarked) {
        check.checkPayload(valid(message), isMarked);
        return message;
    }

    private static Content valid(Content message) {
        message.problem().ifPresent(problem -> {
            throw new InvalidInputException(problem);
        });
        if (message.text() != null && !StandardCharsets.UTF_8.newEncoder().canEncode(message.text())) {
            throw new InvalidInputException("its payload has half of a surrogate pair, which UTF-8 cannot represent");
        }
        return message;
    }

    private void readPayloads(Path directory) throws IOException, InterruptedException {
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            // File managers add hidden files.
            names = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.startsWith(".")
                            && !Set.of("Thumbs.db", "desktop.ini").contains(name))
                    .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
        long number = 0;
        for (String name : names) {
            Matcher place = PAYLOAD_FILE.matcher(name);
            if (!place.matches()) {
                throw new InvalidInputException(
                        directory.resolve(name) + " is not named PARTITION-SEQUENCE, as the files of an export are");
            }
            String payload =
                    Base64.getEncoder().encodeToString(TextFiles.readBytes(directory.resolve(name), PAYLOAD_BYTES_MAX));
            Content message = new Content(Integer.valueOf(place.group(1)), null, null, null, payload);
            if (!sink.accept(new Line(++number, message), (double) number / names.size())) {
                return;
            }
        }
    }
}
