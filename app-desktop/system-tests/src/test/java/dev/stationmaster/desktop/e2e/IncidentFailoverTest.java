package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.WithCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// An incident on three nodes stays listed through a leader change, and only for those who may read its station.
@IntegrationTest
class IncidentFailoverTest {
    @WithCluster(nodes = 3)
    private static GatewayCluster cluster;

    @Test
    void aRetryLoopStaysListedAndKeepsCountingUnderANewLeader() throws Exception {
        try (IncidentStage stage = new IncidentStage(cluster, 0, true)) {
            String station = stage.name("jobs");
            MemberScenes.retryLoop(stage, SceneGroup.Protocol.AMQP);
            eventually(() ->
                    assertThat(view(cluster.api).items()).extracting(Item::kind).contains("retry-loop"));
            long before = loop(view(cluster.api)).orElseThrow().count();

            cluster.nodes.changeLeader(station + "$1");

            List<String> gaps = new ArrayList<>();
            eventually(() -> {
                AttentionView view = view(cluster.api);
                if (loop(view).isEmpty() && view.unchecked().isEmpty()) {
                    gaps.add(view.toString());
                }
                assertThat(loop(view))
                        .hasValueSatisfying(item -> assertThat(item.count()).isGreaterThan(before + 30));
            });
            assertThat(gaps).isEmpty();
            assertThat(loop(view(cluster.api)).orElseThrow().text())
                    .startsWith(stage.suspect() + " requeued message 2");
            assertThat(loop(view(cluster.api)).orElseThrow().details().message())
                    .isEqualTo(new AttentionView.MessagePosition(1, 2));
            assertThat(viewOf("outsider", "other-*").toString()).doesNotContain(stage.prefix);
            assertThat(loop(viewOf("insider", station))).isPresent();
            assertThat(stage.failures).isEmpty();
        }
    }

    private static AttentionView viewOf(String user, String readable) {
        cluster.nodes.addUser(
                user,
                User.UserType.MANAGEMENT,
                Optional.of(new Permissions(List.of(readable), List.of(), List.of(), List.of())));
        try (ApiClient api = cluster.apiOf(user)) {
            return view(api);
        }
    }

    private static AttentionView view(ApiClient api) {
        return api.send(AttentionEndpoints.LIST.call());
    }

    private static Optional<Item> loop(AttentionView view) {
        return view.items().stream()
                .filter(item -> item.kind().equals("retry-loop"))
                .findFirst();
    }
}
