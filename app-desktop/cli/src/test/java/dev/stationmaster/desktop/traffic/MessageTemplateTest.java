package dev.stationmaster.desktop.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessageTemplateTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-02T14:03:00Z"), ZoneOffset.UTC);

    @Test
    void gapsAreFilled() {
        assertThat(filled("{\"n\":${seq},\"at\":\"${now}\"}", 7))
                .isEqualTo("{\"n\":7,\"at\":\"2026-03-02T14:03:00Z\"}");
        assertThat(filled("${uuid}", 1)).matches("[0-9a-f-]{36}").isNotEqualTo(filled("${uuid}", 1));
        assertThat(filled("${pick:$1}", 1)).isEqualTo("$1");
    }

    @Test
    void everyWordIsPickedAtTimes() {
        Set<String> picked = new HashSet<>();
        while (picked.size() < 3) {
            picked.add(filled("${pick:grün,,rot}", 1));
        }
        assertThat(picked).containsExactlyInAnyOrder("grün", "", "rot");
    }

    @Test
    void allElseStaysByteForByte() {
        byte[] bytes = new byte[512];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }
        assertThat(MessageTemplate.of(bytes, CLOCK).fill(1)).isEqualTo(bytes);
        String others = "${other} ${SEQ} ${seq $seq ${pick} \\";
        assertThat(filled(others, 1)).isEqualTo(others);
        assertThat(MessageTemplate.of(others, CLOCK).hasGaps()).isFalse();
    }

    private static String filled(String template, long number) {
        return new String(MessageTemplate.of(template, CLOCK).fill(number), StandardCharsets.UTF_8);
    }
}
