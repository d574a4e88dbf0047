package dev.stationmaster.engine.metrics.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class OtlpIdentityTest {
    private static final Map<String, String> CONFIGURED =
            Map.of("service.namespace", "shop", "service.name", "broker", "service.instance.id", "a");

    @Test
    void theClusterIsTheNamespaceOnceItIsKnown() {
        assertThat(new OtlpIdentity("c", "memphis-0", true).resourceAttributes(Map.of()))
                .isEqualTo(Map.of(
                        "service.namespace", "c", "service.name", "stationmaster", "service.instance.id", "memphis-0"));
        assertThat(new OtlpIdentity("", "gateway-1", true).resourceAttributes(Map.of()))
                .doesNotContainKey("service.namespace");
    }

    @Test
    void configuredAttributesTakePrecedence() {
        assertThat(new OtlpIdentity("c", "memphis-0", false).resourceAttributes(CONFIGURED))
                .isEqualTo(CONFIGURED);
    }

    @Test
    void processesThatInheritOneIdStillDiffer() {
        assertThat(new OtlpIdentity("c", "memphis-0", true).resourceAttributes(CONFIGURED))
                .containsEntry("service.instance.id", "a-memphis-0")
                .containsEntry("service.namespace", "shop");
    }
}
