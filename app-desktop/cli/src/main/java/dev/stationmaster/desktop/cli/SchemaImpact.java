package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.api.SchemaEndpoints;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/// Validates the latest messages of stations before a schema is attached or a version is activated.
final class SchemaImpact {
    private final ApiClient api;
    private final String schema;

    SchemaImpact(ApiClient api, String schema) {
        this.api = api;
        this.schema = schema;
    }

    /// The result for each station that the schema is attached to.
    Map<String, SchemaTrial> ofActivating(int version) {
        StationName.setQueues(api.queueNames("", "").queues());
        return validate(version, api.send(SchemaEndpoints.GET.call(schema)).stations());
    }

    Map<String, SchemaTrial> ofAttaching(List<String> stations) {
        List<SchemaView.Version> versions =
                api.send(SchemaEndpoints.GET.call(schema)).versions();
        SchemaView.Version active =
                versions.stream().filter(SchemaView.Version::active).findFirst().orElse(versions.getFirst());
        return validate(active.number(), stations);
    }

    private Map<String, SchemaTrial> validate(int version, List<String> stations) {
        Map<String, SchemaTrial> trials = new LinkedHashMap<>();
        for (String station : stations) {
            SchemaTrial.Request request = new SchemaTrial.Request(version, null, station, null);
            trials.put(
                    station,
                    api.send(SchemaEndpoints.VALIDATE_MESSAGES.call(schema).body(request)));
        }
        return trials;
    }

    /// Prints the results of a dry run.
    ///
    /// @return the exit code: 1 if any message would be rejected
    static int report(Remote remote, Map<String, SchemaTrial> trials) {
        List<String> lines = new ArrayList<>();
        trials.forEach((station, trial) -> lines.add(describe(station, trial)));
        remote.report(trials, lines.isEmpty() ? List.of("The schema is not attached to any station.") : lines);
        return trials.values().stream().anyMatch(trial -> trial.failed() > 0) ? 1 : 0;
    }

    /// Warns of rejections on standard error. A failed validation does not prevent the change, which may be a rollback.
    static void warn(Supplier<Map<String, SchemaTrial>> validation) {
        try {
            validation.get().forEach((station, trial) -> {
                if (trial.failed() > 0) {
                    Output.stderr().printNotice(describe(station, trial));
                }
            });
        } catch (LinkException e) {
            // The change itself reports an unknown name or a missing permission.
            if (e.isPassing()) {
                Output.stderr().printNotice("Failed to validate the latest messages: " + e.getMessage());
            }
        }
    }

    static String describe(String station, SchemaTrial trial) {
        if (trial.looked() == 0) {
            return "Station " + StationName.queueLabel(station) + " has no messages to validate.";
        }
        return String.format(
                Locale.ROOT,
                "Version %d would reject %,d of the last %,d message%s of %s%s",
                trial.version(),
                trial.failed(),
                trial.looked(),
                trial.looked() == 1 ? "" : "s",
                StationName.queueLabel(station),
                trial.failures().isEmpty()
                        ? "."
                        : ", for example: " + trial.failures().getFirst().text());
    }
}
