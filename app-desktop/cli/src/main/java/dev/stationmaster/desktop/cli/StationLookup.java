package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.endpoint.ApiCall;
import io.nats.client.Connection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Tells a misspelled station from one that is empty or new.
final class StationLookup {

    private StationLookup() {}

    /// For a command that would find nothing in a station that does not exist. Does nothing without a name.
    ///
    /// @throws LinkException if the station does not exist
    static void requireExists(ApiClient api, @Nullable String station) {
        if (station != null && !station.isEmpty()) {
            require(api, StationEndpoints.GET.call(station).query(StationEndpoints.HISTORY, 1), "SM-STATION-UNKNOWN");
        }
    }

    /// Throws only the refusal with this code. After any other, as for a user who may only write, it is unknown whether
    /// the thing exists, and the command reports its own failures.
    static void require(ApiClient api, ApiCall<?, ?> read, String notFoundCode) {
        try {
            api.execute(read);
        } catch (LinkException failure) {
            if (failure.problem().code().equals(notFoundCode)) {
                throw failure;
            }
        }
    }

    /// Other stations whose names differ by a typo; none if they cannot be listed.
    static List<String> similar(ApiClient api, String station) {
        String pattern = family(station);
        try {
            StationsView all = StationsView.all(
                    after -> api.send(StationEndpoints.LIST.call().queryIfSet(StationEndpoints.AFTER, after)));
            return Suggestions.similar(
                    station,
                    all.stations().stream()
                            .map(row -> row.queue() == null
                                    ? row.name()
                                    : row.queue().label())
                            .filter(name -> !family(name).equalsIgnoreCase(pattern))
                            .toList());
        } catch (LinkException _) {
            return List.of();
        }
    }

    /// The same for siblings such as `orders-1` and `orders-2`, or `orders-eu` and `orders-us`, which are no typos.
    private static String family(String name) {
        return name.replaceAll("[0-9]+", "0").replaceFirst("[-_.][A-Za-z]{1,2}$", "-x");
    }

    /// Whether the first use will create the station; false if that is unknown. Without `--user` the brokers are asked,
    /// which saves a login. They would not answer a user who may only write.
    static boolean isMissing(Remote remote, Connection brokers, String station) throws InterruptedException {
        if (!NewGroupEffect.isToken(station)) {
            return false;
        }
        if (remote.owned().isPresent()) {
            // Unlike a stream's info, this needs no leader of the partition.
            JsonNode names = NewGroupEffect.request(
                    brokers, "STREAM.NAMES", Map.of("subject", StationClient.subject(station, 1)));
            return !names.has("error") && names.path("total").asInt(1) == 0;
        }
        try (ApiClient api = remote.lookups()) {
            requireExists(api, station);
            return false;
        } catch (LinkException _) {
            return true;
        }
    }

    /// Says on standard error that the command has created the station.
    static void reportCreated(Remote remote, String station) {
        String retention = "";
        List<String> similar = List.of();
        try (ApiClient api = remote.lookups()) {
            StationView.Settings settings = api.send(
                            StationEndpoints.GET.call(station).query(StationEndpoints.HISTORY, 1))
                    .settings();
            retention = ", with retention " + Retention.format(settings.retentionType(), settings.retentionValue());
            // On the local cluster lookups are made as root, who sees names that the user may not.
            if (remote.user().isEmpty() || remote.dataDirectory().isEmpty()) {
                similar = similar(api, station);
            }
        } catch (LinkException _) {
            // The station was created nevertheless.
        }
        Output.stderr()
                .printNotice("Station " + station + " did not exist and was created" + retention
                        + (similar.isEmpty() ? "." : Suggestions.didYouMean(similar)));
        if (!similar.isEmpty()) {
            Output.stderr()
                    .printNotice("To delete the new station, run: " + remote.shellCommand("station", "rm", station));
        }
    }
}
