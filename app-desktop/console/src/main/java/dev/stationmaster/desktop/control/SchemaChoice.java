package dev.stationmaster.desktop.control;

import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.gateway.contract.PayloadFields;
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
        /// Leaves room for the largest schema that a cluster accepts, even in UTF-32.
        private static final long FILE_BYTES_MAX = 1 << 20;

        static boolean isOne(Path file) {
            return file.toString().endsWith(".proto") || file.toString().endsWith(".avsc");
        }

        @Override
        public String name() {
            return String.valueOf(file.getFileName());
        }

        @Override
        public PayloadFields.Request request(String payload) {
            String kind = name().endsWith(".proto") ? "protobuf" : "avro";
            return new PayloadFields.Request(payload, null, null, kind, TextFiles.read(file, FILE_BYTES_MAX), message);
        }
    }
}
