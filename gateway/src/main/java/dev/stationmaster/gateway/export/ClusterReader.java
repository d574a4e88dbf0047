package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Reads the nodes and the database concurrently, so that their timeouts do not add up. Thread-safe.
final class ClusterReader {
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("monitor scrape").start(task);

    private static final Duration PROBLEMS_TIMEOUT = Duration.ofSeconds(3);

    private final Watch watch;
    private final DatabaseProbe database;
    private final Supplier<List<String>> monitors;
    private volatile Optional<SharedQuery<AttentionView>> problems = Optional.empty();

    /// @param monitors `host:port` of every node's monitoring port
    ClusterReader(Watch watch, DatabaseProbe database, Supplier<List<String>> monitors) {
        this.watch = watch;
        this.database = database;
        this.monitors = monitors;
    }

    void setProblemList(AttentionList list) {
        problems = Optional.of(new SharedQuery<>(() -> list.view(Integer.MAX_VALUE, Rights.ROOT), PROBLEMS_TIMEOUT));
    }

    /// Blocks.
    ClusterReading read() {
        CompletableFuture<DatabaseProbe.Reading> state = database.read();
        Optional<CompletableFuture<Optional<AttentionView>>> listed = problems.map(SharedQuery::run);
        List<CompletableFuture<MonitorReading>> nodes = monitors.get().stream()
                .map(monitor -> CompletableFuture.supplyAsync(() -> MonitorReading.read(monitor), THREADS))
                .toList();
        watch.look();
        DatabaseProbe.Reading probed = state.join();
        List<MonitorReading> pages = nodes.stream().map(CompletableFuture::join).toList();
        Optional<AttentionView> view = listed.flatMap(CompletableFuture::join);
        // Taken last, because a picture would become outdated during those waits.
        return new ClusterReading(watch.last(), probed, pages, view);
    }
}
