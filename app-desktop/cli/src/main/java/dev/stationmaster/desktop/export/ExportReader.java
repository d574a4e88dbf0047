package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ReplayUpload.Content;
import dev.stationmaster.gateway.contract.ReplayUpload.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;

/// Reads what an export of messages or dead letters has written, in each [ExportFormat], one message at a time.
final class ExportReader {
    private static final Pattern PAYLOAD_FILE = Pattern.compile("(\\d{1,9})-(\\d{1,19})");
    private static final Pattern SEPARATOR_HINT = Pattern.compile("sep=.\\s*");
    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    @FunctionalInterface
    interface Sink {
        /// @param part of the file that has been read, 0 to 1
        /// @return whether to read on
        boolean accept(Line line, double part) throws InterruptedException;
    }

    private ExportReader() {}

    /// @throws InvalidInputException naming the first line that is no message
    static void read(Path file, Sink sink) throws InterruptedException {
        try {
            if (Files.isDirectory(file)) {
                readPayloads(file, sink);
            } else if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw new InvalidInputException(file + " is read twice, so it must be a regular file");
            } else {
                readLines(file, sink);
            }
        } catch (NoSuchFileException _) {
            throw new InvalidInputException("Cannot read " + file + ": it does not exist");
        } catch (IOException e) {
            throw new InvalidInputException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static void readLines(Path file, Sink sink) throws IOException, InterruptedException {
        double size = Math.max(1, Files.size(file));
        CsvRows csv = null;
        boolean isFirst = true;
        try (TextLines lines = new TextLines(file)) {
            while (true) {
                long number = lines.number() + 1;
                Content message;
                try {
                    String text = lines.next();
                    if (text == null) {
                        return;
                    }
                    if (text.isBlank()
                            || (csv != null && csv.isCleared(text))
                            || (isFirst && SEPARATOR_HINT.matcher(text).matches())) {
                        continue;
                    }
                    if (isFirst && !text.stripLeading().startsWith("{")) {
                        csv = CsvRows.ofHeader(text)
                                .orElseThrow(() -> new InvalidInputException(
                                        "it is neither a JSON object nor a CSV header with 'text' or 'payload'"));
                    }
                    boolean isHeader = isFirst && csv != null;
                    isFirst = false;
                    if (isHeader) {
                        continue;
                    }
                    message = valid(csv == null ? ofJson(text) : ofRow(csv.read(text, lines)));
                } catch (InvalidInputException e) {
                    throw new InvalidInputException("Line " + number + " of " + file + ": " + e.getMessage(), e);
                }
                if (!sink.accept(new Line(number, message), Math.min(1, lines.bytesRead() / size))) {
                    return;
                }
            }
        }
    }

    private static Content valid(Content message) {
        message.problem().ifPresent(problem -> {
            throw new InvalidInputException(problem);
        });
        return message;
    }

    private static Content ofJson(String text) {
        try {
            JsonNode json = parse(text);
            if (!json.isObject()) {
                throw new InvalidInputException("it is not a JSON object");
            }
            return json.has("letter") ? ofDeadLetter(json) : Json.mapper().treeToValue(json, Content.class);
        } catch (JacksonException e) {
            throw new InvalidInputException("it is not an exported message: " + e.getOriginalMessage(), e);
        }
    }

    private static JsonNode parse(String text) {
        return Json.mapper()
                .reader()
                .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(text);
    }

    private static Content ofDeadLetter(JsonNode json) {
        List<MessagesView.Header> headers = headers(json.path("headers"));
        String subject = headers.stream()
                .filter(header -> header != null && ResentCopies.SUBJECT_HEADER.equals(header.name()))
                .map(MessagesView.Header::value)
                .findFirst()
                .orElse(null);
        JsonNode letter = json.path("letter");
        return new Content(
                letter.path("partition").asInt(0),
                subject,
                headers,
                null,
                letter.path("payload").stringValue(null));
    }

    private static List<MessagesView.Header> headers(JsonNode list) {
        return list.isMissingNode() || list.isNull()
                ? List.of()
                : Arrays.asList(Json.mapper().treeToValue(list, MessagesView.Header[].class));
    }

    private static Content ofRow(Map<String, String> cells) {
        String partition = cells.getOrDefault("partition", "");
        String headers = cells.getOrDefault("headers", "");
        String payload = cells.getOrDefault("payload", "");
        String text = cells.getOrDefault("text", "");
        if (text.isEmpty() && payload.isEmpty() && cells.containsKey("text") != cells.containsKey("payload")) {
            throw new InvalidInputException("its content is empty, and the file has no column '"
                    + (cells.containsKey("text") ? "payload" : "text") + "'; add that column");
        }
        if (!partition.matches("\\d{0,9}")) {
            throw new InvalidInputException("its partition '" + partition + "' is not a number");
        }
        try {
            return new Content(
                    partition.isEmpty() ? null : Integer.valueOf(partition),
                    cells.get("subject"),
                    headers.isBlank() ? List.of() : headers(parse(headers)),
                    text.isEmpty() && !payload.isEmpty() ? null : text,
                    payload.isEmpty() ? null : payload);
        } catch (JacksonException e) {
            throw new InvalidInputException("its headers are not a JSON list: " + e.getOriginalMessage(), e);
        }
    }

    private static void readPayloads(Path directory, Sink sink) throws IOException, InterruptedException {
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
