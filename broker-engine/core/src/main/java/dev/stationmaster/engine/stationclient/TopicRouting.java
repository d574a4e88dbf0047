package dev.stationmaster.engine.stationclient;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A node's [TopicRouter], which is loaded at the first publish to a topic after its table was created. Thread-safe.
final class TopicRouting {
    private final String protocol;
    private final RecordTable table;
    private final Supplier<CompletableFuture<TopicRouter>> loader;

    /// Set by any publisher. The loader may therefore run more than once.
    private volatile @Nullable CompletableFuture<TopicRouter> router;

    TopicRouting(String protocol, RecordTable table, Supplier<CompletableFuture<TopicRouter>> loader) {
        this.protocol = protocol;
        this.table = table;
        this.loader = loader;
    }

    /// Null if a publish with this protocol has no copies.
    @Nullable
    CompletableFuture<TopicRouter> routerFor(String publisherProtocol) {
        return publisherProtocol.equals(protocol) ? null : router();
    }

    /// Null while the table does not exist.
    @Nullable
    CompletableFuture<TopicRouter> router() {
        if (router == null && table.exists()) {
            router = loader.get();
        }
        return router;
    }
}
