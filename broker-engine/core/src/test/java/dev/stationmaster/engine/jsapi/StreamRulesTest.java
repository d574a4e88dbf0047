package dev.stationmaster.engine.jsapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamRulesTest {
    @ParameterizedTest
    @CsvSource({"$SM_mqtt_sessions, true", "$SM_amqp_topology, true", "$SM_orders, false"})
    void aUsersStreamWithTheReservedPrefixStaysListedAndDeletable(String name, boolean isInternal) {
        assertThat(StreamRules.isInternal(name)).isEqualTo(isInternal);
        assertThat(StreamRules.isReserved(name)).isTrue();
    }
}
