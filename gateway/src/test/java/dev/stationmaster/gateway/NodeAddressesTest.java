package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeAddressesTest {
    @Test
    void withoutASupervisorTheyFollowTheClusterAndPreferTheConfiguration() {
        NodeAddresses addresses = new NodeAddresses(new GatewayConfig(
                "0.0.0.0",
                GatewayConfig.Ports.DEFAULT,
                List.of("nats://inside:6666"),
                List.of("inside:8333"),
                "$sm",
                "x",
                new GatewayConfig.Metadata("jdbc:postgresql://unused/", "u", "p"),
                null,
                null,
                "a",
                "b",
                List.of(),
                "",
                null));
        List<String> reported = new ArrayList<>();
        addresses.follow(() -> reported);
        assertThat(addresses.brokers()).containsExactly("nats://inside:6666");

        reported.addAll(List.of("outside:6666", "b.example:6667", "2001:db8::3:6666"));
        assertThat(addresses.brokers())
                .containsExactly("nats://inside:6666", "nats://b.example:6667", "nats://[2001:db8::3]:6666");
        assertThat(addresses.monitors()).containsExactly("inside:8333", "b.example:8333", "[2001:db8::3]:8333");

        reported.subList(1, 3).clear();
        assertThat(addresses.monitors()).containsExactly("inside:8333");
    }
}
