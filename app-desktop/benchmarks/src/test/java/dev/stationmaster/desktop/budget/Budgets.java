package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.budget.Row.Budget;
import dev.stationmaster.desktop.budget.Row.NotMeasuredException;
import dev.stationmaster.desktop.shots.Camera;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Prints the budgets beside what was measured. Exit code 1 when one is not met, 2 for wrong words.
public final class Budgets {
    private static final int WRONG_USAGE = 2;
    private static final int ROUNDS = 3;

    private Budgets() {}

    /// @param words the checkout, then what the caller asked for
    public static void main(String[] words) throws Exception {
        List<Row> all = all(new Programs(Path.of(words[0])));
        List<String> only = new ArrayList<>();
        int rounds = ROUNDS;
        try {
            for (int at = 1; at < words.length; at += 2) {
                String value = at + 1 < words.length ? words[at + 1] : "";
                switch (words[at]) {
                    case "--only" -> only.addAll(known(value, all));
                    case "--rounds" -> rounds = number(value);
                    default -> throw new IllegalArgumentException(words[at] + " (expected: --only or --rounds)");
                }
            }
        } catch (IllegalArgumentException wrong) {
            System.err.println("bench console: " + wrong.getMessage());
            System.exit(WRONG_USAGE);
        }
        Camera.start();
        System.out.printf(
                "%d cores, JDK %s, software rendering without a display; best of rounds: %d%n",
                Runtime.getRuntime().availableProcessors(), Runtime.version(), rounds);
        boolean isMet = true;
        for (Row row : all) {
            if (only.isEmpty() || only.contains(row.name())) {
                isMet &= print(row, only.isEmpty() ? row.leftOut() : "", rounds);
            }
        }
        System.exit(isMet ? 0 : 1);
    }

    private static List<Row> all(Programs programs) {
        return List.of(
                Row.of("window-cold", programs::window, new Budget("window with shell, cold", 3, "s")),
                Row.of(
                        "window-archive",
                        programs::windowWithArchive,
                        new Budget("window with shell, with start-up archive", 2.2, "s")),
                Row.of(
                        "ready-1",
                        () -> programs.ready(1),
                        new Budget("cluster ready, 1 node, fresh data", 10, "s"),
                        new Budget("… second start", 6, "s")),
                Row.of(
                        "ready-3",
                        () -> programs.ready(3),
                        new Budget("cluster ready, 3 nodes, fresh data", 15, "s"),
                        new Budget("… second start", 8, "s")),
                Row.of(
                        "switch",
                        Screens::change,
                        new Budget("switch to the slowest screen, first frame", 150, "ms"),
                        new Budget("… with data", 500, "ms")),
                Row.of(
                        "stations",
                        Screens::manyStations,
                        new Budget("2,000 stations, open the slowest screen", 300, "ms"),
                        new Budget("… longest frame", 100, "ms")),
                Row.of(
                        "scroll",
                        Screens::scroll,
                        new Budget("scroll 100,000 rows × 8 columns, frame p95", 20, "ms"),
                        new Budget("… p99", 34, "ms"),
                        new Budget("… longest", 100, "ms")),
                Row.of(
                        "updates",
                        Screens::updates,
                        new Budget("1,000 updates/s, 4 charts and a table, frame p95", 33, "ms"),
                        new Budget("… heap grown after 30 s", 5, "MB")),
                Row.of(
                        "tail",
                        Screens::tail,
                        new Budget("tail at 20,000 messages/s, delay of a key, p99", 100, "ms"),
                        new Budget("… rows on screen a second", 200, "rows")),
                Row.of("filter", Screens::filter, new Budget("filter 10,000 station names, key p95", 50, "ms")),
                Row.of(
                        "json",
                        Screens::json,
                        new Budget("open 10 MB JSON, first view", 300, "ms"),
                        new Budget("… longest block", 100, "ms"),
                        new Budget("… in CPU time of the FX thread", 150, "ms")),
                Row.of(
                        "heap",
                        () -> Screens.heap(Duration.ofMinutes(1)),
                        new Budget("heap in use after a minute of tail", 512, "MB")),
                Row.of(
                                "heap-8h",
                                () -> Screens.heap(Duration.ofHours(8)),
                                new Budget("heap in use after 8 hours of tail", 512, "MB"))
                        .leftOut("takes 8 hours a round"),
                Row.of(
                        "idle",
                        programs::idle,
                        Budget.unlimited("idle CPU with live refresh, a minute", "%"),
                        Budget.unlimited("… minimised", "%")),
                Row.of("installer", programs::installer, Budget.unlimited("installer", "MB")));
    }

    private static List<String> known(String typed, List<Row> all) {
        List<String> names = all.stream().map(Row::name).toList();
        List<String> wanted = List.of(typed.split(","));
        if (!names.containsAll(wanted)) {
            throw new IllegalArgumentException("--only " + typed + " (expected: of " + String.join(", ", names) + ")");
        }
        return wanted;
    }

    private static int number(String typed) {
        if (!typed.matches("[1-9]\\d?")) {
            throw new IllegalArgumentException("--rounds " + typed + " (expected: 1 to 99)");
        }
        return Integer.parseInt(typed);
    }

    /// @return whether no budget is missed
    private static boolean print(Row row, String leftOut, int rounds) {
        if (!leftOut.isEmpty()) {
            row.budgets().forEach(budget -> line(row, budget, "not measured: " + leftOut));
            return true;
        }
        try {
            double[] best = row.best(rounds);
            boolean isMet = true;
            for (int i = 0; i < best.length; i++) {
                Budget budget = row.budgets().get(i);
                line(row, budget, budget.text(best[i]) + (budget.isMet(best[i]) ? "" : "   not met"));
                isMet &= budget.isMet(best[i]);
            }
            return isMet;
        } catch (NotMeasuredException lacking) {
            row.budgets().forEach(budget -> line(row, budget, "not measured: " + lacking.getMessage()));
            return true;
        } catch (Exception failure) {
            row.budgets().forEach(budget -> line(row, budget, "failed: " + failure));
            return false;
        }
    }

    private static void line(Row row, Budget budget, String measured) {
        System.out.printf("%-15s %-50s %-10s %s%n", row.name(), budget.what(), budget.limitText(), measured);
    }
}
