package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PayloadTest {
    @Test
    void jsonIsLaidOutWithoutTouchingItsValues() {
        assertThat(lines("{\"amount\":119.50,\"big\":12345678901234567890,\"a\":[],\"b\":[1,{\"c\":\"x,y\\\"\"}]}"))
                .containsExactly(
                        "{",
                        "  \"amount\": 119.50,",
                        "  \"big\": 12345678901234567890,",
                        "  \"a\": [],",
                        "  \"b\": [",
                        "    1,",
                        "    {",
                        "      \"c\": \"x,y\\\"\"",
                        "    }",
                        "  ]",
                        "}");
    }

    @Test
    void formIsGuessedFromTheBytes() {
        assertThat(Payload.guess(bytes("{\"a\":1}"))).isEqualTo(Payload.Form.JSON);
        assertThat(Payload.guess(bytes("{\"a\":"))).isEqualTo(Payload.Form.TEXT);
        assertThat(Payload.guess(bytes("hello"))).isEqualTo(Payload.Form.TEXT);
        assertThat(Payload.guess(new byte[] {(byte) 0xff, 0, 1})).isEqualTo(Payload.Form.HEX);
        assertThat(Payload.guess(new byte[0])).isEqualTo(Payload.Form.TEXT);
    }

    @Test
    void brokenJsonNamesThePlace() {
        assertThat(Payload.problem("{\n \"a\": }")).startsWith("line 2, column");
    }

    @Test
    void bytesThatAreNoTextAreShownAsHexWhateverWasAsked() {
        byte[] broken = {(byte) 0xc3, (byte) 0x28, 'A'};
        for (Payload.Form form : Payload.Form.values()) {
            assertThat(text(Payload.rows(broken, form)).getFirst())
                    .startsWith("000000  c3 28 41")
                    .endsWith("·(A");
        }
    }

    @Test
    void everyCutOfAJsonTextIsShownSomehow() {
        byte[] whole = bytes("{\"a\":[1,\"x\\u00e9\",{\"b\":null}],\"ü\":true}");
        for (int cut = 0; cut <= whole.length; cut++) {
            byte[] part = java.util.Arrays.copyOf(whole, cut);
            for (Payload.Form form : Payload.Form.values()) {
                CodeRows rows = Payload.rows(part, form);
                for (int row = 0; row < rows.size(); row++) {
                    assertThat(rows.pieces(row).stream()
                                    .map(Payload.Piece::text)
                                    .collect(Collectors.joining()))
                            .isEqualTo(rows.row(row));
                }
            }
        }
    }

    @Test
    void aMegabyteOfZerosIsLaidOutQuickly() {
        assertThat(Payload.rows(new byte[1 << 20], Payload.Form.HEX).size()).isEqualTo(65_536);
    }

    @Test
    void longLinesAreCutAndCopiedWhole() {
        String line = "😀e\u0301".repeat(500);
        CodeRows rows = Payload.rows(bytes("first\r\n" + line + "\nlast"), Payload.Form.TEXT);
        assertThat(rows.size()).isGreaterThan(5);
        for (String row : text(rows)) {
            assertThat(row.length()).isLessThanOrEqualTo(200);
            assertThat(row).doesNotStartWith("\u0301").doesNotStartWith("\ude00");
        }
        int last = rows.size() - 1;
        assertThat(rows.copy(new CodeRows.Place(1, 0), new CodeRows.Place(last, 4)))
                .isEqualTo(line + "\nlast");
    }

    @Test
    void whatCannotBeSeenOrTurnsTextRoundIsMarkedAndCopiedAsItIs() {
        CodeRows rows = Payload.rows(bytes("a\u202Eb\u0007\tc"), Payload.Form.TEXT);
        assertThat(rows.row(0)).isEqualTo("a⇄b␇\tc");
        assertThat(rows.copy(new CodeRows.Place(0, 0), new CodeRows.Place(0, 6)))
                .isEqualTo("a\u202Eb\u0007\tc");
    }

    @Test
    void isFoundWhateverTheCaseAndTheForm() {
        String json = "{\"items\":[{\"sku\":\"TK-204\"},{\"sku\":\"tk-9\"}]}";
        assertThat(Payload.rows(bytes(json), Payload.Form.JSON).find("Tk-", 10))
                .containsExactly(new CodeRows.Place(3, 14), new CodeRows.Place(6, 14));
        CodeRows hex = Payload.rows(bytes(json), Payload.Form.HEX);
        for (CodeRows.Place place : hex.find("sku", 10)) {
            assertThat(hex.row(place.row()).substring(place.column())).startsWith("s");
        }
    }

    @Test
    void aBlockEndsWhereItsBracketCloses() {
        CodeRows rows = Payload.rows(bytes("{\"a\":[1,{\"b\":2}],\"c\":3}"), Payload.Form.JSON);
        assertThat(text(rows))
                .containsExactly(
                        "{", "  \"a\": [", "    1,", "    {", "      \"b\": 2", "    }", "  ],", "  \"c\": 3", "}");
        assertThat(rows.closing(0)).isEqualTo(8);
        assertThat(rows.closing(1)).isEqualTo(6);
        assertThat(rows.closing(2)).isEqualTo(2);
        assertThat(rows.closing(3)).isEqualTo(5);
    }

    private static List<String> lines(String json) {
        return text(Payload.rows(bytes(json), Payload.Form.JSON));
    }

    private static List<String> text(CodeRows rows) {
        return IntStream.range(0, rows.size()).mapToObj(rows::row).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void whatIsTooMuchForTheParserIsText() {
        for (String text : List.of("[" + "7".repeat(1_200) + "]", "[".repeat(2_000))) {
            assertThat(Payload.guess(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(Payload.Form.TEXT);
            assertThat(Payload.problem(text)).contains("exceeds").doesNotContain("`");
        }
    }
}
