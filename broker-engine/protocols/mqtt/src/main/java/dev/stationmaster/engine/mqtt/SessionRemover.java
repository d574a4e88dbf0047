package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.contract.MqttSessionRequests.Deleted;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.time.Duration;
import java.util.function.Consumer;

/// Deletes a session for an administrator. Its connection is closed first, so that nothing creates its groups again.
/// Thread-safe; it blocks.
///
/// @param disconnect closes the connection of a session, by its name, on whichever node has it
record SessionRemover(SessionRecords sessions, SessionInspector inspector, Consumer<String> disconnect) {
    private static final int ATTEMPTS = 10;
    private static final Duration BACKOFF = Duration.ofMillis(100);

    Deleted delete(String clientId) {
        String name = MqttNames.session(clientId);
        SessionRecords.Revised first = sessions.find(name);
        if (first == null) {
            throw SessionInspector.unknown(clientId);
        }
        // Counting takes time, in which a disconnected client could return.
        Deleted deleted = new Deleted(clientId, inspector.backlogOf(name, first), isConnected(first.record()));
        SessionRecord seen = first.record();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (isConnected(seen)) {
                disconnect.accept(name);
            }
            SessionRecords.Revised found = sessions.find(name);
            if (found == null || !found.record().id().equals(seen.id())) {
                return deleted;
            }
            // If the same connection still has it, that node is unreachable, and closes it when it reads the record.
            boolean hasReturned = isConnected(found.record())
                    && !seen.presence().isHeldBy(found.record().presence().connection());
            if (!hasReturned && tryDelete(name, found)) {
                return deleted;
            }
            seen = found.record();
        }
        throw new StationException(
                Kind.CONFLICT,
                "the session of '" + clientId + "' changed during each of " + ATTEMPTS
                        + " attempts to delete it; stop its client, or change its user's password, and try again");
    }

    private boolean tryDelete(String name, SessionRecords.Revised session) {
        try {
            sessions.delete(name, session);
            return true;
        } catch (StationException e) {
            if (e.kind() != Kind.CONFLICT) {
                throw e;
            }
            BlockingCalls.backOff(BACKOFF);
            return false;
        }
    }

    private static boolean isConnected(SessionRecord session) {
        return session.presence().state() == SessionRecord.State.CONNECTED;
    }
}
