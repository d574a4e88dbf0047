package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.PayloadFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What somebody wants a payload to be read with, in place of the version that it was written with.
sealed interface SchemaChoice {
    /// As people know it.
    String name();

    /// May block.
    ///
    /// @param payload base64
    PayloadFields.Request request(String payload);

    record Version(String schema, int number) implements SchemaChoice {
        @Override
        public String name() {
            return schema + " v" + number;
        }

        @Override
        public PayloadFields.Request request(String payload) {
            return new PayloadFields.Request(payload, schema, number, null, null, null);
        }
    }

    /// @param message of a protobuf text, `""` for its first
    record OfFile(Path file, String message) implements SchemaChoice {
        static boolean isOne(Path file) {
            return file.toString().endsWith(".proto") || file.toString().endsWith(".avsc");
        }

        @Override
        public String name() {
            return String.valueOf(file.getFileName());
        }

        @Override
        public PayloadFields.Request request(String payload) {
            try {
                return new PayloadFields.Request(
                        payload,
                        null,
                        null,
                        name().endsWith(".proto") ? "protobuf" : "avro",
                        Files.readString(file),
                        message);
            } catch (IOException e) {
                throw new UncheckedIOException(t("payload.schema.no.file", file), e);
            }
        }
    }
}
