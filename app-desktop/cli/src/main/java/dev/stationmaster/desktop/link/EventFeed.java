package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.contract.EventView;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The newest events of a cluster, by one connection that is made again whenever it ends.
///
/// It goes on after the last event that it has. At the beginning, and where the gateway says that events between
/// are gone, it reads the newest anew. Confined to the thread that follows.
final class EventFeed {
    /// The gateway says something every 15 s; without a word for longer it has vanished.
    static final Duration SILENCE_MAX = Duration.ofSeconds(40);

    private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);
    private static final int EVENTS_MAX = 200;
    private static final long PAUSE_MILLIS = 250;
    private static final int DOUBLINGS_MAX = 6;

    private final ApiClient api;
    private final Consumer<List<EventView>> told;
    private final Duration silenceMax;
    private List<EventView> newest = List.of();
    /// Number of the last event that we have; `""` while some before it may be missing.
    private String position = "";

    /// @param told hears of the newest events, the newest first, whenever there are others
    EventFeed(ApiClient api, Consumer<List<EventView>> told, Duration silenceMax) {
        this.api = api;
        this.told = told;
        this.silenceMax = silenceMax;
    }

    /// Goes on until its thread is interrupted.
    void follow() throws InterruptedException {
        int failures = 0;
        while (true) {
            try (InputStream answer = inTime(() -> api.events(position))) {
                if (position.isEmpty()) {
                    readAnew();
                }
                BufferedReader lines = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
                while (true) {
                    take(inTime(() -> ServerSentEvent.read(lines)));
                    failures = 0;
                }
            } catch (ExecutionException | TimeoutException | IOException | LinkException ended) {
                if (failures == 0) {
                    LOG.info("Event stream from {} closed; reconnecting: {}", api.address(), ended.toString());
                }
            }
            Thread.sleep(PAUSE_MILLIS << Math.min(failures, DOUBLINGS_MAX));
            failures++;
        }
    }

    private void take(ServerSentEvent event) {
        boolean isGap = event.name().equals("gap");
        if (isGap) {
            position = "";
            readAnew();
        }
        if (!event.id().isEmpty()) {
            position = event.id();
        }
        if (!isGap && !event.data().isEmpty()) {
            add(ApiClient.read(event.data(), EventView.class));
        }
    }

    private void readAnew() {
        newest = api.send(ClusterEndpoints.GET.call()).events();
        told.accept(newest);
    }

    /// Numbers grow; what happened while the newest were read comes a second time.
    private void add(EventView event) {
        if (newest.isEmpty() || event.number() > newest.getFirst().number()) {
            newest = Stream.concat(Stream.of(event), newest.stream())
                    .limit(EVENTS_MAX)
                    .toList();
            told.accept(newest);
        }
    }

    private <T> T inTime(Callable<T> answer) throws InterruptedException, ExecutionException, TimeoutException {
        FutureTask<T> task = new FutureTask<>(answer);
        Thread.ofVirtual().name("events").start(task);
        try {
            return task.get(silenceMax.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            task.cancel(true);
        }
    }
}
