package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Schemas as the command line tells of them.
final class SchemaWords {
    private SchemaWords() {}

    static void print(SchemasView view, Output out) {
        if (view.schemas().isEmpty()) {
            out.println("No schemas. Create one with 'stationmaster schema add NAME FILE'.");
            return;
        }
        String form = "%-32s %-9s %8s %8s  %s%n";
        out.printf(form, "SCHEMA", "KIND", "ACTIVE", "VERSIONS", "STATIONS");
        for (SchemasView.Row row : view.schemas()) {
            out.printf(form, row.name(), row.kind(), row.active(), row.versions(), labels(row.stations()));
        }
    }

    static void print(SchemaView view, Output out) {
        out.println("Schema " + view.name() + ", " + view.kind() + ", compatibility rule: "
                + view.rule().word() + ", stations: "
                + (view.stations().isEmpty() ? "none" : labels(view.stations())));
        for (SchemaView.Version version : view.versions()) {
            String heading = "Version " + version.number() + (version.active() ? " (active)" : "") + ", created by "
                    + version.createdBy() + " at " + TypedValues.formatTime(version.createdMillis());
            (version.change() == null ? List.of(heading) : of(heading + ": ", version.change())).forEach(out::println);
        }
    }

    private static String labels(List<String> stations) {
        return stations.stream().map(StationName::queueLabel).collect(Collectors.joining(", "));
    }

    /// What was made, what is wrong, or what would change.
    ///
    /// @param rule where nothing else was set
    /// @param activateCommand activates the new version
    static List<String> of(
            String name, SchemaRequest.Answer answer, @Nullable SchemaRule rule, String activateCommand) {
        SchemaRequest.Fault fault = answer.fault();
        if (fault != null) {
            String column = fault.column() > 0 ? ", column " + fault.column() : "";
            return List.of((fault.line() > 0 ? "Line " + fault.line() + column + ": " : "") + fault.text());
        }
        if (rule != null) {
            return List.of("Set the compatibility rule of schema " + name + " to " + rule.word() + ".");
        }
        String result = answer.version() == 0
                ? "The schema is valid."
                : "Created version " + answer.version() + " of schema " + name + ".";
        List<String> lines =
                new ArrayList<>(answer.change() == null ? List.of(result) : of(result + " ", answer.change()));
        if (answer.version() > 1) {
            lines.add("To activate it, run: " + activateCommand);
        }
        return lines;
    }

    /// A summary after `prefix`, and a line for each difference.
    static List<String> of(String prefix, @Nullable SchemaChange change) {
        if (change == null) {
            return List.of(prefix + "No previous version to compare with.");
        }
        List<String> lines = new ArrayList<>(List.of(prefix + summary(change)));
        change.differences()
                .forEach(one -> lines.add("  " + one.text() + broken(one.breaksBackward(), one.breaksForward())));
        return lines;
    }

    private static String summary(SchemaChange change) {
        if (change.differences().isEmpty()) {
            return "No changes that affect validation.";
        }
        if (change.backward()) {
            return change.forward()
                    ? "Backward and forward compatible."
                    : "Backward compatible, but not forward compatible.";
        }
        return change.forward()
                ? "Forward compatible, but not backward compatible."
                : "Neither backward nor forward compatible.";
    }

    private static String broken(boolean backward, boolean forward) {
        return backward && forward
                ? " [breaks backward and forward compatibility]"
                : backward ? " [breaks backward compatibility]" : forward ? " [breaks forward compatibility]" : "";
    }

    static void print(SchemaTrial trial, Output out) {
        out.println((trial.looked() - trial.failed()) + " of " + trial.looked() + " messages are valid against version "
                + trial.version() + ".");
        for (SchemaTrial.Failure failure : trial.failures()) {
            String place = failure.place() == null ? "" : failure.place().written() + "  ";
            out.println(place + failure.rule() + "  " + failure.text());
        }
        if (trial.failed() > trial.failures().size()) {
            out.println("… and " + (trial.failed() - trial.failures().size()) + " more");
        }
    }

    /// What a payload was read with, and where it does not fit.
    static String readWith(PayloadFields fields) {
        return fields.schema() + ", version " + fields.version()
                + (fields.position() == null ? "" : ", at byte " + fields.position())
                + (fields.problem().isEmpty() ? "" : ": " + fields.problem());
    }

    static void print(SchemaHistoryView history, Output out) {
        if (history.terms().isEmpty()) {
            out.println("The station has never had a schema.");
            return;
        }
        String form = "%-32s %7s  %-20s %-20s %s%n";
        out.printf(form, "SCHEMA", "VERSION", "FROM", "UNTIL", "FIRST MESSAGES");
        for (SchemaHistoryView.Term term : history.terms()) {
            Long until = term.untilMillis();
            out.printf(
                    form,
                    term.schema(),
                    term.version(),
                    TypedValues.formatTime(term.fromMillis()),
                    until == null ? "now" : TypedValues.formatTime(until),
                    term.first().isEmpty()
                            ? "none"
                            : term.first().stream().map(MessagePlace::written).collect(Collectors.joining(" ")));
        }
    }
}
