package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.auth.SubjectSpaces;
import dev.stationmaster.engine.contract.Handshakes;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.jsapi.Quota;
import dev.stationmaster.engine.leaf.LeafSettings;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.net.WebPages;
import dev.stationmaster.engine.net.WebSocketOptions;
import dev.stationmaster.engine.session.SessionLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How a node serves its clients, apart from who they may be.
///
/// @param jetstream whether there are streams; without them a bare broker keeps nothing and opens no group
/// @param domain of JetStream, `""` for none
/// @param webSocketHost address of the WebSocket listener; empty: the same as for other clients
/// @param monitorHost address of the monitoring listener; empty: the node's
/// @param webPages that may open a WebSocket; empty: those that the cluster allows
/// @param homes accounts that keep streams, at least one where there are streams
/// @param folders where their streams are
/// @param room what the whole broker may keep
/// @param apart what stands in the router before the subjects of each account without JetStream
/// @param lameDuckGrace how long clients may go by themselves when they are sent elsewhere
/// @param lameDuckDuration when the last one is ended
/// @param leafs leaf connections
/// @param accounts subjects by name of the account
/// @param systemAccount the account whose users may send `$SYS.REQ.SERVER` requests, `""` for none
/// @param advertise `host:port` that clients are told instead of the listener's, `""` for none
record ClientTerms(
        SessionLimits limits,
        boolean jetstream,
        String domain,
        String advertise,
        Optional<String> webSocketHost,
        Optional<String> monitorHost,
        Optional<TlsSettings> tls,
        Optional<TlsSettings> webSocketTls,
        Optional<WebPages> webPages,
        List<SubjectSpaces.Home> homes,
        AccountFolders folders,
        Quota.Room room,
        List<String> apart,
        Duration lameDuckGrace,
        Duration lameDuckDuration,
        LeafSettings leafs,
        SubjectSpaces accounts,
        String systemAccount,
        WebSocketOptions webSocketOptions) {

    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final Duration DURATION = Duration.ofMinutes(2);
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);

    /// Those of a cluster's node.
    static ClientTerms of(NodeConfig config) {
        SessionLimits limits = SessionLimits.ofPayload(config.maxPayload())
                .withAuthTimeout(config.timeouts().login());
        if (config.tls().isEmpty()) {
            return of(limits);
        }
        TlsFiles files = config.tls().get().files();
        TlsSettings tls = new TlsSettings(
                Path.of(files.certificate()),
                Path.of(files.key()),
                files.trustedPath(),
                files.trustedPath().isPresent(),
                HANDSHAKE,
                false,
                Duration.ZERO,
                Handshakes.thread());
        // The time for a login begins before the handshake.
        return of(limits.withAuthTimeout(HANDSHAKE.plus(limits.authTimeout())), Optional.of(tls));
    }

    /// What holds unless something else is said.
    static ClientTerms of(SessionLimits limits) {
        return of(limits, Optional.empty());
    }

    private static ClientTerms of(SessionLimits limits, Optional<TlsSettings> tls) {
        return new ClientTerms(
                limits,
                true,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                tls,
                tls,
                Optional.empty(),
                SubjectSpaces.none().homes(),
                new AccountFolders(Path.of(""), ""),
                Quota.Room.UNLIMITED,
                List.of(),
                GRACE,
                DURATION,
                LeafSettings.NONE,
                SubjectSpaces.none(),
                "",
                new WebSocketOptions(true, ""));
    }
}
