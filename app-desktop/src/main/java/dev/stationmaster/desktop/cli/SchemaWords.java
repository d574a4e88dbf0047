package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import java.io.PrintStream;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Schemas as the command line tells of them.
final class SchemaWords {
    private SchemaWords() {}

    static void print(SchemasView view, PrintStream out) {
        if (view.schemas().isEmpty()) {
            out.println("No schemas yet; `stationmaster schema add NAME FILE` makes one.");
            return;
        }
        String form = "%-32s %-9s %8s %8s  %s%n";
        out.printf(form, "SCHEMA", "KIND", "IN FORCE", "VERSIONS", "STATIONS");
        for (SchemasView.Row row : view.schemas()) {
            out.printf(form, row.name(), row.kind(), row.active(), row.versions(), String.join(", ", row.stations()));
        }
    }

    static void print(SchemaView view, PrintStream out) {
        out.println("Schema " + view.name() + ", " + view.kind() + ", rule: "
                + view.rule().word() + ", stations: "
                + (view.stations().isEmpty() ? "none" : String.join(", ", view.stations())));
        for (SchemaView.Version version : view.versions()) {
            out.println("Version " + version.number() + (version.active() ? ", in force" : "") + ", of "
                    + version.createdBy() + " at " + Figures.day(version.createdMillis())
                    + (version.change() == null ? "" : ": " + of(version.change())));
        }
    }

    /// What was made, what is wrong, or what would change.
    ///
    /// @param rule where nothing else was set
    static String of(String name, SchemaRequest.Answer answer, @Nullable SchemaRule rule) {
        SchemaRequest.Fault fault = answer.fault();
        if (fault != null) {
            String column = fault.column() > 0 ? ", column " + fault.column() : "";
            return (fault.line() > 0 ? "Line " + fault.line() + column + ": " : "") + fault.text();
        }
        if (rule != null) {
            return "The rule of schema " + name + " is " + rule.word() + ".";
        }
        String change = answer.change() == null ? "" : " " + of(answer.change());
        if (answer.version() == 0) {
            return "It is a schema." + change;
        }
        return "Version " + answer.version() + " of schema " + name + " is there."
                + (answer.version() == 1
                        ? ""
                        : change + "\n`stationmaster schema activate " + name + " " + answer.version()
                                + "` puts it in force.");
    }

    /// One sentence, and a line for each difference.
    static String of(@Nullable SchemaChange change) {
        if (change == null) {
            return "There is none before to compare with.";
        }
        if (change.differences().isEmpty()) {
            return "It takes the same messages.";
        }
        return summary(change)
                + change.differences().stream()
                        .map(one -> "\n  " + one.text() + broken(one.breaksBackward(), one.breaksForward()))
                        .collect(Collectors.joining());
    }

    private static String summary(SchemaChange change) {
        if (change.backward() && change.forward()) {
            return "Old and new can read each other.";
        }
        if (change.backward()) {
            return "The new one reads old messages; the old one does not read all new ones.";
        }
        return change.forward()
                ? "The old one reads new messages; the new one does not read all old ones."
                : "Neither reads all messages of the other.";
    }

    private static String broken(boolean backward, boolean forward) {
        return backward && forward
                ? " [breaks backward and forward]"
                : backward ? " [breaks backward]" : forward ? " [breaks forward]" : "";
    }

    static void print(SchemaTrial trial, PrintStream out) {
        out.println((trial.looked() - trial.failed()) + " of " + trial.looked() + " messages fit version "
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

    static void print(SchemaHistoryView history, PrintStream out) {
        if (history.terms().isEmpty()) {
            out.println("It has never had a schema.");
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
                    Figures.day(term.fromMillis()),
                    until == null ? "now" : Figures.day(until),
                    term.first().isEmpty()
                            ? "none"
                            : term.first().stream().map(MessagePlace::written).collect(Collectors.joining(" ")));
        }
    }
}
