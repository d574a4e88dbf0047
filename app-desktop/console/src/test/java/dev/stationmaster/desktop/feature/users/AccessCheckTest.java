package dev.stationmaster.desktop.feature.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            devices/%u/# | devices/ann/set | ann can read devices/ann/set, but cannot write to it.
            devices/%u/# | devices/bob/set | ann has no access to devices/bob/set.
            devices/%u/# | devices         | ann has no access to devices.
            devices/%u/# | devices/+       | Enter a topic without wildcards.
            mqtt         | Devices/a       | ann can read Devices/a, but cannot write to it.
            mqtt         | devices/a       | If station devices exists: ann has no access to devices/a. Otherwise: ann can read
            devices/%c/# | devices/a       | ann has no access to devices/a. That is without a client ID;
            """)
    void describesTheAccessToAStationOrTopic(String allowRead, String asked, String expected) {
        Role role = new Role(List.of(allowRead), List.of(), List.of(), List.of());
        assertThat(AccessCheck.describe(new Rights("ann", UserKind.APPLICATION, role), asked))
                .startsWith(expected);
    }
}
