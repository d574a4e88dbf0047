package dev.stationmaster.desktop.masking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldMaskTest {
    private final FieldMask mask = new FieldMask(List.of("Card", "amount"));

    private String masked(byte[] payload) {
        return new String(mask.payload(payload), StandardCharsets.UTF_8).replace(FieldMask.MARK, "#");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a": 1, "CARD": 4111, "b": "card"} | {"a": 1, "CARD": "#", "b": "card"}
            [{"x": {"card": {"n": [4]}}}, 2]    | [{"x": {"card": "#"}}, 2]
            {"card":true,"amount":"4","z":0}    | {"card":"#","amount":"#","z":0}
            {"a": "{\\"card\\": 4}"}            | {"a": "#"}
            {"a": 1, "card": "41                | {"a": 1, "card": #
            {"card": "41", "b": "cut            | {"card": "#", "b": "cut
            {"card": 4111 2222 3333}            | {"card": "#"#
            {"card": "41"11", "b": 1}           | {"card": "#"#
            {"card": "41"                       | {"card": "#"
            {oops, "card": 4}                   | #
            card=4111                           | #
            plain text                          | plain text
            """)
    void valuesAreMaskedInWholeTruncatedAndInvalidPayloads(String payload, String expected) {
        assertThat(masked(payload.getBytes(StandardCharsets.UTF_8))).isEqualTo(expected);
    }

    @Test
    void aCompressedPayloadIsMasked() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write("{\"card\":4}".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(masked(bytes.toByteArray())).isEqualTo("{\"card\":\"#\"}");
    }

    @Test
    void thePartitionKeyOfAnOrderFindingIsMasked() {
        OrderFinding finding = new OrderFinding(OrderFinding.Kind.KEY_HELD_TWICE, 1, 2, 3, 0, "a", "b", "4111");
        Guarantee guarantee = new PreviewLink().order("orders", "billing").guarantee();
        OrderView view = new OrderView(
                OrderView.Recording.ALWAYS,
                0L,
                guarantee,
                2,
                2,
                -1,
                Map.of(),
                List.of(finding),
                List.of(),
                List.of(),
                List.of());
        ConsoleLink link = (ConsoleLink) Proxy.newProxyInstance(
                ConsoleLink.class.getClassLoader(), new Class<?>[] {ConsoleLink.class}, (_, _, _) -> view);

        assertThat(MaskedViews.wrap(link, mask).order("orders", "billing").findings())
                .extracting(OrderFinding::key)
                .containsExactly(FieldMask.MARK);
    }

    @Test
    void everyResponseWithAPayloadIsMasked() {
        PreviewLink plain = new PreviewLink();
        long id = plain.deadLetters("").deadLetters().getFirst().id();
        List<Function<ConsoleLink, String>> payloads = List.of(
                link -> link.messages("orders", MessageQuery.NEWEST)
                        .messages()
                        .getFirst()
                        .payload(),
                link -> link.message("orders", 2, 12_377).payload(),
                link -> link.journey("orders", 2, 12_377).message().payload(),
                link -> link.deadLetters("").deadLetters().getFirst().payload(),
                link -> link.deadLetter(id).letter().payload(),
                link -> link.compare(id).payload(),
                link -> link.preview(List.of(id), List.of())
                        .samples()
                        .getFirst()
                        .before());
        for (Function<ConsoleLink, String> payload : payloads) {
            String shown = payload.apply(MaskedViews.wrap(plain, mask));
            assertThat(new String(Base64.getDecoder().decode(shown), StandardCharsets.UTF_8))
                    .contains(FieldMask.MARK);
        }
        String header = plain.message("orders", 2, 12_377).headers().getFirst().name();
        assertThat(MaskedViews.wrap(plain, new FieldMask(List.of(header)))
                        .message("orders", 2, 12_377)
                        .headers()
                        .getFirst()
                        .value())
                .isEqualTo(FieldMask.MARK);
    }
}
