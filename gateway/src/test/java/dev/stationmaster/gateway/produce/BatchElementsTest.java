package dev.stationmaster.gateway.produce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchElementsTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void elementsAreUtf8WhateverTheEncodingOfTheBatch(String charset) {
        for (String mark : List.of("", "\uFEFF")) {
            byte[] received = (mark + "[\r\n{\"to\":\"Łódź 🚂\"},\r\n{\"n\":1.50}\r\n]\r\n\r\n")
                    .getBytes(Charset.forName(charset));
            try (BatchElements elements = new BatchElements(BatchElements.asUtf8(received))) {
                elements.start();
                assertThat(elements.next().orElseThrow()).asString(UTF_8).isEqualTo("{\"to\":\"Łódź 🚂\"}");
                assertThat(elements.next().orElseThrow()).asString(UTF_8).isEqualTo("{\"n\":1.50}");
                assertThat(elements.next()).isEmpty();
            }
        }
    }

    @Test
    void aLegacyEncodingIsNamedAsTheCause() {
        assertThatThrownBy(() -> BatchElements.check("[{\"to\":\"Besançon\"}]".getBytes(ISO_8859_1)))
                .isInstanceOf(ProduceBatch.MalformedBatchException.class)
                .hasMessageContainingAll("not valid UTF-8", "0xE7");
    }
}
