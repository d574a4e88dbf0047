package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.net.ClientServer;
import dev.stationmaster.engine.router.Subscription;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Collects the WebSocket addresses of a cluster for `connect_urls`. Each node subscribes to a subject that encodes its
/// address, so the addresses travel with interest and disappear with the node's connection. Thread-safe.
final class WebSocketDiscovery {
    private static final String ADDRESSES = SubjectPattern.APART + "websocket";
    /// A node that reconnects resets its interest and sends it again, which clients need not hear of.
    private static final long REFRESH_DELAY_MILLIS = 500;

    private final SwitchBoard board;
    private final ClientServer server;

    /// Guarded by `this`.
    private final List<Subscription> own = new ArrayList<>();

    WebSocketDiscovery(SwitchBoard board, ClientServer server) {
        this.board = board;
        this.server = server;
    }

    /// @param ownUrls `host:port` of this node's listener
    synchronized void start(List<String> ownUrls, ScheduledExecutorService timer) {
        for (String url : ownUrls) {
            own.add(board.subscribe(ADDRESSES + "." + HexFormat.of().formatHex(url.getBytes(UTF_8)), "", (_, _) -> {}));
        }
        board.watchPatternsUnder(
                ADDRESSES, () -> timer.schedule(this::refresh, REFRESH_DELAY_MILLIS, TimeUnit.MILLISECONDS));
        refresh();
    }

    /// Removes this node's addresses, for lame duck mode.
    synchronized void withdraw() {
        own.forEach(board::unsubscribe);
        refresh();
    }

    synchronized void refresh() {
        server.announceWebSockets(board.patternsUnder(ADDRESSES).stream()
                // A node of an earlier release lets clients subscribe to these subjects.
                .filter(token -> token.matches("([0-9a-f]{2})++"))
                .map(token -> new String(HexFormat.of().parseHex(token), UTF_8))
                .sorted()
                .toList());
    }
}
