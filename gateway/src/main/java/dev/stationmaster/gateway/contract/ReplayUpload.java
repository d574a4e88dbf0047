package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/replay-uploads/{id}`: the next messages of a file. A part can be sent again. Nothing
/// is sent to a station until a [ReplayRequest] names the upload.
public record ReplayUpload(@Nullable List<Line> lines) {
    /// @param number in the file, from 1; ascends within the upload
    /// @param message as an export writes it; it needs only `text` or `payload`
    /// @param element true if `number` counts the elements of an array instead of lines
    public record Line(
            long number,
            @Nullable Content message,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean element) {
        /// Without `element`.
        public Line(long number, @Nullable Content message) {
            this(number, message, null);
        }

        public Line asElement() {
            return new Line(number, message, true);
        }

        /// Names it for the user: `Line 3`.
        public String label() {
            return (Boolean.TRUE.equals(element) ? "Element " : "Line ") + number;
        }
    }

    /// The fields of [ExportView.Message] that a replay uses.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Content(
            @Nullable Integer partition,
            @Nullable String subject,
            @Nullable List<MessagesView.Header> headers,
            @Nullable String text,
            @Nullable String payload) {
        /// All fields of an exported message.
        public static final Set<String> FIELDS =
                Set.of("partition", "sequence", "stored", "subject", "headers", "text", "payload");

        /// Why it cannot be sent; empty if it can.
        public Optional<String> problem() {
            if ((text == null) == (payload == null)) {
                return Optional.of("it must have exactly one of the fields 'text' and 'payload'");
            }
            if (!isBase64(payload)) {
                return Optional.of("its 'payload' is not valid Base64; plain text belongs in 'text'");
            }
            if (partition != null && partition < 0) {
                return Optional.of("its partition is " + partition + ", but must be at least 1");
            }
            return Objects.requireNonNullElse(headers, List.<MessagesView.Header>of()).stream()
                    .flatMap(header -> problemOf(header).stream())
                    .findFirst();
        }

        private static Optional<String> problemOf(MessagesView.@Nullable Header header) {
            if (header == null || header.name() == null || header.value() == null) {
                return Optional.of("a header lacks its 'name' or 'value'");
            }
            if (header.name().isEmpty() || header.name().matches("(?s).*[:\\r\\n].*")) {
                return Optional.of("header name '" + header.name() + "' is empty or has a colon or line break");
            }
            if (header.value().contains("\r") || header.value().contains("\n")) {
                return Optional.of("header " + header.name() + " has a line break");
            }
            return isBase64(header.nameBase64()) && isBase64(header.valueBase64())
                    ? Optional.empty()
                    : Optional.of("header " + header.name() + " has invalid Base64");
        }

        /// The decoder ignores the spare bits of the last character, so it accepts words such as `ON` that no
        /// encoder writes.
        private static boolean isBase64(@Nullable String encoded) {
            try {
                return encoded == null
                        || Base64.getEncoder()
                                .encodeToString(Base64.getDecoder().decode(encoded))
                                .startsWith(encoded);
            } catch (IllegalArgumentException _) {
                return false;
            }
        }

        /// The payload; requires that there is no [#problem].
        public byte[] bytes() {
            return text != null
                    ? text.getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(Objects.requireNonNullElse(payload, ""));
        }
    }

    /// @param messages of this part
    public record Accepted(int messages) {}
}
