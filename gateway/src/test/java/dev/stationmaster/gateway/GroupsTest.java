package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.UndoneView;
import dev.stationmaster.gateway.group.GroupAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.UndoStore;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Consumer groups over the management API.
@IntegrationTest
class GroupsTest {
    private RunningGateway gateway;
    private String token;

    @BeforeEach
    void aStationOfTwoPartitionsWithAGroup() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("orders", 2);
        for (int partition = 1; partition <= 2; partition++) {
            for (int i = 0; i < 5 * partition; i++) {
                assertThat(ask("POST", "stations/orders/messages", "{\"text\":\"m\",\"partition\":" + partition + "}")
                                .statusCode())
                        .isEqualTo(200);
            }
        }
        gateway.brokers.group("orders", "billing");
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private HttpResponse<String> ask(String method, String path, String body) {
        return call(method, gateway.api() + "/api/console/" + path, body, "Authorization", token);
    }

    private <T> T read(String method, String path, String body, Class<T> type) {
        HttpResponse<String> answer = ask(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.mapper().readValue(answer.body(), type);
    }

    private GroupReset.Done reset(String to, String more) {
        return read(
                "POST",
                "groups/reset",
                "{\"groups\":[{\"station\":\"orders\",\"group\":\"billing\"}],\"to\":\"" + to + "\"" + more + "}",
                GroupReset.Done.class);
    }

    @Test
    void streamsOfNatsClientsStandBehindTheStations() {
        gateway.brokers.stream("EVENTS");
        gateway.brokers.group("EVENTS", "projector");
        Awaitility.await().untilAsserted(() -> {
            assertThat(read("GET", "stations", "", StationsView.class).stations())
                    .extracting(StationsView.Row::name)
                    .containsExactly("orders", "stream:EVENTS");
            assertThat(read("GET", "groups", "", GroupsView.class).groups())
                    .extracting(GroupsView.Row::station)
                    .contains("stream:EVENTS");
        });
        assertThat(read("GET", "groups/stream:EVENTS/projector", "", GroupView.class)
                        .partitions())
                .hasSize(1);
        assertThat(read("GET", "stations/stream:EVENTS", "", StationView.class).groups())
                .hasSize(1);
        assertThat(ask("GET", "stations/stream:events", "").statusCode()).isEqualTo(404);
    }

    /// What nobody has read counts whole.
    @Test
    void aPartitionThatWasNeverReadCountsWhole() {
        Awaitility.await().untilAsserted(() -> {
            GroupsView groups = read("GET", "groups", "", GroupsView.class);
            assertThat(groups.groups()).singleElement().satisfies(row -> {
                assertThat(row.lag()).isEqualTo(15);
                assertThat(row.diagnosis().kind()).isEqualTo(Diagnosis.Kind.NO_MEMBER);
            });
            assertThat(groups.lag()).isZero();
            assertThat(groups.unread()).isEqualTo(15);
        });
        assertThat(read("GET", "groups?station=none", "", GroupsView.class).groups())
                .isEmpty();
    }

    @Test
    void aDisconnectedMemberIsListedButNotNamedInTheDiagnosis() {
        Instant now = Instant.now();
        Client gone =
                new Client("orders", "b-2", ClientType.APPLICATION, "c1", "c1", "go", 4, 1, false, List.of(), now, now);
        gateway.metadata.consumers().add(new ConsumerMember(0, gone, "billing", 1000, 3, 0, -1));
        GroupView view = read("GET", "groups/orders/billing", "", GroupView.class);
        assertThat(view.members()).extracting(GroupView.Member::names).containsExactly("b-2");
        assertThat(view.summary().diagnosis().kind()).isEqualTo(Diagnosis.Kind.NO_MEMBER);
        assertThat(view.summary().diagnosis().member()).isNull();
    }

    @Test
    void aSilentPartitionLeavesTheFiguresOfTheOthers() {
        gateway.brokers.silentStream = "orders$1";
        assertThat(read("GET", "groups/orders/billing", "", GroupView.class).missing())
                .containsExactly(1);
        Awaitility.await().untilAsserted(() -> {
            GroupView view = read("GET", "groups/orders/billing", "", GroupView.class);
            assertThat(view.partitions())
                    .extracting(GroupView.Partition::partition)
                    .containsExactly(2);
            assertThat(view.missing()).containsExactly(1);
            assertThat(view.summary().lag()).isEqualTo(10);
            assertThat(view.summary().partial()).isTrue();
        });
    }

    @Test
    void aResetDoesWhatItsPreviewSaysAndIsTakenBackOnce() {
        GroupReset.Done preview = reset("newest", ",\"dryRun\":true");
        assertThat(preview.undo()).isNull();
        assertThat(preview.skipped()).isEqualTo(15);
        GroupReset.Done done = reset("newest", "");
        assertThat(done.partitions()).isEqualTo(preview.partitions());
        assertThat(positions()).containsExactly(5L, 10L);

        assertThat(read("POST", "undo/" + done.undo(), "", UndoneView.class).what())
                .isEqualTo("the reset of billing");
        assertThat(positions()).containsExactly(0L, 0L);
        assertThat(ask("POST", "undo/" + done.undo(), "").statusCode()).isEqualTo(404);
    }

    @Test
    void aResetThatFailsForLackOfTheDatabaseLeavesTheGroupInPlace() {
        BrokerLink link = gateway.brokers.internal();
        GroupReset request =
                new GroupReset(List.of(new GroupReset.Name("orders", "billing")), "newest", null, null, false);

        for (String failingCall : List.of("byId", "add")) {
            UndoStore undos = (UndoStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {UndoStore.class}, (_, method, arguments) -> {
                        if (method.getName().equals(failingCall)) {
                            throw new MetadataException(MetadataException.Kind.UNAVAILABLE, "down", new IOException());
                        }
                        return method.invoke(gateway.metadata.undos(), arguments);
                    });

            assertThatThrownBy(() -> new GroupAdmin(link, new StationAdmin(link), undos).reset(request, "root"))
                    .isInstanceOf(MetadataException.class);
            assertThat(positions()).containsExactly(0L, 0L);
        }
    }

    private List<Long> positions() {
        return List.of(
                gateway.brokers.streams.get("orders$1").durables.get("billing").delivered,
                gateway.brokers.streams.get("orders$2").durables.get("billing").delivered);
    }

    @Test
    void onePartitionMovesAlone() {
        reset("newest", ",\"partition\":2");
        assertThat(positions()).containsExactly(0L, 10L);
        reset("back", ",\"partition\":2,\"at\":4");
        assertThat(positions()).containsExactly(0L, 6L);
    }

    @Test
    void whatIsWrongWithAResetIsSaid() {
        String groups = "\"groups\":[{\"station\":\"orders\",\"group\":\"billing\"}]";
        assertRefused(400, "'to' must be one of", "{" + groups + ",\"to\":\"there\"}");
        assertRefused(400, "'at' must be a non-negative number", "{" + groups + ",\"to\":\"sequence\"}");
        assertRefused(400, "'groups' must contain between 1 and 100", "{\"to\":\"start\"}");
        assertRefused(404, "no partition 7", "{" + groups + ",\"to\":\"start\",\"partition\":7}");
        assertRefused(404, "no consumer group x", "{" + groups.replace("billing", "x") + ",\"to\":\"start\"}");
        assertRefused(404, "Station y", "{" + groups.replace("orders", "y") + ",\"to\":\"start\"}");
    }

    private void assertRefused(int status, String text, String body) {
        HttpResponse<String> answer = ask("POST", "groups/reset", body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.body()).contains(text);
    }

    /// A group that is unknown stops all, before any has moved.
    @Test
    void severalGroupsMoveTogetherOrNotAtAll() {
        String names = "{\"station\":\"orders\",\"group\":\"billing\"},{\"station\":\"orders\",\"group\":\"audit\"}";
        assertThat(ask("POST", "groups/reset", "{\"groups\":[" + names + "],\"to\":\"newest\"}")
                        .statusCode())
                .isEqualTo(404);
        assertThat(positions()).containsExactly(0L, 0L);
    }

    @Test
    void aPauseAndStrictOrderAreSeen() {
        read("POST", "groups/orders/billing", "{\"paused\":true,\"strict\":true}", Object.class);
        Awaitility.await().untilAsserted(() -> {
            GroupView group = read("GET", "groups/orders/billing", "", GroupView.class);
            assertThat(group.settings().isStrict()).isTrue();
            assertThat(group.settings().pausedUntilMillis()).isNotNull();
            assertThat(group.summary().diagnosis().kind()).isEqualTo(Diagnosis.Kind.PAUSED);
            assertThat(group.partitions())
                    .extracting(GroupView.Partition::undelivered)
                    .containsExactly(5L, 10L);
        });
        read("POST", "groups/orders/billing", "{\"paused\":false}", Object.class);
        assertThat(gateway.brokers.streams.get("orders$1").durables.get("billing").pausedUntilMillis)
                .isZero();
    }

    @Test
    void aGroupThatIsRemovedIsGone() {
        read("DELETE", "groups/orders/billing", "", Object.class);
        assertThat(ask("GET", "groups/orders/billing", "").statusCode()).isEqualTo(404);
        assertThat(ask("DELETE", "groups/orders/billing", "").statusCode()).isEqualTo(404);
    }

    @Test
    void namesThatDifferByCaseAreDifferentObjects() {
        for (String stream : List.of("Clicks", "clicks")) {
            gateway.brokers.stream(stream);
            gateway.brokers.group(stream, "Audit#EU");
            gateway.brokers.group(stream, "audit#eu");
        }
        String path = "groups/stream:Clicks/Audit.EU";

        read(
                "POST",
                path,
                "{\"paused\":true,\"pausedUntilMillis\":" + Long.MAX_VALUE + ",\"strict\":true}",
                Object.class);

        var consumers = gateway.brokers.streams.get("Clicks").durables;
        assertThat(consumers.get("Audit#EU").pausedUntilMillis)
                .isBetween(System.currentTimeMillis(), Long.MAX_VALUE / 1_000_000);
        assertThat(consumers.get("Audit#EU").maxAckPending).isEqualTo(1);
        assertThat(consumers.get("audit#eu").pausedUntilMillis).isZero();
        assertThat(read("GET", "groups/stream:Clicks/audit.eu", "", GroupView.class)
                        .summary()
                        .group())
                .isEqualTo("audit.eu");
        assertThat(read("GET", "groups?station=stream:Clicks", "", GroupsView.class)
                        .groups())
                .extracting(GroupsView.Row::station)
                .containsOnly("stream:Clicks");

        read("POST", "stations/stream:Clicks/recording", "{\"recording\":\"off\"}", Object.class);
        assertThat(gateway.metadata.settings().all())
                .containsKey("delivery_record.stream:Clicks")
                .doesNotContainKey("delivery_record.stream:clicks");

        read("DELETE", path, "", Object.class);
        assertThat(ask("DELETE", path, "").body()).contains("case-sensitive");
        assertThat(consumers).containsOnlyKeys("audit#eu");
        assertThat(gateway.brokers.streams.get("clicks").durables).hasSize(2);
    }

    @Test
    void aResetAndItsUndoLeaveTheLowercaseGroupAlone() {
        gateway.brokers.group("orders", "BILLING");
        reset("sequence", ",\"at\":3");

        GroupReset.Done done = read(
                "POST",
                "groups/reset",
                "{\"groups\":[{\"station\":\"orders\",\"group\":\"BILLING\"}],\"to\":\"newest\"}",
                GroupReset.Done.class);
        assertThat(done.skipped()).isEqualTo(15);
        assertThat(positions()).containsExactly(2L, 2L);

        read("POST", "undo/" + done.undo(), "", UndoneView.class);
        assertThat(gateway.brokers.streams.get("orders$2").durables.get("BILLING").delivered)
                .isZero();
        assertThat(positions()).containsExactly(2L, 2L);
    }

    @Test
    void aConsumerOnOnlyOnePartitionCanBeRemoved() {
        gateway.brokers.streams.get("orders$1").durables.remove("billing");
        read("DELETE", "groups/orders/billing", "", Object.class);
        assertThat(gateway.brokers.streams.get("orders$2").durables).isEmpty();
    }
}
