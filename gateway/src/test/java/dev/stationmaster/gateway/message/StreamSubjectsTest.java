package dev.stationmaster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamSubjectsTest {
    @ParameterizedTest
    @CsvSource({
        "EVENTS, events, '', events",
        "EVENTS, events.>, events.eu.new, events.eu.new",
        "EVENTS, events.*.new, events.eu.new, events.eu.new",
        "KV_prices, $KV.prices.>, $KV.prices.tea, $KV.prices.tea"
    })
    void resolvesASubjectOfTheStream(String stream, String pattern, String requested, String expected) {
        assertThat(new StreamSubjects(stream, List.of(pattern)).resolve(requested, Rights.ROOT))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "events.>, '', A subject is required; stream EVENTS stores events.>",
        "events.>, events, does not match",
        "events.*, events.a.b, does not match",
        "events.*, events.*, wildcards",
        "events.>, events.a b, spaces",
        "events.>, events..a, empty tokens",
        "*, $memphis_pm_acks, is reserved",
        "$KV.prices.>, $KV.prices.tea, is reserved"
    })
    void rejectsAnyOther(String pattern, String requested, String message) {
        assertThatThrownBy(() -> new StreamSubjects("EVENTS", List.of(pattern)).resolve(requested, Rights.ROOT))
                .hasMessageContaining(message);
    }

    @Test
    void aRoleNeedsWritePermissionForTheSubjectToo() {
        Role role = new Role(List.of(), List.of("events*"), List.of(), List.of("events.secret"));
        Rights ana = new Rights("ana", UserKind.MANAGEMENT, role);
        StreamSubjects subjects = new StreamSubjects("EVENTS", List.of("events.>"));
        assertThat(subjects.resolve("events.public", ana)).isEqualTo("events.public");
        assertThatThrownBy(() -> subjects.resolve("events.secret", ana))
                .hasMessage("User ana has no write permission for subject events.secret");
    }
}
