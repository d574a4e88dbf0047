package dev.stationmaster.engine.amqp;

import static dev.stationmaster.engine.amqp.Clients.bytes;
import static dev.stationmaster.engine.amqp.Clients.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.stationclient.StationAdministration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VirtualHostTest {
    private static final List<String> HOSTS = List.of(
            "shop",
            "Shop",
            "/shop",
            "shop.eu",
            "shop-eu",
            "shop#eu",
            "shop$1",
            "*",
            "ü",
            "x".repeat(48),
            "x".repeat(255));
    private static final List<String> NAMES = List.of(
            "", "orders", "eu.orders", "Orders", "a/b", ".", "vhost.shop.orders", "VHOST#shop#orders", "x".repeat(255));

    /// Roles and stations on users' disks have these prefixes.
    @ParameterizedTest
    @CsvSource({
        "/, ''",
        "shop, vhost.shop.",
        "/shop, vhost.shop-26315ce1e9356d67.",
        "shop.eu, vhost.shop-eu-969d2014c7a4d8aa."
    })
    void thePrefix(String host, String prefix) {
        assertThat(new VirtualHost(host).prefix()).isEqualTo(prefix);
    }

    @Test
    void noNameOfOneVirtualHostHasThePrefixOfAnother() {
        List<VirtualHost> hosts =
                new ArrayList<>(HOSTS.stream().map(VirtualHost::parse).toList());
        // A name that imitates the prefix of another.
        hosts.add(new VirtualHost(new VirtualHost("/shop").prefix().split("\\.", -1)[1]));
        hosts.add(VirtualHost.DEFAULT);

        for (VirtualHost host : hosts) {
            for (String name : NAMES) {
                String station = QueueAddress.of(host.qualify(name), _ -> false).station();
                String exchange = VirtualHost.nameInRoles(host.qualify(name))
                        .toLowerCase(Locale.ROOT)
                        .replace('#', '.');

                assertThat(StationAdministration.nameProblem("Station", station))
                        .as(station)
                        .isEmpty();
                for (String inRoles : List.of(station, exchange)) {
                    assertThat(hosts.stream().filter(other -> !other.isDefault() && inRoles.startsWith(other.prefix())))
                            .as(inRoles)
                            .containsExactlyElementsOf(host.isDefault() ? List.of() : List.of(host));
                }
            }
        }
    }

    @Test
    void aStoredNameThatBeginsWithNulIsInTheDefaultVirtualHost() {
        assertThat(VirtualHost.of("\0old")).isEqualTo(VirtualHost.DEFAULT);
    }

    @Test
    void aRecordThatTheLastReleaseWouldMisreadHasVersion2() {
        String stored = """
                {"version":2,"name":"\\u0000shop\\u0000logs","type":"topic","durable":true,"auto_delete":false,\
                "internal":false,"alternate":"\\u0000shop\\u0000rest"}""";
        VirtualHost shop = new VirtualHost("shop");
        FieldTable arguments = FieldTable.EMPTY.with(Exchange.ALTERNATE, FieldValue.of("rest"));
        Exchange exchange =
                new Exchange(shop.qualify("logs"), Exchange.Type.TOPIC, true, false, false).withArguments(arguments);
        Binding binding = new Binding(shop.qualify("logs"), shop.qualify("q"), false, "", FieldTable.EMPTY, "ada");

        assertThat(text(TopologyFormat.encode(exchange))).isEqualTo(stored);
        assertThat(TopologyFormat.decodeExchange(bytes(stored))).isEqualTo(exchange);
        assertThat(List.of(
                        TopologyFormat.encode(binding),
                        TopologyFormat.encode(Queue.undeclared(shop.qualify("q"), new QueueAddress("s", "g", false))),
                        TopologyFormat.encode(new Exchange("logs", Exchange.Type.TOPIC, true, false, false)
                                .withArguments(arguments))))
                .allSatisfy(record -> assertThat(text(record)).startsWith("{\"version\":2,"));
        assertThat(TopologyFormat.keyOf(binding))
                .isEqualTo("binding/7ca3642661127c5975c9c362f315d4ca5fbdff0417192ab49baae5396ff17f85");
    }
}
