package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.testing.IntegrationTest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

@IntegrationTest
class EventsModelTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final FxTaskRunner runner = new FxTaskRunner();
    private final Session session = new Session();
    private final ShellModel picture = new ShellModel(session, runner, Clock.systemUTC());
    private final Followed link = new Followed();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private EventsModel model;
    private Consumer<List<EventView>> cluster;

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @BeforeEach
    void connect() throws Exception {
        model = Camera.onFx(() -> {
            session.connect(link);
            return new EventsModel(session, picture, runner, failures::add);
        });
        cluster = link.follower.join();
    }

    @AfterEach
    void end() {
        runner.close();
    }

    @Test
    void showsWhatHappensWithoutBeingRefreshed() throws Exception {
        cluster.accept(List.of(event(2), event(1)));
        assertThat(shown()).containsExactly(2L, 1L);
        cluster.accept(List.of(event(3), event(2)));
        assertThat(shown()).containsExactly(3L, 2L);
    }

    @Test
    void standsStillWhilePausedUntilThePictureIsAskedFor() throws Exception {
        Camera.onFx(() -> {
            session.liveProperty().set(false);
            return true;
        });
        cluster.accept(List.of(event(1)));
        assertThat(shown()).isEmpty();
        Camera.onFx(() -> {
            picture.refresh();
            return true;
        });
        await().atMost(PATIENCE).until(() -> shown().equals(List.of(1L)));
    }

    @Test
    void endsWithTheSession() throws Exception {
        cluster.accept(List.of(event(1)));
        Camera.onFx(() -> {
            session.disconnect();
            return true;
        });
        await().atMost(PATIENCE).until(() -> link.left.getCount() == 0);
        cluster.accept(List.of(event(2), event(1)));
        assertThat(shown()).isEmpty();
        assertThat(failures).isEmpty();
    }

    private List<Long> shown() throws Exception {
        return Camera.onFx(() -> model.events().stream().map(EventView::number).toList());
    }

    private static EventView event(long number) {
        return new EventView(number, 1, EventKind.NODE_UP, "node up", EventView.About.CLUSTER, null);
    }

    private static final class Followed extends PreviewLink {
        private final CompletableFuture<Consumer<List<EventView>>> follower = new CompletableFuture<>();
        private final CountDownLatch left = new CountDownLatch(1);

        @Override
        public void follow(Consumer<List<EventView>> told) throws InterruptedException {
            follower.complete(told);
            try {
                new CountDownLatch(1).await();
            } finally {
                left.countDown();
            }
        }
    }
}
