package dev.stationmaster.desktop.drill;

import static dev.stationmaster.desktop.drill.DrillReport.SAMPLE_MILLIS;
import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.drill.DrillReport.Sample;
import dev.stationmaster.desktop.export.Diagram;
import dev.stationmaster.desktop.export.Diagram.Anchor;
import dev.stationmaster.desktop.export.Diagram.Ink;
import dev.stationmaster.desktop.i18n.Figures;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/// The strip of a drill: leader, acks, deliveries and waiting messages over one time axis.
public final class DrillChart {
    private static final int PER_SECOND = 1000 / SAMPLE_MILLIS;
    private static final int SVG_WIDTH = 1040;
    private static final int SVG_HEIGHT = 440;
    private static final double MARGIN = 16;
    private static final double LEFT = 160;
    private static final double LEADER_HEIGHT = 52;
    private static final double AXIS_HEIGHT = 26;
    private static final double LABEL_WIDTH = 64;

    /// Time for the baseline and the recovery, so that the axis of a running drill rarely grows.
    private static final int SPARE_SECONDS = 8;

    private final Diagram diagram = new Diagram();
    private final DrillReport report;
    private final List<Sample> samples;
    private final double plotWidth;
    private final int slots;

    private DrillChart(DrillReport report, double width, double top, double bottom) {
        this.report = report;
        this.samples = report.samples();
        this.plotWidth = width - LEFT - MARGIN;
        int planned = report.outcome() == null ? (report.seconds() + SPARE_SECONDS) * PER_SECOND : 1;
        this.slots = Math.max(samples.size(), planned);
        double laneHeight = (bottom - top - LEADER_HEIGHT - AXIS_HEIGHT) / 3;
        double lanesTop = top + LEADER_HEIGHT;
        fault(top + 6, bottom - AXIS_HEIGHT);
        leader(top + 40);
        lane("acks", Sample::acksPerSecond, Ink.ACCENT, lanesTop, laneHeight);
        lane("deliveries", Sample::deliveriesPerSecond, Ink.OK, lanesTop + laneHeight, laneHeight);
        lane("waiting", Sample::waiting, Ink.ACCENT, lanesTop + 2 * laneHeight, laneHeight);
        axis(bottom - 9);
    }

    public static Diagram of(DrillReport report, double width, double height) {
        return new DrillChart(report, width, 0, height).diagram;
    }

    /// The strip below the report's title and summary.
    static String svg(DrillReport report) {
        Diagram diagram = new DrillChart(report, SVG_WIDTH, 70, SVG_HEIGHT).diagram;
        String title = report.title() + " · " + Figures.day(report.startedAtMillis());
        diagram.add(new Diagram.Text(title, MARGIN, 26, 13, Anchor.START, Ink.MUTED));
        diagram.add(
                new Diagram.Text(report.summary(), MARGIN, 54, 20, Anchor.START, report.passed() ? Ink.TEXT : Ink.BAD));
        return diagram.toSvg(SVG_WIDTH, SVG_HEIGHT);
    }

    private void fault(double top, double bottom) {
        if (report.injectedAtMillis() == 0) {
            return;
        }
        double from = x(slot(report.injectedAtMillis()));
        double to = x(report.undoneAtMillis() == 0 ? samples.size() : slot(report.undoneAtMillis()));
        diagram.add(new Diagram.Box(from, top, Math.max(1, to - from), bottom - top, Ink.WARN_GROUND));
        text(t("drill.event." + report.drill().id(), report.node()), from + 4, top + 12, Anchor.START, Ink.BAD);
    }

    private void leader(double y) {
        diagram.add(new Diagram.Text(t("drill.lane.leader"), MARGIN, y + 4, 13, Anchor.START, Ink.TEXT));
        int from = 0;
        for (int i = 1; i <= samples.size(); i++) {
            int leader = samples.get(from).leader();
            if (i < samples.size() && samples.get(i).leader() == leader) {
                continue;
            }
            double width = x(i) - x(from);
            if (leader == 0) {
                diagram.add(new Diagram.Box(x(from), y - 0.5, width, 1, Ink.BAD));
            } else {
                diagram.add(new Diagram.Box(x(from), y - 2, Math.max(1, width - 2), 4, Ink.OK));
                // The label of the current leader may extend into the part of the axis that is still empty.
                if (x(i == samples.size() ? slots : i) - x(from) > LABEL_WIDTH) {
                    text(t("cluster.node", leader), x(from) + 2, y - 7, Anchor.START, Ink.TEXT);
                }
            }
            from = i;
        }
    }

    private void lane(String name, ToIntFunction<Sample> value, Ink ink, double top, double height) {
        double ceiling = top + 12;
        double floor = top + height - 6;
        double middle = (ceiling + floor) / 2;
        int max = roundUp(samples.stream().mapToInt(value).max().orElse(0));
        diagram.add(new Diagram.Text(t("drill.lane." + name), MARGIN, middle - 2, 13, Anchor.START, Ink.TEXT));
        text(t("drill.lane." + name + ".unit"), MARGIN, middle + 13, Anchor.START, Ink.MUTED);
        diagram.add(new Diagram.Box(LEFT, Math.floor(ceiling), plotWidth, 1, Ink.BORDER));
        diagram.add(new Diagram.Box(LEFT, Math.floor(floor), plotWidth, 1, Ink.BORDER));
        text(Figures.count(max), LEFT - 8, ceiling + 4, Anchor.END, Ink.MUTED);
        text(Figures.count(0), LEFT - 8, floor + 4, Anchor.END, Ink.MUTED);
        diagram.add(new Diagram.Line(
                IntStream.range(0, samples.size()).mapToObj(i -> x(i + 0.5)).toList(),
                samples.stream()
                        .map(sample -> floor - (floor - ceiling) * value.applyAsInt(sample) / max)
                        .toList(),
                ink));
    }

    private void axis(double y) {
        int ticks = 4;
        for (int i = 0; i <= ticks; i++) {
            double slot = (double) slots * i / ticks;
            Anchor anchor = i == 0 ? Anchor.START : i == ticks ? Anchor.END : Anchor.MIDDLE;
            text(
                    Figures.clock(report.startedAtMillis() + (long) (slot * SAMPLE_MILLIS)),
                    x(slot),
                    y,
                    anchor,
                    Ink.MUTED);
        }
    }

    private void text(String text, double x, double y, Anchor anchor, Ink ink) {
        diagram.add(new Diagram.Text(text, x, y, 11, anchor, ink));
    }

    private double slot(long millis) {
        return Math.clamp((millis - report.startedAtMillis()) / (double) SAMPLE_MILLIS, 0, slots);
    }

    private double x(double slot) {
        return LEFT + plotWidth * slot / slots;
    }

    /// To one significant digit, and to at least 10.
    private static int roundUp(int value) {
        int unit = (int) Math.pow(10, Math.floor(Math.log10(Math.max(10, value))));
        return Math.ceilDiv(Math.max(10, value), unit) * unit;
    }
}
