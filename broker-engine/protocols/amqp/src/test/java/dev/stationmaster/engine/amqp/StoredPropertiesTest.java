package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.HeaderEdit;
import dev.stationmaster.engine.contract.ResentHeaders;
import dev.stationmaster.engine.contract.filter.Candidate;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.engine.input.InvalidInputException;
import io.netty.buffer.Unpooled;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The server's codec and the one of the gateway and the console agree on the header `sm-amqp`.
class StoredPropertiesTest {
    private static final FieldValue RETRIES = value("730003");
    private static final FieldValue DEATHS = deaths(2);

    private static FieldValue value(String hex) {
        return FieldValue.read(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
    }

    private static FieldValue deaths(long count) {
        return FieldValue.of(List.of(FieldValue.of(FieldTable.EMPTY
                .with("reason", FieldValue.of("rejected"))
                .with("count", FieldValue.of(count))
                .with("time", FieldValue.of(Instant.EPOCH)))));
    }

    private static Envelope envelope(FieldTable headers) {
        // Has priority 5.
        MessageProperties properties = MessageProperties.parse(new byte[] {0x08, 0, 5});
        return new Envelope(
                "shop",
                "order.paid",
                properties.withText(Property.CONTENT_TYPE, "text/plain").withHeaders(headers));
    }

    private static Envelope sample() {
        return envelope(FieldTable.EMPTY
                .with("tenant", FieldValue.of("eu"))
                .with("trace", FieldValue.of("t1"))
                .with("retries", RETRIES)
                .with("x-death", DEATHS));
    }

    private static String header(Envelope envelope) {
        return Base64.getEncoder().encodeToString(envelope.encode());
    }

    private static Map<String, String> stored(Envelope envelope) {
        Map<String, String> headers = new LinkedHashMap<>(Map.of("sm-amqp", header(envelope)));
        MessageMapping.plainHeaders(envelope.properties()).forEach(copy -> headers.put(copy.name(), copy.value()));
        return headers;
    }

    private static MessageProperties delivered(List<Map.Entry<String, String>> headers) {
        String header = headers.stream()
                .filter(entry -> entry.getKey().equals("sm-amqp"))
                .findFirst()
                .orElseThrow()
                .getValue();
        return Envelope.decode(Base64.getDecoder().decode(header)).orElseThrow().properties();
    }

    private static MessageProperties resend(Map<String, String> headers) {
        return delivered(ResentHeaders.reconcile(new ArrayList<>(headers.entrySet())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7401               | boolean   | true                 | false                | 7400
            62ff               | int8      | -1                   | 2                    | 6202
            62ff               | int8      | -1                   | 300                  | 6c000000000000012c
            42ff               | uint8     | 255                  | 2                    | 4202
            73fffe             | int16     | -2                   | 7                    | 730007
            75fffe             | uint16    | 65534                | 7                    | 750007
            4900000003         | int32     | 3                    | 0                    | 4900000000
            4900000003         | int32     | 3                    | no                   | 53000000026e6f
            69ffffffff         | uint32    | 4294967295           | 1                    | 6900000001
            6c0000000000000009 | int64     | 9                    | 1                    | 6c0000000000000001
            663fc00000         | float     | 1.5                  | 2                    | 6640000000
            643ff8000000000000 | double    | 1.5                  | 2                    | 644000000000000000
            44020000007d       | decimal   | 1.25                 | 1.5                  | 44010000000f
            54000000000000003c | timestamp | 1970-01-01T00:01:00Z | 1970-01-01T00:00:01Z | 540000000000000001
            7800000001ff       | bytes     | /w==                 | AA==                 | 780000000100
            56                 | void      | null                 | true                 | 7401
            """)
    void eachTypeIsShownAndSurvivesAnEdit(String encoded, String type, String shown, String typed, String edited) {
        Envelope envelope = envelope(FieldTable.EMPTY.with("h", value(encoded)));
        assertThat(AmqpProperties.decode(header(envelope)).orElseThrow().rows())
                .contains(new AmqpProperties.Row("h", shown, type));

        Map<String, String> headers = stored(envelope);
        headers.put("h", shown);
        assertThat(resend(headers).encoded()).isEqualTo(envelope.properties().encoded());
        headers.put("h", typed);
        assertThat(resend(headers).headers().get("h")).contains(value(edited));
    }

    @Test
    void editedAddedAndRemovedHeadersArriveSo() {
        Map<String, String> headers = stored(sample());
        headers.putAll(Map.of("tenant", "us", "added", "yes", "reply-to", "answers"));
        headers.keySet().removeAll(List.of("trace", "content-type"));

        MessageProperties properties = resend(headers);

        assertThat(properties.headers().fields())
                .isEqualTo(Map.of(
                        "tenant",
                        FieldValue.of("us"),
                        "added",
                        FieldValue.of("yes"),
                        "retries",
                        RETRIES,
                        "x-death",
                        DEATHS));
        assertThat(properties.text(Property.REPLY_TO)).contains("answers");
        assertThat(properties.has(Property.CONTENT_TYPE)).isFalse();
        assertThat(properties.has(Property.PRIORITY)).isTrue();
    }

    @Test
    void aNestedHeaderIsEditedAsJsonAndATypedOneIsRemovedByAnEmptyValue() {
        Map<String, String> headers = stored(sample());
        headers.put(
                "x-death",
                ResentHeaders.uncopied(header(sample())).get("x-death").replace(":2", ":1"));
        headers.put("retries", "");

        assertThat(resend(headers).headers().fields())
                .containsEntry("x-death", deaths(1))
                .doesNotContainKey("retries");
    }

    @Test
    void aNestedNameThatIsNotUtf8IsShownWithAReplacementCharacter() {
        FieldValue nested = FieldValue.of('F', new byte[] {1, (byte) 0xE9, 't', 1});

        assertThat(AmqpProperties.decode(header(envelope(FieldTable.EMPTY.with("a", nested))))
                        .orElseThrow()
                        .headers())
                .isEqualTo(Map.of("a", Map.of("\uFFFD", true)));
    }

    @Test
    void aHeaderThatHadNoPlainCopyIsNotTakenAsRemoved() {
        for (String text : List.of("two\nlines", " padded", "x".repeat(40_000))) {
            Envelope envelope = envelope(FieldTable.EMPTY.with("h", FieldValue.of(text)));
            Map<String, String> headers = stored(envelope);
            headers.remove("h");

            assertThat(resend(headers).headers().text("h")).contains(text);
        }
    }

    @Test
    void editsChangeBothFormsAndDropTheOriginalsExpiry() {
        Map<String, String> headers = stored(sample());
        headers.put("sm-expires", "1");

        List<Map.Entry<String, String>> edited = ResentHeaders.edit(
                new ArrayList<>(headers.entrySet()),
                List.of(
                        new HeaderEdit("tenant", "\"us\""),
                        new HeaderEdit("retries", "0"),
                        new HeaderEdit("trace", null)));

        assertThat(edited)
                .contains(Map.entry("tenant", "us"))
                .extracting(Map.Entry::getKey)
                .containsOnly("sm-amqp", "content-type", "tenant");
        assertThat(delivered(edited).headers().fields())
                .isEqualTo(Map.of("tenant", FieldValue.of("us"), "retries", value("730000"), "x-death", DEATHS));
    }

    @Test
    void aPropertyThatIsTooLongIsRefusedWithItsLimit() {
        Map<String, String> headers = stored(sample());
        headers.put("content-type", "x".repeat(256));

        assertThatThrownBy(() -> resend(headers))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("content-type", "256", "255");
    }

    @Test
    void aTruncatedHeaderIsNotDecoded() {
        byte[] whole = sample().encode();
        for (int length = 0; length < whole.length; length++) {
            assertThat(AmqpProperties.decode(Base64.getEncoder().encodeToString(Arrays.copyOf(whole, length))))
                    .isEmpty();
        }
        assertThat(AmqpProperties.decode("not Base64")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            headers.amqp.exchange = shop             | true
            headers.amqp.routing-key contains paid   | true
            headers.amqp.priority > 4                | true
            headers.amqp.priority > 10               | false
            headers.amqp.expiration exists           | false
            headers.Retries = 3                      | true
            headers.x-death exists                   | true
            headers.x-death.count >= 2               | true
            headers.x-death[0].reason = rejected     | true
            headers.x-death[1].reason exists         | false
            """)
    void filtersSeeTheProperties(String filter, boolean matches) {
        // Nodes parse the printed form.
        String printed = MessageFilter.parse(filter, ZoneOffset.UTC).toString();

        assertThat(MessageFilter.parse(printed, ZoneOffset.UTC).matches(new WithHeaders(stored(sample()), 1, "", 0, 0)))
                .isEqualTo(matches);
    }

    private record WithHeaders(Map<String, String> headers, long sequence, String subject, long storedNanos, long size)
            implements Candidate {
        @Override
        public List<String> header(String name) {
            return headers.containsKey(name) ? List.of(headers.get(name)) : List.of();
        }

        @Override
        public byte[] payload() {
            return new byte[0];
        }
    }
}
