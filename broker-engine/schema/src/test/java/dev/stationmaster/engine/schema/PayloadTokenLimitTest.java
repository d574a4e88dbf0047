package dev.stationmaster.engine.schema;

import static dev.stationmaster.engine.input.TokenLimit.TOKENS_MAX;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A payload of many tiny values is not decoded, because its tree would be far larger than its bytes.
class PayloadTokenLimitTest {
    private static final String LIMIT = String.format(Locale.ROOT, "exceeds the limit of %,d", TOKENS_MAX);

    @Test
    void jsonIsRejectedWithItsTokenCount() throws SchemaFault {
        byte[] payload = ("[" + "[],".repeat(TOKENS_MAX / 2) + "1]").getBytes(ISO_8859_1);

        Violation violation = schema(SchemaKind.AVRO, "{\"type\":\"array\",\"items\":\"int\"}", "")
                .judge(payload)
                .orElseThrow();

        assertThat(violation.rule()).isEqualTo("size");
        assertThat(violation.text())
                .contains(String.format(Locale.ROOT, "has %,d tokens", TOKENS_MAX / 2 * 2 + 3), LIMIT);
    }

    @Test
    void protobufIsValidatedButNotDecoded() throws Exception {
        MessageSchema schema = schema(
                SchemaKind.PROTOBUF, "syntax = \"proto3\"; message M { repeated M m = 1; repeated int32 n = 2; }", "M");
        byte[] payload = "\n\0".repeat(TOKENS_MAX / 4).getBytes(ISO_8859_1);

        assertThat(schema.judge(payload)).isEmpty();
        assertThatThrownBy(() -> schema.readable(payload))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining(LIMIT);
        assertThat(schema.readable(new byte[] {0x12, 2, 7, 8})).contains("[7,8]");
    }

    private static MessageSchema schema(SchemaKind kind, String text, String message) throws SchemaFault {
        return Schemas.read(new SchemaText(kind, text, message, Map.of()));
    }
}
