package dev.stationmaster.engine.session;

import dev.stationmaster.engine.auth.Credentials;
import dev.stationmaster.engine.auth.Verdict;
import dev.stationmaster.engine.session.ClosedConnections.Client;
import java.util.stream.Stream;

/// Decides whether one connection counts as refused, as closed, or as a probe, and adds it to [ClosedConnections].
/// Confined to the connection's event loop.
final class CloseRecorder {
    private final SessionServices services;
    private Preamble preamble = Preamble.NONE;
    private boolean isAccepted;
    private boolean isDenied;

    CloseRecorder(SessionServices services) {
        this.services = services;
    }

    boolean hasPreamble() {
        return preamble != Preamble.NONE;
    }

    void onPreamble(Preamble first) {
        preamble = first;
    }

    void onAccepted() {
        isAccepted = true;
    }

    /// Recorded at once, because a gRPC connection stays open after a denial.
    void onDenied(Client client, Credentials shown, Verdict.Denied denied) {
        isDenied = true;
        String name = mayRevealSecret(client.name(), shown, denied) ? "" : client.name();
        refuse(
                new Client(client.protocol(), client.ip(), denied.user(), name, client.lang(), client.version()),
                CloseCause.of(denied.failure()),
                "");
    }

    /// An unknown user name can be a misplaced password, and clients repeat it in their names: SDKs do after `::`.
    private static boolean mayRevealSecret(String name, Credentials shown, Verdict.Denied denied) {
        return name.contains("::")
                || Stream.of(shown.password(), shown.token(), denied.user().isEmpty() ? shown.user() : "")
                        .anyMatch(secret -> !secret.isEmpty() && name.contains(secret));
    }

    /// @param error what the client was told; may be `""`
    void onClosed(SessionReport last, ClosedReason reason, String error) {
        Client client = new Client(last.kind(), last.ip(), last.user(), last.name(), last.lang(), last.version());
        CloseCause cause = CloseCause.of(reason);
        String detail = needsDetail(cause) ? error : "";
        if (isAccepted) {
            services.registry().closedConnections().addClosed(client, cause, detail, last.stop());
        } else if (preamble == Preamble.TLS_HELLO) {
            refuse(client, CloseCause.TLS_NOT_ENABLED, "");
        } else if (!isDenied && isRefusal(reason)) {
            // A decoder's error can quote any part of the login packet, and the name was not compared with secrets.
            refuse(
                    last.user().isEmpty() ? client.withName("") : client,
                    cause,
                    reason == ClosedReason.PARSE_ERROR ? "malformed login packet" : detail);
        }
    }

    /// For the other causes, the error that the client got only repeats the cause.
    private static boolean needsDetail(CloseCause cause) {
        return switch (cause) {
            case KEEP_ALIVE, TAKEN_OVER, DISCONNECTED, USER_CHANGED, CONNECTION_LIMIT -> false;
            default -> true;
        };
    }

    private boolean isRefusal(ClosedReason reason) {
        return switch (reason) {
            case CLIENT_CLOSED, READ_ERROR, AUTHENTICATION_TIMEOUT, STALE_CONNECTION, SERVER_SHUTDOWN -> false;
            // A NATS client is turned away before it can send anything.
            case CONNECTIONS_EXCEEDED -> preamble != Preamble.HEALTH_CHECK;
            default -> preamble == Preamble.CLIENT;
        };
    }

    private void refuse(Client client, CloseCause cause, String detail) {
        services.registry()
                .closedConnections()
                .addRefused(client, cause, detail, services.clock().now());
    }
}
