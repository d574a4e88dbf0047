package dev.stationmaster.desktop.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.traffic.CheckTally.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a drill has measured, so far or in the end. Its JSON is the saved report. Times are milliseconds since 1970.
///
/// @param station the temporary station
/// @param injectedAtMillis 0 before the fault
/// @param undoneAtMillis when the undo began, 0 before that
/// @param earlyEnd why the fault was undone before its time, `""` if it was not
/// @param acknowledged messages
/// @param pauseMillis the longest time without an ack since the fault began
/// @param retries publishes that failed or timed out and were repeated
/// @param outcome null while the drill runs
public record DrillReport(
        Fault drill,
        int node,
        int seconds,
        String station,
        long startedAtMillis,
        long injectedAtMillis,
        long undoneAtMillis,
        String earlyEnd,
        int acknowledged,
        long pauseMillis,
        int retries,
        @Nullable Outcome outcome,
        List<Event> events,
        List<Sample> samples) {
    public static final int SAMPLE_MILLIS = 200;

    /// @param lost acknowledged but never delivered
    /// @param duplicated stored more than once
    /// @param redelivered stored once but delivered again, which at-least-once delivery allows
    /// @param recoveryMillis from the start of the undo until the cluster was healthy; null if it did not become so
    /// @param problem why it did not, `""` otherwise
    public record Outcome(
            Numbers lost,
            Numbers duplicated,
            Numbers outOfOrder,
            Numbers redelivered,
            @Nullable Long recoveryMillis,
            String problem) {}

    public record Event(long atMillis, String text) {}

    /// An interval of [#SAMPLE_MILLIS]; the first begins at `startedAtMillis`.
    ///
    /// @param leader of the temporary station, 0 for none
    /// @param waiting messages that are acknowledged but not yet delivered
    public record Sample(int acks, int deliveries, int waiting, int leader) {
        public int acksPerSecond() {
            return acks * 1000 / SAMPLE_MILLIS;
        }

        public int deliveriesPerSecond() {
            return deliveries * 1000 / SAMPLE_MILLIS;
        }
    }

    /// Whether all guarantees held and the cluster is healthy again.
    public boolean passed() {
        return outcome != null
                && outcome.problem.isEmpty()
                && outcome.lost.count() + outcome.duplicated.count() + outcome.outOfOrder.count() == 0;
    }

    public String title() {
        return t("drill.title." + drill.id(), node);
    }

    /// Such as "paused 640 ms, 0 lost, 0 duplicated, 0 out of order".
    public String summary() {
        if (outcome == null) {
            return t(
                    injectedAtMillis == 0
                            ? "drill.phase.baseline"
                            : undoneAtMillis == 0 ? "drill.phase.fault" : "drill.phase.recovery");
        }
        return t(
                "drill.summary",
                Figures.count(pauseMillis),
                outcome.lost.count(),
                outcome.duplicated.count(),
                outcome.outOfOrder.count());
    }
}
