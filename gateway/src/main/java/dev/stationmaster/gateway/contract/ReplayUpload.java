package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/replay-uploads/{id}`: the next messages of a file. A part can be sent again. Nothing
/// is sent to a station until a [ReplayRequest] names the upload.
public record ReplayUpload(@Nullable List<Line> lines) {
    /// @param number in the file, from 1; ascends within the upload
    /// @param message as an export writes it; it needs only `text` or `payload`
    public record Line(long number, @Nullable Content message) {}

    /// The fields of [ExportView.Message] that a replay uses.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Content(
            @Nullable Integer partition,
            @Nullable String subject,
            @Nullable List<MessagesView.Header> headers,
            @Nullable String text,
            @Nullable String payload) {
        /// Why it cannot be sent; empty if it can.
        public Optional<String> problem() {
            if ((text == null) == (payload == null)) {
                return Optional.of("it must have exactly one of the fields 'text' and 'payload'");
            }
            if (!isBase64(payload)) {
                return Optional.of("its field 'payload' is not valid Base64");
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

        private static boolean isBase64(@Nullable String encoded) {
            try {
                Base64.getDecoder().decode(Objects.requireNonNullElse(encoded, ""));
                return true;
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
