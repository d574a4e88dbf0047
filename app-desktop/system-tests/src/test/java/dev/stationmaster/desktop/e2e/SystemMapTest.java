package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.MapProblem;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// The map of the real clients in `shop.mjs`. It has a cluster of its own, so that every flow is known.
@NeedsPosix
@StartsProcesses
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SystemMapTest {
    private static final String FLOWS = """
            checkout > shop.orders
            shop.orders > payment-service (payment-service)
            payment-service > shop.payments
            shop.payments > shipping (shipping)
            shipping > shop.shipments
            shop.shipments > warehouse (warehouse)
            pricing > PRICES
            PRICES > pricing (repricing)
            PRICES > analytics (reports)
            PRICES > alerts (spikes)
            PRICES > archive (archive)
            PRICES > PRICES_BACKUP
            Storefront > shop.events
            shop.events > Billing.Invoices
            Billing.Invoices > invoicing
            Billing.Invoices > Billing.Failed
            Billing.Failed > No consumers
            invoicing > emails
            emails > shop.mjs
            Door Bell > mqtt
            Door Bell > amq.topic
            amq.topic > emails
            Unnamed publishers > mqtt
            mqtt > wall-panel
            mqtt > Phone App (Phone App)
            Unnamed publishers > reviews
            reviews > moderation (moderators)
            reviews > ticker
            reviews > translator (translation)
            translator > reviews
            """;

    private ProcessCluster cluster;
    private HttpConsoleLink link;
    private Process shop;

    @BeforeAll
    void start() throws Exception {
        cluster = ProcessCluster.start(
                Product.newData("map"), "--nodes", TestRun.isLong() ? "3" : "1", "--protocols", "mqtt,amqp,grpc");
        link = connect("root", "memphis");
        Path script = Product.root().resolve("app-desktop/system-tests/src/test/npm/shop.mjs");
        shop = new ProcessBuilder("node", script.toString(), cluster.ready().toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(CompletableFuture.supplyAsync(
                                () -> shop.inputReader().lines().anyMatch("ready"::equals), Thread::startVirtualThread)
                        .get(4, TimeUnit.MINUTES))
                .isTrue();
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(shop).ifPresent(Process::destroyForcibly);
        Optional.ofNullable(link).ifPresent(HttpConsoleLink::close);
        Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
    }

    @Test
    void theMapHasExactlyTheTrueFlowsAndKeepsAServiceThatLeft() throws IOException {
        eventually(() -> {
            SystemMapView map = link.connections().map();
            assertThat(flows(map).keySet())
                    .containsExactlyInAnyOrderElementsOf(FLOWS.lines().toList());
            assertThat(map.gaps()).isEmpty();
            assertThat(map.vertices())
                    .extracting(Vertex::label)
                    .doesNotHaveDuplicates()
                    // The sensor connects for each message, which is reported as its problem after 30 connections.
                    .filteredOn(label -> !label.startsWith("An unnamed MQTT client"))
                    .allMatch(FLOWS::contains);
            assertThat(map.flows()).allMatch(flow -> flow.goneSinceMillis() == 0);
            assertThat(map.vertices())
                    .extracting(Vertex::label, Vertex::kind, Vertex::instances)
                    .contains(
                            tuple("payment-service", SystemMapView.SERVICE, 2),
                            tuple("archive", SystemMapView.GROUP, 0));
            assertThat(flows(map).get("PRICES > archive (archive)").lag()).isPositive();
        });
        for (String busy : List.of(
                "checkout > shop.orders",
                "PRICES > pricing (repricing)",
                "Storefront > shop.events",
                "shop.events > Billing.Invoices",
                "Unnamed publishers > mqtt",
                "mqtt > wall-panel")) {
            eventually(() -> assertThat(flow(busy).rate()).as(busy).isPositive());
        }
        eventually(() -> assertThat(flow("PRICES > archive (archive)").problems())
                .extracting(MapProblem::kind)
                .contains(AttentionView.STUCK_GROUP));

        shop.outputWriter().append("leave\n").flush();
        eventually(() -> assertThat(flow("PRICES > analytics (reports)").goneSinceMillis())
                .isPositive());
    }

    @Test
    void anUnnamedConnectionIsListedUnderItsProcessButNotOnTheMonitoringPort() throws IOException {
        eventually(() -> assertThat(Cli.run("connection", "ls", "--filter=shop.mjs", "--data=" + cluster.data())
                        .out())
                .containsPattern("amqp.* shop\\.mjs"));

        String address =
                cluster.ready().path("nodes").path(0).path("monitor").asString().replace("http://", "");
        try (InputStream page =
                URI.create("http://" + address + "/connz?state=any").toURL().openStream()) {
            assertThat(page)
                    .asString(StandardCharsets.UTF_8)
                    .contains("Storefront")
                    .doesNotContain("shop.mjs");
        }
    }

    @Test
    void aRestrictedUserLearnsNoForbiddenName() {
        Role role = new Role(List.of("shop.payments", "emails"), List.of(), List.of(), List.of());
        link.addUser(new UserRequest("viewer", UserKind.MANAGEMENT, "long enough", role, null));
        try (HttpConsoleLink viewer = connect("viewer", "long enough")) {
            eventually(() -> assertThat(flows(viewer.connections().map()))
                    .containsOnlyKeys(
                            "payments > shop.payments",
                            "shop.payments > shipping (shipping)",
                            "invoicing > emails",
                            "emails > Unnamed consumers"));
            assertThat(viewer.connections().map().toString())
                    .doesNotContainIgnoringCase(
                            "orders",
                            "payment-service",
                            "shipments",
                            "events",
                            "billing",
                            "prices",
                            "amq.",
                            "door",
                            "shop.mjs");
        }
    }

    @Test
    void aStationHasOneUnnamedProducerAndItsLiveSubscribers() {
        eventually(() -> {
            StationView station = link.station("mqtt");
            assertThat(station.producers())
                    .extracting(producer -> station.producerLabels().getOrDefault(producer.name(), producer.name()))
                    .containsExactlyInAnyOrder("", "Door Bell");
            assertThat(station.producers())
                    .extracting(StationView.Producer::name, StationView.Producer::connections)
                    .contains(tuple("", 0));
            assertThat(station.subscribers())
                    .extracting(StationView.LiveSubscriber::name)
                    .containsExactly("wall-panel");
        });
    }

    @Test
    void theCommandPrintsTheFlows() {
        eventually(() -> assertThat(
                        Cli.run("map", "--data", cluster.data().toString()).out())
                .containsPattern("exchange shop.events +station Billing.Invoices +route +[0-9.]+"));
        assertThat(cluster.run("map").json().path("flows")).isNotEmpty();
    }

    private Flow flow(String text) {
        Map<String, Flow> flows = flows(link.connections().map());
        assertThat(flows).containsKey(text);
        return flows.get(text);
    }

    private static Map<String, Flow> flows(SystemMapView map) {
        Map<String, String> labels = map.vertices().stream().collect(Collectors.toMap(Vertex::id, Vertex::label));
        return map.flows().stream()
                .collect(Collectors.toMap(
                        flow -> labels.get(flow.from()) + " > " + labels.get(flow.to())
                                + (flow.groupLabel().isEmpty() ? "" : " (" + flow.groupLabel() + ")"),
                        flow -> flow));
    }

    private HttpConsoleLink connect(String user, String password) {
        return new HttpConsoleLink(
                new Credentials(URI.create(cluster.ready().get("api").asString()), user, password));
    }
}
