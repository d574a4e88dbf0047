package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Plays each application mistake on each protocol that allows it, beside a healthy look-alike. All scenes run at once
/// until every mistake has been listed, so each look-alike runs at least as long as its mistake needs to be found.
@IntegrationTest
class IncidentsTest {
    interface Script {
        /// Starts the clients and returns.
        void start(IncidentStage stage) throws Exception;
    }

    /// @param words a regular expression that is found in the problem's text, a space and its remedy
    record Scene(String kind, String protocol, String words, Script script) {
        @Override
        public String toString() {
            return kind + " on " + protocol;
        }
    }

    static final List<Scene> SCENES = Stream.of(MemberScenes.ALL, ConnectionScenes.ALL, PublisherScenes.ALL)
            .flatMap(List::stream)
            .toList();

    @WithCluster
    private static GatewayCluster cluster;

    private static final Map<Scene, IncidentStage> FAULTY = new LinkedHashMap<>();
    private static final Map<Scene, IncidentStage> HEALTHY = new LinkedHashMap<>();
    private static final List<Item> SEEN = new ArrayList<>();

    @BeforeAll
    static void play() throws Exception {
        try {
            for (Scene scene : SCENES) {
                HEALTHY.put(scene, new IncidentStage(cluster, HEALTHY.size(), false));
                FAULTY.put(scene, new IncidentStage(cluster, FAULTY.size(), true));
                scene.script().start(HEALTHY.get(scene));
                scene.script().start(FAULTY.get(scene));
                // Some mistakes end by themselves, before the last scene has started on a slow machine.
                look();
            }
            long deadline = System.nanoTime()
                    + Duration.ofSeconds(Long.getLong("incidents.seconds", 180)).toNanos();
            while (System.nanoTime() < deadline && !SCENES.stream().allMatch(IncidentsTest::hasEnded)) {
                Thread.sleep(1000);
                look();
            }
        } finally {
            Stream.concat(FAULTY.values().stream(), HEALTHY.values().stream()).forEach(IncidentStage::stop);
            for (Scene scene : FAULTY.keySet()) {
                FAULTY.get(scene).close();
                HEALTHY.get(scene).close();
            }
        }
    }

    /// All scenes together can take longer than one test may, and [#play] has its own deadline.
    private static void look() {
        StandstillGuard.moved("reading the problems");
        SEEN.addAll(cluster.api
                .send(AttentionEndpoints.LIST.call().query(AttentionEndpoints.LIMIT, 100))
                .items());
    }

    private static boolean hasEnded(Scene scene) {
        return !FAULTY.get(scene).failures.isEmpty()
                || itemsOf(FAULTY.get(scene)).stream().anyMatch(item -> isVerdict(item, scene));
    }

    private static boolean isVerdict(Item item, Scene scene) {
        return item.kind().equals(scene.kind())
                && Pattern.compile(scene.words()).matcher(sentences(item)).find();
    }

    private static String sentences(Item item) {
        return item.text() + " " + item.details().remedy();
    }

    private static List<Item> itemsOf(IncidentStage stage) {
        return SEEN.stream()
                .filter(item -> item.toString().contains(stage.prefix))
                .toList();
    }

    @ParameterizedTest
    @FieldSource("SCENES")
    void theMistakeIsListedWithItsServiceAndNoOtherIsBlamed(Scene scene) {
        IncidentStage stage = FAULTY.get(scene);
        List<Item> items = itemsOf(stage);
        items.stream()
                .filter(item -> item.kind().equals(scene.kind()))
                .reduce((_, last) -> last)
                .ifPresent(item -> System.out.println(scene + ": " + sentences(item)));

        assertThat(stage.failures).isEmpty();
        assertThat(items.stream().filter(item -> isVerdict(item, scene)))
                .as(
                        "%s",
                        items.stream().map(IncidentsTest::sentences).distinct().toList())
                .isNotEmpty()
                .allSatisfy(item -> assertThat(item.text()).contains(stage.suspect()));
        assertThat(items.stream().map(item -> item.details().service()).filter(Objects::nonNull))
                .allSatisfy(service -> assertThat(service.name()).contains(stage.suspect()));
    }

    @ParameterizedTest
    @FieldSource("SCENES")
    void theLookAlikeIsNeverListed(Scene scene) {
        IncidentStage stage = HEALTHY.get(scene);

        assertThat(stage.failures).isEmpty();
        // On a busy machine, a correct client may start late or fall behind.
        assertThat(itemsOf(stage).stream()
                        .filter(item -> !Set.of(AttentionView.STUCK_GROUP, AttentionView.LAGGING_GROUP)
                                .contains(item.kind()))
                        .map(IncidentsTest::sentences)
                        .distinct())
                .isEmpty();
    }
}
