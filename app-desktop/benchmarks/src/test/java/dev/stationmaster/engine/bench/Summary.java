package dev.stationmaster.engine.bench;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// The headline figures of a comparison as a Markdown table, with the columns of `performance.md`.
final class Summary {
    private static final MathContext PRECISION = new MathContext(3);

    private final String reference;
    private final List<String> rows = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();

    /// @param reference the name of the other side
    Summary(String reference) {
        this.reference = reference;
    }

    /// @param suffix names the client after each label
    void add(Work work, String suffix, Report.Rounds cold, Report.Rounds warm) {
        for (Headline headline : work.headlines()) {
            List<Double> ours = warm.of(ServerKind.OURS, headline.figure());
            List<Double> theirs = warm.of(ServerKind.REFERENCE, headline.figure());
            double ratio = Figures.median(ours) / Figures.median(theirs);
            rows.add(String.join(
                    " | ",
                    headline.label() + suffix,
                    cell(ours),
                    cell(cold.of(ServerKind.OURS, headline.figure())),
                    cell(theirs),
                    cell(warm.of(ServerKind.REFERENCE_FSYNC, headline.figure())),
                    Figures.text(ratio),
                    cpu(warm, ServerKind.OURS),
                    cpu(warm, ServerKind.REFERENCE)));
            if (headline.isHigherBetter() ? ratio < 1 : ratio > 1) {
                losses.add(headline.label() + suffix + (overlap(ours, theirs) ? "; the ranges overlap" : ""));
            }
        }
    }

    void print(PrintStream out) {
        if (rows.isEmpty()) {
            return;
        }
        out.printf(
                "%n| workload | Stationmaster | cold | %s | with fsync | ratio | our CPU (µs/message) | their CPU (µs/message) |%n",
                reference);
        out.println("| --- | --- | --- | --- | --- | --- | --- | --- |");
        rows.forEach(row -> out.println("| " + row + " |"));
        out.printf("%nRows in which %s leads:%s%n", reference, losses.isEmpty() ? " none" : "");
        losses.forEach(loss -> out.println("- " + loss));
    }

    private static String cpu(Report.Rounds rounds, ServerKind kind) {
        return Figures.text(Figures.median(rounds.of(kind, Watch.SERVER_CPU)));
    }

    private static boolean overlap(List<Double> first, List<Double> second) {
        return Collections.min(first) <= Collections.max(second) && Collections.min(second) <= Collections.max(first);
    }

    /// The median and the range.
    static String cell(List<Double> values) {
        if (values.isEmpty() || !values.stream().allMatch(Double::isFinite)) {
            return "-";
        }
        String median = rounded(Figures.median(values));
        return values.size() == 1
                ? median
                : median + " (" + rounded(Collections.min(values)) + " to " + rounded(Collections.max(values)) + ")";
    }

    private static String rounded(double value) {
        return value < 1_000
                ? Figures.text(value)
                : String.format(Locale.ROOT, "%,.0f", BigDecimal.valueOf(value).round(PRECISION));
    }
}
