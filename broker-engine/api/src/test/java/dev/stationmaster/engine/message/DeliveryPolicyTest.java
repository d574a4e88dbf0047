package dev.stationmaster.engine.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.InvalidInputException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryPolicyTest {
    private static final String PAYLOAD = "{\"key\":\"field\",\"customer\":{\"id\":7,\"tags\":{}},\"off\":true}";

    @ParameterizedTest
    @CsvSource({
        "topic, room 1/temp",
        "subject, s$1.final.room%201.temp",
        "header.tenant, eu",
        "customer.id, 7",
        "body.key, field",
        "body.off, true",
        "customer.tags, ''",
        "headers.missing, ''"
    })
    void aKeyIsReadFromItsSourceAlsoAfterItWasStored(String text, String expected) {
        DeliveryPolicy policy = DeliveryPolicy.parse(Map.of(DeliveryPolicy.ORDER_BY, text));
        OrderKey key = DeliveryPolicy.of(policy.toMetadata()).orderBy().orElseThrow();

        assertThat(key.of("s$1.final.room%201.temp", HeaderBlock.of("Tenant", "eu"), bytes(PAYLOAD)))
                .isEqualTo(expected);
    }

    @Test
    void longKeysAreCutAndStayDistinct() {
        OrderKey key = OrderKey.parse("subject");
        String first = key.of("x".repeat(900) + "a", HeaderBlock.NONE, new byte[0]);

        assertThat(first).hasSizeLessThan(OrderKey.KEY_LENGTH_MAX + 10);
        assertThat(key.of("x".repeat(900) + "b", HeaderBlock.NONE, new byte[0])).isNotEqualTo(first);
    }

    @Test
    void aPayloadThatIsNotJsonHasNoKey() {
        assertThat(OrderKey.parse("id").of("s", HeaderBlock.NONE, bytes("{\"id\":")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"250ms, 90 s|250ms,1m30s", "0,1h,10m,10s|0ms,1h,10m,10s", "1h10m,24h|1h10m,24h"})
    void aBackoffIsWrittenSoThatItParsesAgain(String typed, String written) {
        assertThat(DeliveryPolicy.formatBackoff(DeliveryPolicy.parseBackoff(typed)))
                .isEqualTo(written);
        assertThat(DeliveryPolicy.parseBackoff(written)).isEqualTo(DeliveryPolicy.parseBackoff(typed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "1s,,2s", "-1s", "25h"})
    void anInvalidBackoffIsRefused(String text) {
        assertThatThrownBy(() -> DeliveryPolicy.parseBackoff(text)).isInstanceOf(InvalidInputException.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
