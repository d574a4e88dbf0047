package dev.stationmaster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.contract.ConnectionsView.Order;
import dev.stationmaster.gateway.contract.ConnectionsView.Row;
import dev.stationmaster.gateway.watch.ActiveClients;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.Producer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionRolesTest {
    private static final String COMMON = "\"ip\":\"10.0.0.5\",\"start\":\"2026-01-01T00:00:00Z\"";
    private static final Connz PAGE = Json.mapper().readValue("""
            {"server_id":"id","now":"2026-01-01T00:00:00Z","connections":[
            {"cid":1,"type":"nats","name":"c1::root","connection_id":"c1",%1$s,
             "producers":[{"station":"pay","name":"destroyed"}]},
            {"cid":2,"type":"nats","name":"c2::root",%1$s},
            {"cid":3,"type":"mqtt","name":"Wall::Panel","connection_id":"c3",%1$s,
             "producers":[{"station":"home","name":"mqtt-wall"},{"station":"stream:$SM_MQTT","name":"mqtt-wall"}]},
            {"cid":4,"type":"nats","name":"My App","connection_id":"",%1$s,
             "producers":[{"station":"stream:LOG","name":"My App"}]},
            {"cid":5,"type":"nats","name":"c5::root","connection_id":"c5","producers":[],%1$s},
            {"cid":6,"type":"amqp","name":"earlier-node",%1$s}]}""".formatted(COMMON), Connz.class);

    private ActiveClients rows = new ActiveClients(
            List.of(Producer.of(client("orders", "checkout", "c1"))),
            List.of(
                    member("pay", "fraud", "fraud-1", "c1"),
                    member("pay", "fraud", "fraud-10", "c2"),
                    member("home", "wall", "mqtt-wall", "c3")),
            true);

    @Test
    void aConnectionIsLabelledByItsOwnNameOrElseByItsRoles() {
        assertThat(list(""))
                .extracting(Row::label)
                .containsExactly("fraud-1, checkout", "fraud-10", "Wall::Panel", "My App", "", "earlier-node");
        assertThat(list("mqtt").getFirst().roles())
                .isEqualTo(new ConnectionRoles(
                        List.of(new ConnectionRoles.Producer("home", "mqtt-wall")),
                        List.of(new ConnectionRoles.Member("home", "wall", "mqtt-wall")),
                        true));
        assertThat(list("earlier-node").getFirst().roles().complete()).isFalse();
    }

    @Test
    void withoutTheDatabaseRolesAreIncompleteRatherThanAbsent() {
        rows = ActiveClients.UNKNOWN;

        assertThat(list(""))
                .filteredOn(row -> row.roles().complete())
                .extracting(Row::id)
                .containsExactly(4L);
        assertThat(list("c5").getFirst().label()).isEqualTo("c5::root");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fraud-1                                   | 1 2
            member:FRAUD-1 group:fraud station:pay    | 1
            member:"fraud-1, other"                   | 1
            member:fraud-1 station:orders             | ''
            producer:checkout station:orders          | 1
            producer:fraud-1                          | ''
            producer:"my app" station:stream:LOG      | 4
            station:pay                               | 1 2
            station:pay node:2                        | ''
            member:"                                  | ''
            """)
    void termsMatchWholeValuesOfOneRole(String filter, String ids) {
        assertThat(list(filter).stream().map(row -> Long.toString(row.id())).collect(Collectors.joining(" ")))
                .isEqualTo(ids);
    }

    private List<Row> list(String filter) {
        return new ConnectionsQuery(new ConnectionSampler(
                        () -> List.of(Optional.of(PAGE)), () -> new RoleIndex(rows, List.of()), "$sm", () -> 0))
                .list(filter, Order.USER, 100)
                .connections();
    }

    private static ConsumerMember member(String station, String group, String name, String connection) {
        return new ConsumerMember(0, client(station, name, connection), group, 30_000, 2, 0, -1);
    }

    private static Client client(String station, String name, String connection) {
        return new Client(
                station,
                name,
                ClientType.APPLICATION,
                connection,
                connection,
                "go",
                3,
                1,
                true,
                List.of(1),
                Instant.EPOCH,
                Instant.EPOCH);
    }
}
