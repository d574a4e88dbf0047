package dev.stationmaster.engine.protocolserver;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.PeerRequests;
import dev.stationmaster.engine.stationclient.StationBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Sends a JSON request to every node, including this one. Thread-safe.
///
/// @param <Q> the request
/// @param <R> one node's response
public final class NodePoll<Q, R> {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// The result of one poll.
    ///
    /// @param silentNodes those that are unreachable, too slow or of a release without this request
    public record Responses<R>(List<R> responses, List<Integer> silentNodes) {}

    private record NodeResponse(int node, JsonNode body) {}

    private final StationBackend backend;
    private final Class<R> responseType;
    private final Function<Q, R> handler;
    private final PeerRequests peers;

    NodePoll(StationBackend backend, String name, Class<Q> requestType, Class<R> responseType, Function<Q, R> handler) {
        this.backend = backend;
        this.responseType = responseType;
        this.handler = handler;
        JsonMapper json = JsonMapper.shared();
        this.peers = PeerRequests.serve(
                backend,
                name,
                request -> BlockingCalls.supply(() -> json.writeValueAsBytes(new NodeResponse(
                        backend.node(), json.valueToTree(handler.apply(json.readValue(request, requestType)))))));
    }

    /// Blocks for up to a second.
    public Responses<R> ask(Q request) {
        JsonMapper json = JsonMapper.shared();
        CompletableFuture<List<byte[]>> others = peers.askOthers(json.writeValueAsBytes(request), TIMEOUT);
        List<R> responses = new ArrayList<>(List.of(handler.apply(request)));
        Set<Integer> silent = new TreeSet<>();
        backend.groups().nodes().forEach(member -> silent.add(member.node()));
        silent.remove(backend.node());
        for (byte[] encoded : BlockingCalls.await(others)) {
            NodeResponse response = json.readValue(encoded, NodeResponse.class);
            silent.remove(response.node());
            responses.add(json.treeToValue(response.body(), responseType));
        }
        return new Responses<>(responses, List.copyOf(silent));
    }
}
