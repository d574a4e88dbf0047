package dev.stationmaster.gateway.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleTest {
    @Test
    void noRoleIncludesTheInternalStreams() {
        Role everything = new Role(List.of("*"), List.of("*"), List.of(), List.of());

        assertThat(everything.mayRead("stream:$SM_mqtt_sessions")).isFalse();
        assertThat(everything.mayWrite("stream:$SM_mqtt_sessions")).isFalse();
        assertThat(everything.mayRead("stream:SM_ORDERS")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "orders, -, Orders, true",
        "orders, -, orders2, false",
        "a.*, -, ab, false",
        "a*a, -, a, false",
        "a*b*c, -, abbc, true",
        "*b*b, -, ab, false",
        "orders, -, stream:ORDERS, true",
        "*, pay*, payments, false",
        "*, a.b, a#b, false",
        "*, secret, ſecret, false",
        "*, secret, '', false"
    })
    void aStarIsAnyRunAndNoSpellingGetsRoundADenial(String allowed, String denied, String name, boolean may) {
        Role role = new Role(List.of(allowed), List.of(), List.of(denied), List.of());
        assertThat(role.mayRead(name)).isEqualTo(may);
        assertThat(role.mayWrite(name)).isFalse();
    }
}
