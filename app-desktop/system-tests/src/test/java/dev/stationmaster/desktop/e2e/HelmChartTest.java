package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.manual.ManualPage;
import dev.stationmaster.metadata.Release;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

@StartsProcesses
class HelmChartTest {
    private static final Path CHART = Checkout.path("installers/helm/stationmaster");
    private static final String TEMPLATE = "helm template stationmaster installers/helm/stationmaster ";
    private static final String NO_SECRETS = "existingSecret=a,tls.existingSecret=b";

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
            tls.names={10.0.0.256}               | 10.0.0.256
            node.podLabels.version=2             | /node/podLabels/version
            enabled=false                        | takes effect only as the `condition`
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
                .contains("kind: ServiceMonitor", "interval: 15s", "alert: StationmasterNodeDown")
                .doesNotContain("kind: Secret")
                .isEqualTo(helm(arguments).out());
    }

    @LongRunOnly
    @Test
    void aSecondRenderingCannotReplaceTheSecrets(@TempDir Path root) throws Exception {
        assumeTrue(ControlPlane.isInstalled(), "needs .ci/install-tools kubernetes");
        try (ControlPlane api = new ControlPlane(root)) {
            api.start();
            api.run(TEMPLATE + "| kubectl apply -f -");
            List<JsonNode> first = secrets(api);
            assertThat(first).hasSize(4);
            assertRenderingIsRefused(api);

            String manual = ManualPage.codeBlock("kubernetes.md", "--dry-run=server");
            api.run(manual);
            assertThat(secrets(api)).isEqualTo(first);
            JsonNode stored = api.get("secrets/stationmaster-tls").get("data");
            api.run(manual.replace("--dry-run=server", "--dry-run=server --set tls.renewal=1"));
            JsonNode renewed = api.get("secrets/stationmaster-tls").get("data");
            assertThat(renewed.get("node-1.pem")).isNotEqualTo(stored.get("node-1.pem"));
            assertThat(renewed.get("ca.pem")).isEqualTo(stored.get("ca.pem"));

            // The Secrets of release 0.4.0 have the default type.
            api.run("kubectl delete secrets --all\n" + TEMPLATE + "| grep -v '^type: ' | kubectl apply -f -");
            List<JsonNode> released = secrets(api);
            assertRenderingIsRefused(api);
            api.run(manual);
            assertThat(secrets(api)).isEqualTo(released);

            api.run("kubectl delete secrets --all\n" + manual);
            assertThat(secrets(api)).hasSize(4);
        }
    }

    private static void assertRenderingIsRefused(ControlPlane api) {
        List<JsonNode> before = secrets(api);
        for (String apply : List.of("apply", "apply --server-side --force-conflicts")) {
            Product.Result result = api.attempt(TEMPLATE + "| kubectl " + apply + " -f -");

            assertThat(secrets(api)).isEqualTo(before);
            assertThat(result.err()).contains("stationmaster-secrets", "field is immutable");
        }
    }

    private static List<JsonNode> secrets(ControlPlane api) {
        return api.get("secrets")
                .get("items")
                .valueStream()
                .map(secret -> secret.get("data"))
                .toList();
    }

    /// Kubernetes refuses to change a Secret's type, and so to apply the second rendering.
    @LongRunOnly
    @Test
    void eachRenderingGivesItsSecretsAnotherType() {
        assertThat(List.of(render(), render()).stream()
                        .flatMap(List::stream)
                        .filter(object -> object.path("kind").asString("").equals("Secret"))
                        .map(secret -> secret.path("type").asString("Opaque")))
                .hasSize(8)
                .doesNotHaveDuplicates()
                .doesNotContain("Opaque");
    }

    @LongRunOnly
    @Test
    void certificatesHaveAddressesAsAddresses() throws Exception {
        JsonNode secret = find(
                render("--set", "tls.names={broker.example,192.0.2.1,2001:db8::1},node.advertisedHost=192.0.2.2"),
                "Secret",
                "stationmaster-tls");

        for (String file : List.of("gateway.pem", "node-1.pem")) {
            byte[] pem = PodSandbox.value(secret, file).getBytes(StandardCharsets.US_ASCII);
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));

            // The types of RFC 5280: 2 is a DNS name, 7 an IP address.
            assertThat(certificate.getSubjectAlternativeNames())
                    .contains(List.of(2, "broker.example"), List.of(7, "127.0.0.1"), List.of(7, "192.0.2.1"))
                    .contains(List.of(7, "192.0.2.2"), List.of(7, "2001:db8:0:0:0:0:0:1"))
                    .doesNotContain(List.of(2, "192.0.2.1"));
        }
    }

    @LongRunOnly
    @ParameterizedTest
    @CsvSource({"node, StatefulSet, stationmaster", "gateway, Deployment, stationmaster-gateway"})
    void podsTakeTheUsersSettings(String component, String kind, String name, @TempDir Path directory)
            throws IOException {
        Path volumes = Files.writeString(
                directory.resolve("volumes.yaml"), ManualPage.codeBlock("kubernetes.md", "extraVolumeMounts"));
        Path others = Files.writeString(directory.resolve("others.yaml"), """
                %s:
                  podLabels: {team: shop, app.kubernetes.io/component: other}
                  podAnnotations: {sidecar.istio.io/inject: "false"}
                  podSecurityContext: {fsGroup: 2000}
                """.formatted(component));

        JsonNode pod = find(render("--set", NO_SECRETS, "-f", volumes.toString(), "-f", others.toString()), kind, name)
                .at("/spec/template");

        assertThat(pod.at("/metadata/labels").toString())
                .contains("\"team\":\"shop\"", "\"app.kubernetes.io/component\":\"" + component + "\"");
        assertThat(pod.at("/metadata/annotations").propertyNames())
                .containsExactlyInAnyOrder("checksum/config", "sidecar.istio.io/inject");
        assertThat(pod.at("/spec/securityContext").toString()).contains("\"fsGroup\":2000", "\"runAsUser\":10001");
        assertThat(pod.at("/spec/volumes").toString()).contains("postgres-ca");
        assertThat(pod.at("/spec/containers/0/volumeMounts").toString()).contains("/etc/postgres-ca");
        JsonNode spread = pod.at("/spec/topologySpreadConstraints/0");
        assertThat(spread.get("topologyKey").asString()).isEqualTo("topology.kubernetes.io/zone");
        assertThat(spread.at("/labelSelector/matchLabels/app.kubernetes.io~1component")
                        .asString())
                .isEqualTo(component);
    }

    @LongRunOnly
    @Test
    void onOpenShiftNoPodNamesAUser() {
        assertThat(helm("template", "--set", NO_SECRETS + ",openShift=true").out())
                .contains("runAsNonRoot")
                .doesNotContain("runAsUser", "runAsGroup", "\"fsGroup\"");
    }

    /// `helm upgrade --reuse-values` renders with the earlier chart's values, which lack the newer keys.
    @LongRunOnly
    @Test
    void theValuesOfRelease040Suffice() {
        List<String> missing = new ArrayList<>(
                List.of(NO_SECRETS, "enabled=null", "openShift=null", "postgres.trial.podSecurityContext=null"));
        for (String key :
                "topologySpreadConstraints podLabels podAnnotations podSecurityContext extraVolumes extraVolumeMounts"
                        .split(" ", -1)) {
            missing.add("node.%1$s=null,gateway.%1$s=null".formatted(key));
        }

        JsonNode nodes = find(render("--set", String.join(",", missing)), "StatefulSet", "stationmaster");

        assertThat(nodes.at("/spec/template/spec/securityContext/fsGroup").asInt())
                .isEqualTo(10001);
    }

    @LongRunOnly
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itIsAnOptionalSubchart(boolean isEnabled, @TempDir Path parent) throws IOException {
        Files.writeString(parent.resolve("Chart.yaml"), """
                {apiVersion: v2, name: shop, version: 1.0.0,
                 dependencies: [{name: stationmaster, version: "*", condition: stationmaster.enabled}]}
                """);
        Files.createSymbolicLink(Files.createDirectory(parent.resolve("charts")).resolve("stationmaster"), CHART);

        Product.Result result = helm(parent, "template", "--set", "stationmaster.enabled=" + isEnabled);

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out().contains("kind: StatefulSet")).isEqualTo(isEnabled);
    }

    private static List<JsonNode> render(String... options) {
        List<String> arguments = new ArrayList<>(List.of("template", "stationmaster"));
        arguments.addAll(List.of(options));
        Product.Result result = helm(arguments.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return YAMLMapper.shared()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(result.out())
                .readAll();
    }

    private static JsonNode find(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(object -> object.path("kind").asString("").equals(kind))
                .filter(object -> object.at("/metadata/name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Product.Result helm(String... arguments) {
        return helm(CHART, arguments);
    }

    private static Product.Result helm(Path chart, String... arguments) {
        assumeTrue(ControlPlane.isInstalled(), "needs .ci/install-tools kubernetes");
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(List.of(arguments));
        command.add(chart.toString());
        return Product.run(Duration.ofMinutes(5), command);
    }
}
