package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.Payload.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.cbor.CBORMapper;

class DifferenceTest {
    private static Difference between(String before, String after) {
        return Difference.between(bytes(before), bytes(after));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void valuesWithFieldsAreComparedFieldByField() {
        Difference difference = between(
                "{\"id\":1,\"amount\":119.50,\"old\":null,\"items\":[{\"sku\":\"A\"},{\"sku\":\"B\"}],\"a.b\":1,\"tags\":[]}",
                "{\"amount\":119.5,\"id\":1,\"items\":[{\"sku\":\"A\"},{\"sku\":\"C\",\"qty\":2}],\"a.b\":2,\"tags\":[],\"new\":{}}");
        assertThat(difference.lines())
                .containsExactly(
                        "  amount: 119.50 → 119.5",
                        "- old: null",
                        "  items[1].sku: \"B\" → \"C\"",
                        "  \"a.b\": 1 → 2",
                        "+ items[1].qty: 2",
                        "+ new: {}");
        assertThat(difference.isWhole()).isTrue();
        assertThat(difference.rows().pieces(1).getFirst().kind()).isEqualTo(Kind.REMOVED);
        assertThat(difference.rows().pieces(4).getFirst().kind()).isEqualTo(Kind.ADDED);
    }

    @Test
    void packingAndOrderAreNoDifference() {
        String order = "{\"id\":1,\"tags\":[\"a\"]}";
        assertThat(Difference.between(ReadingTest.gzip(bytes(order)), bytes("{\"tags\": [\"a\"], \"id\": 1}"))
                        .lines())
                .isEmpty();
        assertThat(Difference.between(bytes("{\"id\":1}"), new CBORMapper().writeValueAsBytes(Map.of("id", 2)))
                        .lines())
                .containsExactly("  id: 1 → 2");
    }

    @Test
    void whatHasNoFieldsIsComparedLineByLine() {
        assertThat(between("one\ntwo\nthree", "one\n2\nthree\nfour").lines())
                .containsExactly("line 2", "- two", "+ 2", "line 4", "+ four");
        assertThat(between("{\"a\":1}", "no fields").lines()).contains("- {", "+ no fields");
        assertThat(between("", "").lines()).isEmpty();
    }

    @Test
    void largeValuesAreComparedAsFarAsIsSaid() {
        String lines = "line\n".repeat(6_000);
        Difference difference = between(lines, "first\n" + lines);
        assertThat(difference.isWhole()).isFalse();
        assertThat(difference.lines()).contains("+ first");
    }
}
