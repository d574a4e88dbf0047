package dev.stationmaster.gateway.permission;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.KnownUsers;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.metadata.MetadataException;
import java.util.Optional;

/// What the calls of the REST gateway on a station demand. The brokers decide too, on the caller's own connection;
/// but a tail is read, and a dead letter settled, on that of the gateway. Thread-safe.
public final class RestRules {
    private final KnownUsers users;

    public RestRules(KnownUsers users) {
        this.users = users;
    }

    /// No message waits for the metadata: who is not known here is left to the brokers, where they decide.
    ///
    /// @throws Refusal `FORBIDDEN`
    public void check(Request request, String user) {
        String station = request.pathValue("station");
        Optional<Call> known = users.find(user).map(found -> new Call(request, found.rights()));
        switch (request.route().path()) {
            case "/stations/{station}/produce/single", "/stations/{station}/produce/batch" ->
                known.ifPresent(call -> call.writes(station));
            case "/stations/{station}/consume/batch", "/stations/{station}/consume/ack" ->
                known.ifPresent(call -> call.reads(station));
            case "/stations/{station}/tail" -> new Call(request, surely(user)).reads(station);
            default ->
                throw new IllegalStateException(
                        "No permission rule is defined for " + request.route().path());
        }
    }

    private Rights surely(String user) {
        if (user.equals(Rights.ROOT.user())) {
            return Rights.ROOT;
        }
        try {
            return users.findOrLook(user, _ -> true)
                    .orElseThrow(Refusal::unauthorized)
                    .rights();
        } catch (MetadataException e) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    e.code(),
                    "Cannot check the permissions of user " + user + " while the database is unavailable");
        }
    }
}
