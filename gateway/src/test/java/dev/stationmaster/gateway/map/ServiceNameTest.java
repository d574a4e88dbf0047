package dev.stationmaster.gateway.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.map.ClientUse.Direction;
import dev.stationmaster.gateway.map.ClientUse.UseKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceNameTest {
    @ParameterizedTest
    @CsvSource({
        "Billing-2, billing, Billing-2",
        "billing_0a1b2c3d, billing, billing",
        "billing-7d9f8c6b5-x2k4q, billing, billing",
        "billing-5f0c3a52-7d1e-4b8a-9c66-2e9b7a41d0f3, billing, billing",
        "s3, s3, s3",
        "-1, -1, -1",
        "order-feed, order-feed, order-feed"
    })
    void instancesShareAVertex(String name, String id, String label) {
        ServiceName service =
                ServiceName.of(List.of(new UseKey("1", "nats", name, Direction.TO_STATION, "orders", "")));

        assertThat(service.id()).isEqualTo("service:" + id);
        assertThat(service.label()).isEqualTo(label);
    }

    @Test
    void anSdkIsNamedAfterItsGroupUnlessItsOwnNameIsConsistent() {
        assertThat(label(sdk("worker-1", "billing"), sdk("out", ""))).isEqualTo("billing");
        assertThat(label(sdk("ledger", "cg1"), sdk("ledger", ""))).isEqualTo("ledger");
        assertThat(label(sdk("ledger", "cg1"), sdk("ledger", "cg2"))).isEqualTo("ledger");
        assertThat(label(sdk("import", ""), sdk("checkout", ""))).isEqualTo("checkout, import");
    }

    private static String label(UseKey... uses) {
        return ServiceName.of(List.of(uses)).label();
    }

    private static UseKey sdk(String name, String group) {
        return new UseKey(
                "1",
                ClientUse.SDK,
                name,
                group.isEmpty() ? Direction.TO_STATION : Direction.FROM_STATION,
                "orders",
                group);
    }
}
