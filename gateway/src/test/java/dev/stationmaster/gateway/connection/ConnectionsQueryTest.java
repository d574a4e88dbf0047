package dev.stationmaster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionsView.NodeCount;
import dev.stationmaster.gateway.contract.ConnectionsView.Order;
import dev.stationmaster.gateway.contract.ConnectionsView.Row;
import dev.stationmaster.gateway.contract.ConnectionsView.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionsQueryTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// The connections of each node; null for a node that does not respond.
    private final List<List<Connz.Client>> nodes = new ArrayList<>();

    private Duration elapsed = Duration.ZERO;
    private int reads;
    private final ConnectionsQuery query =
            new ConnectionsQuery(new ConnectionSampler(this::read, "$sm", () -> elapsed.toNanos()));

    @Test
    void aNodeThatDoesNotRespondIsUnknownAndAnIdleOneHasNone() {
        nodes.add(List.of(client(1, "shop", START, 0)));
        nodes.add(null);
        nodes.add(List.of());

        ConnectionsView view = listAfter(1);

        assertThat(view.nodes()).containsExactly(new NodeCount(1, 1), new NodeCount(2, null), new NodeCount(3, 0));
        assertThat(view.silentNodes()).containsExactly(2);
    }

    @Test
    void anAmqpConnectionHasItsVirtualHost() {
        nodes.add(List.of(
                client(1, "shop", START, 0),
                new Connz.Client(
                        2,
                        "amqp",
                        "shop",
                        null,
                        "amqp",
                        "0-9-1",
                        "10.0.0.5",
                        2,
                        START,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        null,
                        null,
                        null,
                        "eu")));

        assertThat(listAfter(1).connections()).extracting(Row::vhost).containsExactly("", "eu");
    }

    @Test
    void ratesNeedTwoRecentSamplesOfTheSameConnection() {
        nodes.add(List.of(client(1, "shop", START, 100)));
        assertThat(listAfter(1).connections().getFirst().rates()).isNull();

        nodes.set(0, List.of(client(1, "shop", START, 300), client(2, "shop", START, 50)));
        assertThat(listAfter(2).connections())
                .extracting(Row::rates)
                .containsExactly(new Traffic(100, 1_000, 200, 3_000), null);

        assertThat(listAfter(61).connections().getFirst().rates())
                .as("after a pause")
                .isNull();

        nodes.set(0, List.of(client(1, "shop", START.plus(elapsed), 900)));
        assertThat(listAfter(1).connections().getFirst().rates())
                .as("the same ID after a restart")
                .isNull();
    }

    @Test
    void requestsAtTheSameTimeShareASample() {
        nodes.add(List.of(client(1, "shop", START, 0)));
        listAfter(1);
        ConnectionsView first = listAfter(1);

        assertThat(listAfter(0)).isEqualTo(first);
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void filterAndOrderApplyToAllConnectionsBeforeTheLimit() {
        nodes.add(List.of(client(1, "$sm", START, 0)));
        nodes.add(thousands(0));
        assertThat(listAfter(1).connections()).hasSize(100).noneMatch(Row::internal);
        nodes.set(1, thousands(1));
        listAfter(1);

        ConnectionsView busiest = query.list(" ODD node:2  go ", Order.IN, 2);

        assertThat(busiest.connections()).extracting(Row::id).containsExactly(4_999L, 4_997L);
        assertThat(busiest.matching()).isEqualTo(2_500);
        assertThat(query.list("node:1", Order.USER, 2).connections())
                .singleElement()
                .matches(Row::internal);
    }

    private static List<Connz.Client> thousands(int messagesPerId) {
        return IntStream.rangeClosed(1, 5_000)
                .mapToObj(id -> client(id, id % 2 == 0 ? "even" : "odd", START, (long) id * messagesPerId))
                .toList();
    }

    private ConnectionsView listAfter(int seconds) {
        elapsed = elapsed.plusSeconds(seconds);
        return query.list("", Order.USER, 100);
    }

    private List<Optional<Connz>> read() {
        reads++;
        return nodes.stream()
                .map(clients -> Optional.ofNullable(clients).map(open -> new Connz("id", START.plus(elapsed), open)))
                .toList();
    }

    private static Connz.Client client(int id, String user, Instant start, long sent) {
        return new Connz.Client(
                id,
                "nats",
                user,
                null,
                "go",
                "1.37.0",
                "10.0.0.5",
                id,
                start,
                1,
                0,
                sent,
                10 * sent,
                2 * sent,
                30 * sent);
    }
}
