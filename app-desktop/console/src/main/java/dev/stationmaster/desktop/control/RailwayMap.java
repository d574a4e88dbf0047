package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.control.RailwayLayout.GROUP_HEIGHT;
import static dev.stationmaster.desktop.control.RailwayLayout.PLATFORM_HEIGHT;
import static dev.stationmaster.desktop.control.RailwayLayout.PRODUCER_HEIGHT;
import static dev.stationmaster.desktop.control.RailwayLayout.SIDE;
import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.RailwayLayout.Columns;
import dev.stationmaster.desktop.control.RailwayPlan.Group;
import dev.stationmaster.desktop.control.RailwayPlan.Platform;
import dev.stationmaster.desktop.control.RailwayPlan.Producer;
import dev.stationmaster.desktop.control.RailwayPlan.Tick;
import dev.stationmaster.desktop.control.Signs.Sign;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import javafx.geometry.Rectangle2D;
import javafx.geometry.VPos;
import javafx.scene.Cursor;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/// A station as a railway map: producers at the left, platforms in the middle, consumer groups at the right.
///
/// ```
///  producer ●═══════╗  ┌ partition 1 ─────|──|┐ ╔══════● group
///                   ╚══┤ ▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇ ├═╝
///  producer ◌┄┄┄┄┄┄┄┄┄┄└──────────────────────┘┄┄┄┄┄┄┄┄● group
/// ```
/// A line is as thick as its rate (on a log scale) and dotted when idle; its colour is the group's. A click on a
/// group chooses it.
public final class RailwayMap extends CanvasControl {
    private static final double RATE_WIDTH = 140;
    private static final int DETAIL_FONT_SIZE = 12;
    private static final int DETAIL_FONT_SIZE_MIN = 10;
    private static final double STOP = 10;
    private static final double GROUP_STOP_GAP = 22;
    private static final double[] DOTS = {2.5, 7};
    private static final double[] WHOLE = {};
    /// What the map may grow where there is room.
    private static final double AIR = 84;

    private RailwayPlan plan = RailwayPlan.EMPTY;
    private Facts facts = Facts.NONE;
    private int chosen = -1;
    private final Drawing tracksDrawing = new Drawing();
    private final Signs figures = new Signs();
    private Columns columns = Columns.of(0);
    private IntConsumer onGroup = group -> {};
    private @Nullable IntConsumer onProducer;

    public RailwayMap(Lifetime life, Theme theme) {
        super(life, theme);
        setId("railway-map");
        overlay(figures);
        setOnMouseMoved(event -> setCursor(
                groupAt(event.getX(), event.getY()) >= 0 || producerAt(event.getX(), event.getY()) >= 0
                        ? Cursor.HAND
                        : Cursor.DEFAULT));
        setOnMouseClicked(event -> {
            int group = groupAt(event.getX(), event.getY());
            if (group >= 0) {
                onGroup.accept(group);
            }
            int producer = producerAt(event.getX(), event.getY());
            if (producer >= 0 && onProducer != null) {
                onProducer.accept(producer);
            }
        });
    }

    /// Shows a plan; `summary` and `told` say it for those who do not see it.
    public void show(RailwayPlan next, int chosenGroup, String summary, Facts told) {
        setAccessibleText(summary);
        facts = told;
        if (next.equals(plan) && chosenGroup == chosen && !tabularProperty().get()) {
            return;
        }
        plan = next;
        chosen = chosenGroup;
        double height = RailwayLayout.wantedHeight(next);
        if (getPrefHeight() != height) {
            setMinHeight(height);
            setPrefHeight(height);
            setMaxHeight(height + AIR);
        }
        tracksDrawing.of(tabularProperty().get() ? told : tracks(), this::redraw);
        requestLayout();
    }

    /// All that lines and boxes show; the figures stand on signs.
    private List<Object> tracks() {
        List<Object> all = new ArrayList<>(List.of(chosen, plan.noProducers(), plan.noGroups()));
        plan.producers()
                .forEach(producer -> all.add(List.of(
                        producer.name(),
                        producer.line(),
                        producer.flows(),
                        producer.rejected().isEmpty())));
        plan.groups().forEach(group -> all.add(List.of(group.name(), group.members(), group.warned())));
        for (Platform platform : plan.platforms()) {
            all.add(List.of(platform.partition(), platform.node(), platform.copies(), platform.sound()));
            plan.producers()
                    .forEach(producer ->
                            all.add(thickness(producer.partitions().getOrDefault(platform.partition(), 0.0))));
            for (int group = 0; group < plan.groups().size(); group++) {
                all.add(thickness(delivered(platform, group)));
            }
        }
        return all;
    }

    /// In steps, so that a rate that wavers leaves its line alone; 0 for one that is idle.
    private static double thickness(double rate) {
        return rate < RailwayPlan.RATE_MIN ? 0 : Math.min(7, 1.8 + 0.675 * Math.round(2 * Math.log10(1 + rate)));
    }

    @Override
    void layOver(Theme theme, double width, double height) {
        columns = fittedColumns(width);
        figures.show(signs(theme.palette(), width, height), theme);
    }

    private List<Sign> signs(Palette palette, double width, double height) {
        List<Sign> signs = new ArrayList<>();
        RailwayLayout rows = producers(height);
        for (int i = 0; i < rows.shown(); i++) {
            Producer producer = plan.producers().get(i);
            double y = rows.y(i) + PRODUCER_HEIGHT / 2;
            signs.add(new Sign(
                    new Rectangle2D(SIDE + columns.producer() + 14, y - 28, RATE_WIDTH, 58),
                    List.of(producer.flow(), producer.flows(), producer.rejected()),
                    graphics -> rateText(graphics, palette, producer, y)));
        }
        rows = platforms(height);
        for (int i = 0; i < rows.shown(); i++) {
            Platform platform = plan.platforms().get(i);
            double x = platformLeft(width);
            double y = rows.y(i);
            signs.add(new Sign(
                    new Rectangle2D(x + 2, y + 27, columns.platform() - 4, 35),
                    platform,
                    graphics -> sequences(graphics, palette, platform, x, y)));
        }
        rows = groups(height);
        for (int i = 0; i < rows.shown(); i++) {
            Group group = plan.groups().get(i);
            double x = groupLeft(width);
            double y = rows.y(i);
            signs.add(new Sign(
                    new Rectangle2D(x + 14, y + 29, columns.group() - 24, 41),
                    group,
                    graphics -> lag(graphics, palette, group, x, y)));
        }
        return signs;
    }

    @Override
    public Facts facts() {
        return facts;
    }

    public void onGroup(IntConsumer action) {
        onGroup = action;
    }

    /// Makes the producers clickable; the action gets the index in the plan.
    public void onProducer(IntConsumer action) {
        onProducer = action;
    }

    private double platformLeft(double width) {
        return Math.floor((width + columns.producer() - columns.group() - columns.platform()) / 2);
    }

    private double groupLeft(double width) {
        return Math.floor(width - SIDE + 4 - columns.group());
    }

    private RailwayLayout producers(double height) {
        return RailwayLayout.of(plan.producers().size(), PRODUCER_HEIGHT, height);
    }

    private RailwayLayout platforms(double height) {
        return RailwayLayout.of(plan.platforms().size(), PLATFORM_HEIGHT, height);
    }

    private RailwayLayout groups(double height) {
        return RailwayLayout.of(plan.groups().size(), GROUP_HEIGHT, height);
    }

    private int producerAt(double x, double y) {
        if (onProducer == null || tabularProperty().get() || x < SIDE || x > SIDE + columns.producer() + STOP) {
            return -1;
        }
        return rowAt(producers(getHeight()), PRODUCER_HEIGHT, y);
    }

    private int groupAt(double x, double y) {
        if (tabularProperty().get() || x < groupLeft(getWidth()) - GROUP_STOP_GAP - STOP) {
            return -1;
        }
        return rowAt(groups(getHeight()), GROUP_HEIGHT, y);
    }

    private static int rowAt(RailwayLayout rows, double rowHeight, double y) {
        for (int i = 0; i < rows.shown(); i++) {
            if (y >= rows.y(i) && y <= rows.y(i) + rowHeight) {
                return i;
            }
        }
        return -1;
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        columns = fittedColumns(width);
        heads(graphics, palette, width);
        inbound(graphics, palette, width, height);
        outbound(graphics, palette, width, height);
        RailwayLayout rows = producers(height);
        for (int i = 0; i < rows.shown(); i++) {
            producer(graphics, palette, plan.producers().get(i), rows.y(i));
        }
        more(graphics, palette, SIDE, rows, plan.producers().size(), height);
        rows = platforms(height);
        for (int i = 0; i < rows.shown(); i++) {
            platform(graphics, palette, plan.platforms().get(i), platformLeft(width), rows.y(i));
        }
        more(graphics, palette, platformLeft(width), rows, plan.platforms().size(), height);
        rows = groups(height);
        for (int i = 0; i < rows.shown(); i++) {
            group(graphics, palette, i, groupLeft(width), rows.y(i));
        }
        more(graphics, palette, groupLeft(width), rows, plan.groups().size(), height);
        nobody(graphics, palette, width, height);
    }

    private Columns fittedColumns(double width) {
        double producer = plan.producers().stream()
                .limit(RailwayLayout.ROWS)
                .mapToDouble(each -> Ellipsis.width(each.name(), Fonts.strong(13)) + 44)
                .max()
                .orElse(0);
        double group = plan.groups().stream()
                .limit(RailwayLayout.ROWS)
                .mapToDouble(each -> Ellipsis.width(each.name(), Fonts.strong(13)) + besideName(each))
                .max()
                .orElse(0);
        return Columns.of(width).widened(width, producer, group);
    }

    /// The width that a group's margins and member count take.
    private static double besideName(Group group) {
        return 38 + Math.ceil(Ellipsis.width(group.members(), Fonts.text(12)));
    }

    private void heads(GraphicsContext graphics, Palette palette, double width) {
        graphics.setFont(Fonts.medium(11));
        graphics.setFill(palette.get("muted"));
        graphics.setTextBaseline(VPos.TOP);
        graphics.setTextAlign(TextAlignment.LEFT);
        CanvasText.draw(graphics, t("map.producers"), SIDE, 12);
        CanvasText.draw(graphics, t("map.partitions"), platformLeft(width), 12);
        CanvasText.draw(graphics, t("map.groups"), groupLeft(width), 12);
    }

    private void nobody(GraphicsContext graphics, Palette palette, double width, double height) {
        graphics.setFont(Fonts.text(12));
        graphics.setFill(palette.get("faint"));
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setTextAlign(TextAlignment.LEFT);
        if (plan.producers().isEmpty()) {
            CanvasText.draw(graphics, plan.noProducers(), SIDE, height / 2);
        }
        if (plan.groups().isEmpty()) {
            CanvasText.draw(graphics, plan.noGroups(), groupLeft(width), height / 2);
        }
    }

    private static void more(
            GraphicsContext graphics, Palette palette, double x, RailwayLayout rows, int count, double height) {
        if (count > rows.shown()) {
            graphics.setFont(Fonts.medium(11));
            graphics.setFill(palette.get("muted"));
            graphics.setTextBaseline(VPos.BOTTOM);
            graphics.setTextAlign(TextAlignment.LEFT);
            CanvasText.draw(graphics, t("map.more", Figures.count(count - rows.shown())), x, height - 8);
        }
    }

    private void inbound(GraphicsContext graphics, Palette palette, double width, double height) {
        RailwayLayout from = producers(height);
        RailwayLayout to = platforms(height);
        for (int pass = 0; pass < 2; pass++) {
            for (int i = 0; i < from.shown(); i++) {
                Producer producer = plan.producers().get(i);
                for (int k = 0; k < to.shown(); k++) {
                    double rate = producer.partitions()
                            .getOrDefault(plan.platforms().get(k).partition(), 0.0);
                    boolean idle = rate < RailwayPlan.RATE_MIN;
                    if (idle == (pass == 0)) {
                        line(
                                graphics,
                                palette.get(idle ? "faint" : "accent"),
                                idle ? 0 : rate,
                                SIDE + columns.producer() + STOP,
                                from.y(i) + PRODUCER_HEIGHT / 2,
                                platformLeft(width),
                                to.y(k) + PLATFORM_HEIGHT / 2);
                    }
                }
            }
        }
    }

    private void rateText(GraphicsContext graphics, Palette palette, Producer producer, double y) {
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setTextBaseline(VPos.BOTTOM);
        graphics.setFont(producer.flows() ? Fonts.strong(12) : Fonts.medium(12));
        graphics.setFill(palette.get(producer.flows() ? "text" : "muted"));
        rateLabel(graphics, palette, producer.flow(), y - 12);
        if (!producer.rejected().isEmpty()) {
            graphics.setFont(Fonts.strong(12));
            graphics.setFill(palette.get("bad"));
            rateLabel(graphics, palette, producer.rejected(), y + 28);
        }
    }

    private void rateLabel(GraphicsContext graphics, Palette palette, String text, double bottom) {
        double x = SIDE + columns.producer() + 18;
        double width = Ellipsis.width(text, graphics.getFont());
        graphics.save();
        graphics.setFill(palette.get("surface"));
        graphics.fillRoundRect(x - 4, bottom - 16, width + 8, 17, 6, 6);
        graphics.restore();
        CanvasText.draw(graphics, text, x, bottom);
    }

    private void outbound(GraphicsContext graphics, Palette palette, double width, double height) {
        RailwayLayout from = platforms(height);
        RailwayLayout to = groups(height);
        for (int pass = 0; pass < 2; pass++) {
            for (int g = 0; g < to.shown(); g++) {
                for (int k = 0; k < from.shown(); k++) {
                    double rate = delivered(plan.platforms().get(k), g);
                    if ((rate <= 0) != (pass == 0)) {
                        continue;
                    }
                    line(
                            graphics,
                            palette.group(g),
                            rate,
                            platformLeft(width) + columns.platform(),
                            from.y(k) + PLATFORM_HEIGHT / 2,
                            groupLeft(width) - GROUP_STOP_GAP - STOP,
                            to.y(g) + GROUP_HEIGHT / 2 - 2);
                }
            }
        }
    }

    private double delivered(Platform platform, int group) {
        for (Tick tick : platform.ticks()) {
            Double rate = tick.perSecond();
            if (tick.group() == group && rate != null && rate >= RailwayPlan.RATE_MIN) {
                return rate;
            }
        }
        double live =
                plan.groups().get(group).livePerSecond() / plan.platforms().size();
        return live >= RailwayPlan.RATE_MIN ? live : 0;
    }

    private static void line(
            GraphicsContext graphics, Color colour, double rate, double x1, double y1, double x2, double y2) {
        boolean idle = rate <= 0;
        graphics.setStroke(colour);
        graphics.setLineWidth(idle ? 2 : thickness(rate));
        graphics.setLineCap(idle ? StrokeLineCap.ROUND : StrokeLineCap.BUTT);
        graphics.setLineDashes(idle ? DOTS : WHOLE);
        double bend = (x2 - x1) * 0.5;
        graphics.beginPath();
        graphics.moveTo(x1, y1);
        graphics.bezierCurveTo(x1 + bend, y1, x2 - bend, y2, x2, y2);
        graphics.stroke();
        graphics.setLineDashes();
    }

    private void producer(GraphicsContext graphics, Palette palette, Producer producer, double y) {
        box(
                graphics,
                palette.get("raised"),
                palette.get(producer.rejected().isEmpty() ? "border-strong" : "bad"),
                SIDE,
                y,
                columns.producer(),
                PRODUCER_HEIGHT);
        left(
                graphics,
                Fonts.strong(13),
                palette.get("text"),
                producer.name(),
                SIDE + 16,
                y + 19,
                columns.producer() - 44);
        detail(graphics, palette, producer.line(), SIDE + 16, y + 38, columns.producer() - 28);
        stop(
                graphics,
                palette.get(!producer.rejected().isEmpty() ? "bad" : producer.flows() ? "accent" : "faint"),
                palette.get("surface"),
                SIDE + columns.producer(),
                y + PRODUCER_HEIGHT / 2);
    }

    private void platform(GraphicsContext graphics, Palette palette, Platform platform, double x, double y) {
        box(
                graphics,
                palette.get("raised"),
                palette.get(platform.sound() ? "border-strong" : "warn"),
                x,
                y,
                columns.platform(),
                PLATFORM_HEIGHT);
        String leader = columns.isNarrow() ? platform.node() : platform.node() + " · " + platform.copies();
        double room = columns.platform() - 34 - Ellipsis.width(leader, Fonts.text(12));
        String name = t("map.partition", platform.partition());
        left(
                graphics,
                Fonts.strong(13),
                palette.get("text"),
                Ellipsis.width(name, Fonts.strong(13)) <= room ? name : String.valueOf(platform.partition()),
                x + 16,
                y + 18,
                room);
        right(
                graphics,
                Fonts.text(12),
                palette.get(platform.sound() ? "muted" : "warn"),
                leader,
                x + columns.platform() - 16,
                y + 18);
        PlatformStrip.track(graphics, palette, x + 16, y + 33, columns.platform() - 32);
    }

    private void sequences(GraphicsContext graphics, Palette palette, Platform platform, double x, double y) {
        PlatformStrip.marks(graphics, palette, platform, x + 16, y + 33, columns.platform() - 32);
        if (platform.isEmpty()) {
            left(graphics, Fonts.text(11), palette.get("faint"), t("map.partition.empty"), x + 16, y + 53, 90);
            return;
        }
        left(
                graphics,
                Fonts.text(11),
                palette.get("faint"),
                Figures.count(platform.firstSequence()),
                x + 16,
                y + 53,
                90);
        right(
                graphics,
                Fonts.text(11),
                palette.get("faint"),
                Figures.count(platform.lastSequence()),
                x + columns.platform() - 16,
                y + 53);
    }

    private void group(GraphicsContext graphics, Palette palette, int index, double x, double y) {
        Group group = plan.groups().get(index);
        Color colour = palette.group(index);
        Color border = palette.get(group.warned() ? "warn" : "border-strong");
        box(graphics, palette.get("raised"), index == chosen ? colour : border, x, y, columns.group(), GROUP_HEIGHT);
        graphics.setFill(colour);
        graphics.fillRoundRect(x, y + 14, 4, GROUP_HEIGHT - 28, 3, 3);
        left(
                graphics,
                Fonts.strong(13),
                palette.get("text"),
                group.name(),
                x + 16,
                y + 19,
                columns.group() - besideName(group));
        right(graphics, Fonts.text(12), palette.get("muted"), group.members(), x + columns.group() - 12, y + 19);
        stop(graphics, colour, palette.get("surface"), x - GROUP_STOP_GAP, y + GROUP_HEIGHT / 2 - 2);
    }

    private void lag(GraphicsContext graphics, Palette palette, Group group, double x, double y) {
        left(
                graphics,
                Fonts.strong(15),
                palette.get(group.warned() ? "warn" : "text"),
                group.headline(),
                x + 16,
                y + 40,
                columns.group() - 28);
        double free = columns.group() - 36 - Ellipsis.width(group.headline(), Fonts.strong(15));
        if (!group.protocols().isEmpty() && Ellipsis.width(group.protocols(), Fonts.text(12)) <= free) {
            right(graphics, Fonts.text(12), palette.get("muted"), group.protocols(), x + columns.group() - 12, y + 40);
        }
        detail(graphics, palette, group.line(), x + 16, y + 60, columns.group() - 24);
    }

    /// Draws the last line of a box. It contains figures, so the font shrinks before the text is truncated.
    private static void detail(
            GraphicsContext graphics, Palette palette, String text, double x, double y, double maxWidth) {
        int size = DETAIL_FONT_SIZE;
        while (size > DETAIL_FONT_SIZE_MIN && Ellipsis.width(text, Fonts.text(size)) > maxWidth) {
            size--;
        }
        int lastPart = text.lastIndexOf(" · ");
        if (lastPart > 0 && Figures.isFigure(text) && Ellipsis.width(text, Fonts.text(size)) > maxWidth) {
            // Half a figure would mislead.
            detail(graphics, palette, text.substring(0, lastPart), x, y, maxWidth);
        } else {
            left(graphics, Fonts.text(size), palette.get("muted"), text, x, y, maxWidth);
        }
    }

    private static void box(
            GraphicsContext graphics, Color fill, Color border, double x, double y, double width, double height) {
        graphics.setFill(fill);
        graphics.fillRoundRect(x, y, width, height, 20, 20);
        graphics.setStroke(border);
        graphics.setLineWidth(1);
        graphics.setLineDashes();
        graphics.strokeRoundRect(x + 0.5, y + 0.5, width - 1, height - 1, 19, 19);
    }

    private static void stop(GraphicsContext graphics, Color colour, Color ground, double x, double y) {
        graphics.setFill(ground);
        graphics.fillOval(x - STOP, y - STOP, STOP * 2, STOP * 2);
        graphics.setStroke(colour);
        graphics.setLineWidth(4);
        graphics.setLineDashes();
        graphics.strokeOval(x - STOP + 1, y - STOP + 1, STOP * 2 - 2, STOP * 2 - 2);
    }

    private static void left(
            GraphicsContext graphics,
            javafx.scene.text.Font font,
            Color colour,
            String text,
            double x,
            double y,
            double room) {
        graphics.setFont(font);
        graphics.setFill(colour);
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setTextBaseline(VPos.CENTER);
        CanvasText.draw(graphics, text, x, y, room);
    }

    private static void right(
            GraphicsContext graphics, javafx.scene.text.Font font, Color colour, String text, double x, double y) {
        graphics.setFont(font);
        graphics.setFill(colour);
        graphics.setTextAlign(TextAlignment.RIGHT);
        graphics.setTextBaseline(VPos.CENTER);
        CanvasText.draw(graphics, text, x, y);
    }

    /// The strip of one platform: a track, what each group has in hand, and a tick where it stands.
    private static final class PlatformStrip {
        private static final double TRACK = 8;
        private static final double TICK = 18;

        private PlatformStrip() {}

        static void track(GraphicsContext graphics, Palette palette, double x, double y, double width) {
            graphics.setFill(palette.get("border-strong"));
            graphics.fillRoundRect(x, y, width, TRACK, TRACK, TRACK);
        }

        static void marks(
                GraphicsContext graphics, Palette palette, Platform platform, double x, double y, double width) {
            Long first = platform.firstSequence();
            Long last = platform.lastSequence();
            if (first == null || last == null) {
                return;
            }
            double free = x + width;
            for (Tick tick : nearestFirst(platform)) {
                Color colour = palette.group(tick.group());
                double settled = x + 2 + (width - 4) * part(first, last, tick.settled());
                double delivered = x + 2 + (width - 4) * part(first, last, tick.delivered());
                if (delivered - settled > 2) {
                    graphics.setFill(Color.color(colour.getRed(), colour.getGreen(), colour.getBlue(), 0.45));
                    graphics.fillRect(settled, y, delivered - settled, TRACK);
                }
                double at = Math.min(Math.floor(delivered - 1), free - 3);
                graphics.setFill(colour);
                graphics.fillRect(at, y + TRACK / 2 - TICK / 2, 3, TICK);
                free = at - 2;
            }
        }

        /// From the newest place to the oldest, so that ticks at one place stand side by side.
        private static List<Tick> nearestFirst(Platform platform) {
            return platform.ticks().stream()
                    .sorted(Comparator.comparingLong(Tick::delivered).reversed())
                    .toList();
        }

        private static double part(long first, long last, long sequence) {
            double span = Math.max(1.0, (double) last - first + 1);
            return Math.clamp((double) sequence - first + 1, 0, span) / span;
        }
    }
}
