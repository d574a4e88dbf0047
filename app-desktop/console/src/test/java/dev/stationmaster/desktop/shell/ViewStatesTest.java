package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.LongNames;
import dev.stationmaster.desktop.preview.PreviewDrills;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.testing.LongRunOnly;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Takes every screen through the states of its main view.
@LongRunOnly
class ViewStatesTest {
    /// Screens that poll nothing.
    private static final Set<String> STATELESS = Set.of("FirstRun", "Follow", "Settings");

    /// Calls of a link that are not requests.
    private static final Set<String> LOCAL_CALLS =
            Set.of("address", "credentials", "password", "follow", "logDirectory");

    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile LinkException failure;
    private volatile boolean isEmpty;
    private volatile boolean isPartial;
    private OffscreenConsole console;

    @Test
    void everyScreenShowsEachStateWithItsTextAndActionAndKeepsOldData(@TempDir Path folder) throws Exception {
        Set<String> empty = new TreeSet<>();
        Set<String> partial = new TreeSet<>();
        try (OffscreenConsole opened =
                new OffscreenConsole(wrap(ConsoleLink.class, LongNames.of(new PreviewLink())), folder)) {
            console = opened;
            console.desk().session().setDataDirectory(PreviewDrills.dataDirectory(folder));
            for (Place place : TruncatedTextTest.places()) {
                String name = place.getClass().getSimpleName();
                if (STATELESS.contains(name)
                        || (place instanceof Place.Messages messages
                                && !messages.where().isEmpty())) {
                    continue;
                }
                checkLoadingFailedAndStale(place);
                isPartial = true;
                if (reopenShows(place, "state-partial")) {
                    partial.add(name);
                }
                isPartial = false;
                isEmpty = true;
                if (reopenShows(place, "state-empty")) {
                    empty.add(name);
                }
                isEmpty = false;
            }
        }
        assertThat(empty).contains("Stations", "Messages", "Groups", "DeadLetters", "Schemas", "Logs");
        assertThat(partial).contains("Cluster", "Stations", "Station", "Groups", "Group", "Users");
    }

    private void checkLoadingFailedAndStale(Place place) throws Exception {
        console.act(() -> console.desk().navigator().go(new Place.Settings()));
        gate = new CountDownLatch(1);
        Camera.onFx(Executors.callable(() -> {
            console.desk().navigator().go(place);
            // These models outlive their screens.
            console.shell().screen().live().forEach(LiveModel::restart);
            // A split pane has no children until it has a skin.
            console.shell().applyCss();
        }));
        if (!(place instanceof Place.Cluster)) {
            await(place.address()).atMost(Duration.ofSeconds(60)).until(() -> console.find("#state-loading") != null);
        }
        failure = LinkException.unreachable("no response");
        gate.countDown();
        refreshUntil(place, place instanceof Place.Cluster ? "state-stale" : "state-failed");

        failure = null;
        console.act(() -> console.shell().lookupAll("#state-action").forEach(retry -> ((Button) retry).fire()));
        for (String state : List.of("loading", "failed", "stale", "partial")) {
            assertThat(console.<Node>find("#state-" + state))
                    .as(place.address())
                    .isNull();
        }

        failure = LinkException.unreachable("no response");
        assertThat(refreshUntil(place, "state-stale")).contains("last known data", "Retry");
        assertThat(console.<Node>find(".dimmed").isVisible()).isTrue();

        failure = LinkException.refused("SM-FAILED", "database is down");
        assertThat(refreshUntil(place, "state-failed")).contains("database is down", "Retry");
        assertThat(console.<Node>find(".dimmed").isVisible()).isTrue();
        failure = null;
    }

    private boolean reopenShows(Place place, String id) throws Exception {
        console.act(() -> console.desk().navigator().go(new Place.Settings()));
        console.act(() -> console.desk().navigator().go(place));
        console.act(console.shell()::tick);
        Node state = console.find("#" + id);
        assertThat(state == null || !text(state).isBlank()).as(place.address()).isTrue();
        return state != null;
    }

    private String refreshUntil(Place place, String id) throws Exception {
        for (int beat = 0; beat < 30 && console.find("#" + id) == null; beat++) {
            console.act(console.shell()::tick);
        }
        Node state = console.find("#" + id);
        assertThat(state).as(id + " at " + place.address()).isNotNull();
        return text(state);
    }

    private static String text(Node state) throws Exception {
        return Camera.onFx(() -> TextAudit.visibleNodes(state)
                .filter(Labeled.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .collect(Collectors.joining("\n")));
    }

    /// Also wraps the links that accessors return.
    private <L> L wrap(Class<L> type, Object link) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    Class<?> result = method.getReturnType();
                    boolean isLink = result.isInterface() && result.getName().startsWith("dev.stationmaster.desktop");
                    boolean isView = !isLink && !LOCAL_CALLS.contains(method.getName());
                    if (isView) {
                        gate.await();
                        LinkException now = failure;
                        if (now != null) {
                            throw now;
                        }
                    }
                    try {
                        Object response = method.invoke(link, arguments);
                        return isLink ? wrap(result, response) : isView ? alter(response) : response;
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                }));
    }

    private Object alter(Object view) {
        // The doctor always returns a finding for each check.
        if (isEmpty && view instanceof List<?> list && list.stream().noneMatch(Finding.class::isInstance)) {
            return List.of();
        }
        if (!(isEmpty || isPartial) || !(Json.mapper().valueToTree(view) instanceof ObjectNode json)) {
            return view;
        }
        if (isPartial && json.has("missing")) {
            json.putArray("missing").add(1);
        }
        if (isEmpty && !view.getClass().getSimpleName().matches("ClusterView|StationView|ConnectView|GroupView")) {
            json.valueStream().filter(JsonNode::isArray).forEach(array -> ((ArrayNode) array).removeAll());
            if (view instanceof MessagesView) {
                json.putNull("next");
            }
            if (json.has("total")) {
                json.put("total", 0);
            }
        }
        return Json.mapper().treeToValue(json, view.getClass());
    }
}
