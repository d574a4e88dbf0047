package dev.stationmaster.desktop.preview;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.MapProblem;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.List;

/// The system map of the preview's stations and groups, and the parts for other maps.
public final class PreviewMap {
    public static final SystemMapView EMPTY = new SystemMapView(List.of(), List.of(), List.of());

    private static final long GONE = PreviewLink.NOW - 240_000;

    private PreviewMap() {}

    public static SystemMapView shop() {
        return new SystemMapView(vertices(), flows(), List.of());
    }

    private static List<Vertex> vertices() {
        MapProblem dead =
                new MapProblem(AttentionView.DEAD_LETTERS, AttentionView.WARNING, "Station orders has 17 dead letters");
        return List.of(
                service("checkout", "sdk", 2),
                service("billing", "sdk", 3),
                service("mailer", "sdk", 1),
                service("sender", "sdk", 2),
                service("tracker", "grpc", 1),
                service("ledger", "sdk", 1),
                service("search", "sdk", 1),
                service("stats", "sdk", 1),
                service("projector", "nats", 1),
                service("warehouse", "amqp", 1),
                service("importer", "nats", 0),
                new Vertex(
                        "unnamed:publishers",
                        SystemMapView.UNNAMED,
                        "Unnamed publishers",
                        "",
                        "",
                        List.of("mqtt"),
                        3,
                        0L,
                        0,
                        List.of()),
                new Vertex(
                        "group:orders/audit",
                        SystemMapView.GROUP,
                        "audit",
                        "audit",
                        "",
                        List.of(),
                        0,
                        0L,
                        0,
                        List.of()),
                new Vertex(
                        "exchange:shop.events",
                        SystemMapView.EXCHANGE,
                        "shop.events",
                        "shop.events",
                        "/",
                        List.of("amqp"),
                        0,
                        0L,
                        0,
                        List.of()),
                station("orders", 17, dead),
                station("payments", 2),
                station("emails", 0),
                station("audit", 0),
                station("clicks", 0),
                station("inventory", 0),
                station("stream:EVENTS", 0),
                station("hello", 0));
    }

    private static List<Flow> flows() {
        MapProblem stuck = new MapProblem(
                AttentionView.STUCK_GROUP, AttentionView.WARNING, "Group audit of orders has no members");
        return List.of(
                publish("checkout", "orders", 643),
                consume("orders", "billing", 620, 42),
                consume("orders", "mailer", 620, 3),
                new Flow(
                        "station:orders",
                        "group:orders/audit",
                        SystemMapView.CONSUME,
                        "audit",
                        "audit",
                        0.0,
                        37_200L,
                        0,
                        List.of(stuck)),
                publish("billing", "payments", 96),
                consume("payments", "ledger", 96, 5),
                publish("mailer", "emails", 311),
                consume("emails", "sender", 305, 280),
                consume("emails", "tracker", 311, 6),
                publish("ledger", "audit", 190),
                consume("audit", "search", 190, 2),
                flow("unnamed:publishers", "station:clicks", SystemMapView.PUBLISH, 0),
                consume("clicks", "stats", 0, 0),
                flow("service:warehouse", "exchange:shop.events", SystemMapView.PUBLISH, 0.6),
                flow("exchange:shop.events", "station:inventory", SystemMapView.ROUTE, 0.6),
                publish("checkout", "stream:EVENTS", 2),
                consume("stream:EVENTS", "projector", 2, 1),
                new Flow(
                        "service:importer",
                        "station:stream:EVENTS",
                        SystemMapView.PUBLISH,
                        "",
                        "",
                        0.0,
                        null,
                        GONE,
                        List.of()));
    }

    /// @param instances 0 for a service that has gone
    public static Vertex service(String name, String protocol, int instances) {
        return new Vertex(
                "service:" + name,
                SystemMapView.SERVICE,
                name,
                name,
                "",
                List.of(protocol),
                instances,
                0L,
                instances == 0 ? GONE : 0,
                List.of());
    }

    public static Vertex station(String name, long deadLetters, MapProblem... problems) {
        return new Vertex(
                SystemMapView.stationId(name),
                SystemMapView.STATION,
                name.replaceFirst("^stream:", ""),
                name,
                "",
                List.of(),
                0,
                deadLetters,
                0,
                List.of(problems));
    }

    public static Flow publish(String service, String station, double rate) {
        return flow("service:" + service, SystemMapView.stationId(station), SystemMapView.PUBLISH, rate);
    }

    /// In a group that has the service's name.
    public static Flow consume(String station, String service, double rate, long lag) {
        return new Flow(
                SystemMapView.stationId(station),
                "service:" + service,
                SystemMapView.CONSUME,
                service,
                service,
                rate,
                lag,
                0,
                List.of());
    }

    public static Flow flow(String from, String to, String kind, double rate) {
        return new Flow(from, to, kind, "", "", rate, null, 0, List.of());
    }
}
