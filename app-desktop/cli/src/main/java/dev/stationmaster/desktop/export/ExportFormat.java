package dev.stationmaster.desktop.export;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ExportView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How messages are written down.
public enum ExportFormat {
    /// A JSON object a line, which loses nothing: see [ExportView.Message].
    JSONL,
    /// The same for a table, as RFC 4180 has it; the headers are JSON in one field.
    CSV,
    /// A folder with a file for each message: its payload, without headers and time.
    RAW;

    private static final String COLUMNS = "partition,sequence,stored,subject,headers,text,payload\r\n";

    /// What the name of a file says.
    public static ExportFormat of(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".csv") ? CSV : JSONL;
    }

    /// The word for it, and the ending of its files.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    MessageFile open(Path target) throws IOException {
        return switch (this) {
            case JSONL -> new LineFile(target, "", message -> Json.mapper().writeValueAsString(message) + "\n");
            case CSV -> new LineFile(target, COLUMNS, ExportFormat::row);
            case RAW -> new PayloadFolder(target);
        };
    }

    private static String row(ExportView.Message message) {
        return Stream.of(
                                String.valueOf(message.partition()),
                                String.valueOf(message.sequence()),
                                message.stored(),
                                message.subject(),
                                Json.mapper().writeValueAsString(message.headers()),
                                message.text() == null ? "" : message.text(),
                                message.payload() == null ? "" : message.payload())
                        .map(CsvCell::of)
                        .collect(Collectors.joining(","))
                + "\r\n";
    }

    static byte[] payload(ExportView.Message message) {
        if (message.text() != null) {
            return message.text().getBytes(StandardCharsets.UTF_8);
        }
        return Base64.getDecoder().decode(message.payload() == null ? "" : message.payload());
    }
}
