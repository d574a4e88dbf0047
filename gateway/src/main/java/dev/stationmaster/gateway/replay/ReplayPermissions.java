package dev.stationmaster.gateway.replay;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.metadata.DeadLetterStore;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The permissions that a replay needs on its source. [ReplayTarget] checks those on the target.
final class ReplayPermissions {
    private static final String ALL = "";

    private ReplayPermissions() {}

    /// @throws Refusal `FORBIDDEN`
    static void requireSource(Rights rights, ReplayRequest.Source source, boolean removes, DeadLetterStore letters) {
        if (source.station() != null) {
            requireStation(rights, source.station(), removes);
        }
        LetterSelection selection = source.deadLetters();
        if (selection == null) {
            return;
        }
        List<Long> ids = Objects.requireNonNullElse(selection.ids(), List.of());
        if (ids.isEmpty()) {
            requireStation(rights, Objects.requireNonNullElse(selection.station(), ALL), true);
        } else if (!rights.manages()) {
            Set.copyOf(letters.stations(ids).values())
                    .forEach(station -> require(
                            rights, rights.mayRead(station) && rights.mayWrite(station), "change these dead letters"));
        }
    }

    private static void requireStation(Rights rights, String station, boolean writes) {
        String name = station.equals(ALL) ? "all stations" : station;
        require(rights, rights.mayRead(station), "read " + name);
        require(rights, !writes || rights.mayWrite(station), "change " + name);
    }

    static void require(Rights rights, boolean isAllowed, String action) {
        if (!isAllowed) {
            throw Refusal.forbidden("User " + rights.user() + " is not allowed to " + action);
        }
    }
}
