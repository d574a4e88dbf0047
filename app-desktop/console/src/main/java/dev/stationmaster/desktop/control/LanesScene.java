package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.LanesChart.Axis;
import dev.stationmaster.desktop.control.LanesChart.Event;
import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.theme.Fonts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import javafx.scene.text.TextAlignment;

/// The geometry and the drawing of a [LanesChart]: lane names, marks, events and the time axis.
final class LanesScene {
    static final double TOP = 14;
    static final double AXIS_HEIGHT = 20;
    private static final double LANE_HEIGHT_MIN = 22;
    private static final double NOTE_LANE_HEIGHT = 38;
    private static final double NAME_LEFT = 14;
    private static final double NAME_MAX = 150;
    private static final int NAMES_MEASURED = 16;
    private static final double WAITING_PITCH = 16;

    /// Room for three undelivered messages.
    private static final double RIGHT = 3 * WAITING_PITCH + 22;

    private static final double TICK_SPACING = 110;

    /// Below this average distance, marks are drawn as ticks.
    private static final double SYMBOL_PITCH_MIN = 7;

    private static final long[] TICK_MILLIS = {
        5, 20, 100, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000, 300_000, 900_000, 3_600_000, 21_600_000
    };

    private List<Lane> lanes = List.of();
    private List<Event> events = List.of();
    private Axis axis = Axis.DELIVERY;
    private LaneLayout layout = new LaneLayout(lanes, axis);
    private LaneViewport viewport = new LaneViewport(axis);
    private double width;
    private double height;
    private int firstLane;

    void set(List<Lane> newLanes, List<Event> newEvents, Axis newAxis) {
        lanes = List.copyOf(newLanes);
        events = List.copyOf(newEvents);
        layout = new LaneLayout(lanes, newAxis);
        if (newAxis != axis) {
            axis = newAxis;
            viewport = new LaneViewport(axis);
        }
        resize(width, height);
    }

    void resize(double newWidth, double newHeight) {
        width = newWidth;
        height = newHeight;
        // There can be thousands of keys, so only the longest names are measured.
        double widest = lanes.stream()
                .map(Lane::name)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .limit(NAMES_MEASURED)
                .mapToDouble(name -> Ellipsis.width(name, Fonts.strong(13)))
                .max()
                .orElse(0);
        double names = Math.min(NAME_MAX, widest);
        viewport.setEdges(NAME_LEFT + names + 22, width - RIGHT);
        viewport.setSpan(layout.span());
        scrollLanes(0);
    }

    List<Lane> lanes() {
        return lanes;
    }

    LaneLayout layout() {
        return layout;
    }

    LaneViewport viewport() {
        return viewport;
    }

    private int visibleLanes() {
        return Math.min(lanes.size(), Math.max(1, (int) ((height - TOP - AXIS_HEIGHT) / LANE_HEIGHT_MIN)));
    }

    double laneHeight() {
        return Math.max(1, height - TOP - AXIS_HEIGHT) / Math.max(1, visibleLanes());
    }

    double y(int lane) {
        double lift = laneHeight() >= NOTE_LANE_HEIGHT ? 6 : 0;
        return Math.floor(TOP + laneHeight() * (lane - firstLane + 0.5) - lift);
    }

    /// The lane at `y`, or -1.
    int laneAt(double y) {
        int row = (int) Math.floor((y - TOP) / laneHeight());
        return row >= 0 && row < visibleLanes() ? firstLane + row : -1;
    }

    boolean isOverNames(double x) {
        return x < viewport.left() - 14;
    }

    boolean isInView(double x) {
        return x >= viewport.left() - 0.5 && x <= viewport.right() + 0.5;
    }

    void scrollLanes(int by) {
        firstLane = Math.clamp((long) firstLane + by, 0, lanes.size() - visibleLanes());
    }

    void revealLane(int lane) {
        firstLane = Math.clamp(firstLane, Math.max(0, lane - visibleLanes() + 1), lane);
    }

    void draw(LanePainter painter) {
        for (int lane = firstLane; lane < firstLane + visibleLanes(); lane++) {
            drawLane(painter, lane);
        }
        double axisStart = viewport.left();
        if (visibleLanes() < lanes.size()) {
            String range = t("lanes.range", firstLane + 1, firstLane + visibleLanes(), lanes.size());
            caption(painter, range, NAME_LEFT, height - AXIS_HEIGHT / 2, TextAlignment.LEFT);
            axisStart = Math.max(axisStart, NAME_LEFT + Ellipsis.width(range, Fonts.text(11)) + 44);
            double track = height - TOP - AXIS_HEIGHT;
            double top = TOP + track * firstLane / lanes.size();
            painter.line("border-strong", 4, width - 6, top, width - 6, top + track * visibleLanes() / lanes.size());
        }
        if (layout.isEmpty()) {
            caption(painter, t("lanes.empty"), width / 2, height - AXIS_HEIGHT / 2, TextAlignment.CENTER);
        } else {
            drawAxis(painter, axisStart);
            drawEvents(painter);
        }
    }

    private void drawLane(LanePainter painter, int lane) {
        double y = y(lane);
        double room = viewport.left() - NAME_LEFT - 16;
        painter.text(
                lanes.get(lane).name(),
                Fonts.strong(13),
                painter.palette().get("text"),
                NAME_LEFT,
                y,
                TextAlignment.LEFT,
                room);
        painter.line("border-strong", 2, viewport.left() - 12, y, width - 14, y);
        List<Mark> marks = layout.marks(lane);
        int from = 0;
        while (from < marks.size() && viewport.x(layout.age(lane, from)) < viewport.left() - 0.5) {
            from++;
        }
        int to = from;
        while (to < marks.size() && isInView(viewport.x(layout.age(lane, to)))) {
            to++;
        }
        drawMarks(painter, lane, from, to);
        for (int i = 1; viewport.isAtNewest() && i <= lanes.get(lane).marks().size() - marks.size(); i++) {
            painter.mark(Stop.WAITING, viewport.right() + 3 + i * WAITING_PITCH, y);
        }
        for (int i = to - 1; i >= from && laneHeight() >= NOTE_LANE_HEIGHT; i--) {
            if (!marks.get(i).note().isEmpty()) {
                drawNote(painter, marks.get(i), viewport.x(layout.age(lane, i)), y);
                break;
            }
        }
    }

    /// In the order of [Stop], so that those that need attention stay visible where marks overlap.
    private void drawMarks(LanePainter painter, int lane, int fromInclusive, int toExclusive) {
        double pitch = axis == Axis.DELIVERY
                ? viewport.scale()
                : (viewport.right() - viewport.left()) / Math.max(1, toExclusive - fromInclusive);
        for (Stop stop : Stop.values()) {
            double lastX = Double.NEGATIVE_INFINITY;
            for (int i = fromInclusive; i < toExclusive; i++) {
                double x = viewport.x(layout.age(lane, i));
                if (layout.marks(lane).get(i).stop() != stop || x - lastX < 1) {
                    continue;
                }
                lastX = x;
                if (pitch < SYMBOL_PITCH_MIN) {
                    painter.tick(stop, x, y(lane));
                } else {
                    painter.mark(stop, x, y(lane));
                }
            }
        }
    }

    private void drawNote(LanePainter painter, Mark mark, double x, double y) {
        boolean isRight = x > width * 0.6;
        painter.text(
                mark.note(),
                Fonts.text(11),
                painter.color(mark.stop()),
                x + (isRight ? LanePainter.SIGN_RADIUS : -LanePainter.SIGN_RADIUS),
                y + 18,
                isRight ? TextAlignment.RIGHT : TextAlignment.LEFT);
    }

    private void drawAxis(LanePainter painter, double startX) {
        double step = Math.ceil(TICK_SPACING / viewport.scale());
        double age = Math.ceil(viewport.age(viewport.right()) / step) * step;
        if (axis == Axis.TIME) {
            double least = step;
            long millis = LongStream.of(TICK_MILLIS)
                    .filter(tick -> tick >= least)
                    .findFirst()
                    .orElse(TICK_MILLIS[TICK_MILLIS.length - 1]);
            step = millis;
            age = layout.ageOf(layout.millisAt(viewport.age(viewport.right())) / millis * millis);
        }
        List<Double> ticks = new ArrayList<>();
        for (; viewport.x(age) >= startX && (axis == Axis.TIME || age <= layout.span()); age += step) {
            ticks.add(age);
        }
        long seconds = ticks.stream()
                .map(tick -> layout.millisAt(tick) / 1_000)
                .distinct()
                .count();
        boolean isFine = seconds < ticks.size();
        for (double tick : ticks) {
            double x = Math.floor(viewport.x(tick)) + 0.5;
            long millis = layout.millisAt(tick);
            painter.line("border-strong", 1, x, height - AXIS_HEIGHT - 2, x, height - AXIS_HEIGHT + 2);
            String time = isFine ? Figures.timeMillis(millis) : Figures.clock(millis);
            caption(painter, time, x, height - AXIS_HEIGHT / 2, TextAlignment.CENTER);
        }
    }

    /// From new to old; a label that would overlap a newer one is left out.
    private void drawEvents(LanePainter painter) {
        double free = width;
        for (Event event : events.reversed()) {
            double x = eventX(event);
            if (isInView(x)) {
                painter.eventLine(x, TOP, height - AXIS_HEIGHT);
                double textWidth = Ellipsis.width(event.text(), Fonts.text(11));
                double start = Math.min(x - 2, width - 8 - textWidth);
                if (start + textWidth < free) {
                    caption(painter, event.text(), start, TOP / 2 + 1, TextAlignment.LEFT);
                    free = start - 8;
                }
            }
        }
    }

    private double eventX(Event event) {
        return viewport.x(layout.ageOf(event.atMillis()));
    }

    /// The texts of the events within a few pixels of `x`.
    List<String> eventsAt(double x) {
        return events.stream()
                .filter(event -> !layout.isEmpty() && Math.abs(eventX(event) - x) <= 6)
                .map(event -> Figures.time(event.atMillis()) + " " + event.text())
                .toList();
    }

    private static void caption(LanePainter painter, String text, double x, double y, TextAlignment alignment) {
        painter.text(text, Fonts.text(11), painter.palette().get("muted"), x, y, alignment);
    }
}
