package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.metadata.Release;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@StartsProcesses
class HelmChartTest {
    private static final Path CHART = Checkout.path("installers/helm/stationmaster");

    @Test
    void theChartHasThisVersionAndTheConsolesAlertRules() {
        assertThat(CHART.resolve("Chart.yaml"))
                .content()
                .contains("appVersion: " + Release.current().version() + "\n");
        assertThat(CHART.resolve("files/stationmaster-alerts.yml"))
                .hasSameTextualContentAs(
                        Checkout.path("app-desktop/console/src/main/resources/monitoring/stationmaster-alerts.yml"));
    }

    @LongRunOnly
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes=3",
                "nodes=1,tls.clients=false,node.antiAffinity=preferred,protocols.grpc=true,protocols.mqtt=false",
                "nodes=5,metrics.serviceMonitor=true,postgres.url=jdbc:postgresql://db/sm,postgres.passwordSecret.name=db"
            })
    void lintIsClean(String values) {
        Product.Result result = helm("lint", "--strict", "--set", values);

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.out() + result.err()).doesNotContain("[INFO]", "[WARNING]");
    }

    @LongRunOnly
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes=2                              | /nodes
            nodes=4                              | /nodes
            replicas=3                           | replicas
            postgres.url=postgres://db/sm        | /postgres/url
            postgres.url=jdbc:postgresql://db/sm | postgres.passwordSecret.name is required
            tls.ca=2                             | tls.trustedCas is [1] and must list it
            """)
    void wrongValuesAreRefused(String values, String error) {
        Product.Result result = helm("template", "--set", values);

        assertThat(result.exit()).isNotZero();
        assertThat(result.err()).contains(error);
    }

    @LongRunOnly
    @Test
    void withExistingSecretsEachRenderingIsTheSame() {
        String[] arguments = {"template", "--set", "existingSecret=a,tls.existingSecret=b,metrics.serviceMonitor=true"};

        assertThat(helm(arguments).out())
                .contains("kind: ServiceMonitor", "alert: StationmasterNodeDown")
                .doesNotContain("kind: Secret")
                .isEqualTo(helm(arguments).out());
    }

    private static Product.Result helm(String... arguments) {
        assumeTrue(ControlPlane.isInstalled(), "needs .ci/install-tools kubernetes");
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(List.of(arguments));
        command.add(CHART.toString());
        return Product.run(Duration.ofMinutes(5), command);
    }
}
