package dev.stationmaster.gateway.connection;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.NodeAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Reads the connections from the nodes' monitoring ports. A node that does not respond, or whose port is not
/// configured, has an empty result. Thread-safe; calls block.
public final class ConnzReader {
    private static final Logger log = LoggerFactory.getLogger(ConnzReader.class);
    private static final int TIMEOUT_MILLIS = 3_000;

    private final NodeAddresses addresses;

    public ConnzReader(NodeAddresses addresses) {
        this.addresses = addresses;
    }

    int nodeCount() {
        return Math.max(addresses.brokers().size(), addresses.monitors().size());
    }

    /// One result for each node, from node 1 on.
    public List<Optional<Connz>> readAll() {
        return readAll("stations=true&limit=" + Integer.MAX_VALUE, Connz.class);
    }

    /// The recently refused and closed connections; one result for each node, from node 1 on.
    public List<Optional<ClosedConnz>> readClosed() {
        // The limit is for a node of an earlier release, which ignores `group` and lists each connection.
        return readAll("state=closed&group=true&limit=1", ClosedConnz.class);
    }

    private <T> List<Optional<T>> readAll(String query, Class<T> type) {
        List<CompletableFuture<Optional<T>>> pages = IntStream.rangeClosed(1, nodeCount())
                .mapToObj(node ->
                        CompletableFuture.supplyAsync(() -> read(node, query, type), Thread::startVirtualThread))
                .toList();
        return pages.stream().map(CompletableFuture::join).toList();
    }

    /// A page with that connection and its subscriptions, or with none.
    Optional<Connz> readOne(int node, long id) {
        return read(node, "stations=true&subs=detail&cid=" + id, Connz.class);
    }

    private <T> Optional<T> read(int node, String query, Class<T> type) {
        List<String> monitors = addresses.monitors();
        if (node > monitors.size()) {
            return Optional.empty();
        }
        try {
            URLConnection page = URI.create("http://" + monitors.get(node - 1) + "/connz?auth=true&" + query)
                    .toURL()
                    .openConnection();
            page.setConnectTimeout(TIMEOUT_MILLIS);
            page.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream in = page.getInputStream()) {
                return Optional.of(Json.mapper().readValue(in, type));
            }
        } catch (IOException | JacksonException e) {
            log.debug("Failed to read the connections of node {}: {}", node, e.toString());
            return Optional.empty();
        }
    }
}
