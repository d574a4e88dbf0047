package dev.stationmaster.desktop.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TypedHeadersTest {
    @Test
    void valuesKeepTheirTypesThroughFormatting() {
        TypedHeaders headers =
                TypedHeaders.ofList("size=5, zip=01234, id=\"5\", urgent: true, to=\"a, b\", url=x:y=z,");

        assertThat(headers.values())
                .isEqualTo(Map.of("size", 5L, "zip", "01234", "id", "5", "urgent", true, "to", "a, b", "url", "x:y=z"));
        assertThat(TypedHeaders.of(headers.entries())).isEqualTo(headers);
    }

    @Test
    void anInvalidOrRepeatedHeaderIsNamed() {
        assertThat(TypedHeaders.ofList("a=1, format").problem()).contains("“format”", "name=value");
        assertThat(TypedHeaders.ofList("a=1, a=2").problem()).contains("“a”", "twice");
    }
}
