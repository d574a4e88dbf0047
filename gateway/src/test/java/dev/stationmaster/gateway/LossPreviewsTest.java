package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.MessageLoss.Group;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The previews of actions that lose messages, on a station with ten messages in each of two partitions.
@IntegrationTest
class LossPreviewsTest {
    private RunningGateway gateway;
    private String token;

    @BeforeEach
    void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("orders", 2);
        for (int i = 0; i < 20; i++) {
            ask("POST", "stations/orders/messages", "{\"text\":\"m\",\"partition\":" + (1 + i % 2) + "}");
        }
        group("billing", 2);
        group("done", 10);
        group("shop#eu", 7);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    @Test
    void aPurgeNamesTheGroupsThatLoseMessages() {
        assertThat(read("GET", "stations/orders/loss?action=purge", "", MessageLoss.class))
                .isEqualTo(loss(20, new Group("billing", 16), new Group("shop.eu", 6)));
        assertThat(gateway.brokers.messages("orders$1")).hasSize(10);
    }

    @Test
    void retainedMessagesAreUnknownIfTheirTableDoesNotRespond() {
        gateway.brokers.silentStream = "$SM_mqtt_retained";
        MessageLoss loss = read("GET", "stations/orders/loss?action=delete", "", MessageLoss.class);
        assertThat(loss.deleted()).isEqualTo(20);
        assertThat(loss.isRetainedUnknown()).isTrue();
    }

    @Test
    void onlyTheMostAffectedGroupsAreListed() {
        for (int i = 0; i < MessageLoss.GROUPS_MAX; i++) {
            group("a" + i, 9);
        }
        MessageLoss loss = read("GET", "stations/orders/loss", "", MessageLoss.class);
        assertThat(loss.groups()).hasSize(MessageLoss.GROUPS_MAX).startsWith(new Group("billing", 16));
        assertThat(loss.moreGroups()).isEqualTo(2);
    }

    @Test
    void anEditAndDefinitionsReportTheSameLoss() {
        String retention = "\"retentionType\":\"messages\",\"retentionValue\":";
        String definitions =
                "{\"dryRun\":true,\"definitions\":{\"stations\":[{\"name\":\"orders\"," + retention + "%d}]}}";
        MessageLoss expected = loss(12, new Group("billing", 8));
        assertThat(read("POST", "stations/orders", "{\"dryRun\":true," + retention + "4}", StationChange.Done.class)
                        .loss())
                .isEqualTo(expected);
        assertThat(read("POST", "definitions", definitions.formatted(4), DefinitionsRequest.Changes.class)
                        .losses())
                .containsExactly(expected);
        assertThat(read("POST", "definitions", definitions.formatted(10), DefinitionsRequest.Changes.class)
                        .losses())
                .isEmpty();
    }

    @Test
    void aGroupTakesStoredMessagesWithItOnlyInAnAckBasedStation() {
        assertThat(read("GET", "groups/orders/billing/loss", "", MessageLoss.class))
                .isEqualTo(loss(0, new Group("billing", 16)));
        assertThat(skipAll()).containsExactly(loss(0, new Group("billing", 16)));

        for (String stream : List.of("orders$1", "orders$2")) {
            gateway.brokers.streams.get(stream).retention = "interest";
            gateway.brokers.forget(stream, 2);
        }
        assertThat(read("GET", "groups/orders/billing/loss", "", MessageLoss.class))
                .isEqualTo(loss(10, new Group("billing", 16)));
        assertThat(skipAll()).containsExactly(loss(10, new Group("billing", 16)));
        assertThat(read("GET", "groups/orders/shop.eu/loss", "", MessageLoss.class))
                .isEqualTo(loss(0, new Group("shop.eu", 6)));
    }

    @Test
    void peekingPagesThroughWhatAGroupHasNotAcknowledged() {
        List<String> places = new ArrayList<>();
        for (String from = "oldest"; from != null; ) {
            MessagesView page =
                    read("GET", "groups/orders/shop.eu/messages?limit=4&from=" + from, "", MessagesView.class);
            page.messages().forEach(message -> places.add(message.partition() + "/" + message.sequence()));
            from = page.next();
        }
        assertThat(places).containsExactlyInAnyOrder("1/8", "1/9", "1/10", "2/8", "2/9", "2/10");
        assertThat(read("GET", "groups/orders/done/messages", "", MessagesView.class)
                        .messages())
                .isEmpty();
        assertThat(read("GET", "groups/orders/shop.eu/messages?partition=2", "", MessagesView.class)
                        .messages())
                .extracting(MessagesView.Message::partition)
                .containsExactly(2, 2, 2);
    }

    @ParameterizedTest
    @CsvSource({
        "stations/missing/loss, 404",
        "stations/orders/loss?action=edit, 400",
        "groups/orders/missing/loss, 404",
        "groups/orders/missing/messages, 404",
        "groups/orders/a%20b/messages, 404",
        "groups/orders/billing/messages?partition=3, 404",
        "groups/orders/billing/messages?from=newest, 400"
    })
    void invalidRequestsAreRefused(String path, int status) {
        assertThat(ask("GET", path, "").statusCode()).isEqualTo(status);
    }

    private void group(String name, long delivered) {
        gateway.brokers.group("orders", name);
        synchronized (gateway.brokers) {
            gateway.brokers.streams.values().forEach(stream -> stream.durables.get(name).delivered = delivered);
        }
    }

    private List<MessageLoss> skipAll() {
        String body = "{\"groups\":[{\"station\":\"orders\",\"group\":\"billing\"}],\"to\":\"newest\",\"dryRun\":true}";
        return read("POST", "groups/reset", body, GroupReset.Done.class).losses();
    }

    private static MessageLoss loss(long deleted, Group... groups) {
        return new MessageLoss("orders", deleted, true, 0, 0L, List.of(groups), 0);
    }

    private HttpResponse<String> ask(String method, String path, String body) {
        return RunningGateway.call(method, gateway.api() + "/api/console/" + path, body, "Authorization", token);
    }

    private <T> T read(String method, String path, String body, Class<T> type) {
        HttpResponse<String> response = ask(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.mapper().readValue(response.body(), type);
    }
}
