package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.UserPaths;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayVariablesTest {
    @Test
    void aGatewayWithoutASupervisorTakesItsPortAndBrokerFromVariables() {
        GatewayConfig config = RunningGateway.config()
                .with(new Environment(Map.of("HTTP_PORT", "14444", "MEMPHIS_HOST", "broker.example")));

        assertThat(config.ports().rest()).isEqualTo(14_444);
        assertThat(config.brokers()).containsExactly("nats://broker.example:6666");
    }

    @ParameterizedTest
    @CsvSource({
        "USER_PASS_BASED_AUTH, false",
        "CONNECTION_TOKEN, x",
        "CLIENT_CERT_PATH, x",
        "CLIENT_KEY_PATH, x",
        "ROOT_CA_PATH, x",
        "REST_GW_UPDATES_SUBJ, x",
        "CLOUD_ENV, true",
        "DEBUG, true"
    })
    void aVariableWithoutEffectIsReported(String name, String value) {
        assertThat(WithoutEffect.of(
                        new Environment(Map.of(name, value)), RunningGateway.config(), RestSettings.DEFAULT))
                .singleElement()
                .asString()
                .startsWith(name + " has no effect");
    }

    @Test
    void tlsFilesAreReadAsPaths() {
        Environment environment = new Environment(Map.of(
                "REST_GW_TLS_CERT_PATH",
                "~/missing-certificate.pem",
                "REST_GW_TLS_KEY_PATH",
                "~bob/key.pem",
                "HOME",
                UserPaths.home().toString()));

        RestSettings.of(environment);

        assertThatThrownBy(environment::check)
                .hasMessageContainingAll(
                        "REST_GW_TLS_CERT_PATH is " + UserPaths.home().resolve("missing-certificate.pem"),
                        "REST_GW_TLS_KEY_PATH: the path '~bob/key.pem'")
                .hasMessageNotContaining("not set");
    }
}
