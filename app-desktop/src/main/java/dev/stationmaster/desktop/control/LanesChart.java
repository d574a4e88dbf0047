package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/// Deliveries as stops on lines, one line a partition or a member, in the order in which they were made; the newest
/// are at the right. What is out of order stands out and says why.
public final class LanesChart extends CanvasControl {
    /// What a delivery came to.
    public enum Stop {
        SETTLED,
        IN_HAND,
        WAITING,
        /// Nobody settled it, and it comes or came again.
        AGAIN,
        /// It came again, after newer ones.
        LATE,
        /// It was settled after a newer one.
        OUT_OF_ORDER,
        GIVEN_UP;

        private String word() {
            return t("lanes." + name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    /// @param sequence of the message, null for one that waits
    /// @param deliveries how often it was delivered then
    /// @param member that got it, `""` where that is not known
    /// @param note what is wrong with it, `""` for nothing; the newest of a lane stands below its mark
    public record Mark(Stop stop, int partition, @Nullable Long sequence, int deliveries, String member, String note) {}

    public record Lane(String name, List<Mark> marks) {
        public Lane {
            marks = List.copyOf(marks);
        }
    }

    private static final double PITCH = 26;
    private static final double LEFT = 46;
    private static final double NAME_LEFT = 14;
    private static final double NAME_MAX = 120;
    private static final double RIGHT = 22;
    private static final double RADIUS = 5.5;
    private static final double SIGN = 9;

    private List<Lane> lanes = List.of();
    private String colour = "accent";
    private String disorder = "muted";

    public LanesChart(Lifetime life, Theme theme) {
        super(life, theme);
        setMinHeight(90);
    }

    /// @param token of the group's colour
    /// @param isBroken whether order was promised that did not hold; with several members, disorder is usual
    public void show(List<Lane> shown, String token, boolean isBroken) {
        lanes = List.copyOf(shown);
        colour = token;
        disorder = isBroken ? "bad" : "muted";
        setAccessibleText(sentence());
        redraw();
    }

    /// How many marks there are of each kind.
    private String sentence() {
        List<Stop> all = lanes.stream()
                .flatMap(lane -> lane.marks().stream())
                .map(Mark::stop)
                .toList();
        String kinds = Stream.of(Stop.values())
                .filter(all::contains)
                .map(stop -> t("lanes.count", Figures.count((long) Collections.frequency(all, stop)), stop.word()))
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? t("chart.nothing") : t("lanes.summary", kinds);
    }

    /// Lane by lane, the newest first.
    @Override
    public Facts facts() {
        List<List<String>> rows = new ArrayList<>();
        for (Lane lane : lanes) {
            for (Mark mark : lane.marks().reversed()) {
                rows.add(List.of(
                        String.valueOf(mark.partition()),
                        Figures.count(mark.sequence()),
                        mark.stop().word(),
                        mark.deliveries() == 0 ? Figures.UNKNOWN : String.valueOf(mark.deliveries()),
                        mark.member().isEmpty() ? Figures.UNKNOWN : mark.member(),
                        mark.note()));
            }
        }
        return Facts.of(
                List.of(
                        Facts.Column.text(t("group.partition"), 70),
                        Facts.Column.figure(t("group.sequence"), 100),
                        Facts.Column.text(t("lanes.state"), 170),
                        Facts.Column.figure(t("group.delivery"), 80),
                        Facts.Column.text(t("group.member"), 140),
                        Facts.Column.text(t("order.finding"), 200)),
                rows);
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        double widest = lanes.stream()
                .mapToDouble(lane -> Ellipsis.width(lane.name(), Fonts.strong(13)))
                .max()
                .orElse(0);
        double left = Math.max(LEFT, NAME_LEFT + Math.min(NAME_MAX, widest) + 12);
        int room = (int) Math.max(1, (width - left - RIGHT) / PITCH);
        double pitch = height / Math.max(1, lanes.size());
        for (int i = 0; i < lanes.size(); i++) {
            Lane lane = lanes.get(i);
            double y = Math.floor(pitch * i + pitch / 2) - 4;
            graphics.setStroke(palette.get("border-strong"));
            graphics.setLineWidth(2);
            graphics.strokeLine(left, y, width - RIGHT, y);
            String name = Ellipsis.fit(lane.name(), Fonts.strong(13), NAME_MAX);
            text(graphics, Fonts.strong(13), palette.get("text"), name, NAME_LEFT, y);
            List<Mark> marks = lane.marks()
                    .subList(
                            Math.max(0, lane.marks().size() - room),
                            lane.marks().size());
            int noted = -1;
            for (int at = 0; at < marks.size(); at++) {
                mark(graphics, palette, marks.get(at), left + 16 + at * PITCH, y);
                noted = marks.get(at).note().isEmpty() ? noted : at;
            }
            // There is room for one.
            if (noted >= 0) {
                note(graphics, palette, marks.get(noted), left + 16 + noted * PITCH, y, width);
            }
        }
    }

    private void mark(GraphicsContext graphics, Palette palette, Mark mark, double x, double y) {
        Color own = palette.get(colour);
        Color ground = palette.get("surface");
        switch (mark.stop()) {
            case SETTLED -> dot(graphics, own, own, x, y);
            case IN_HAND -> {
                dot(graphics, own, ground, x, y);
                graphics.setFill(own);
                graphics.fillArc(
                        x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS, 90, 180, javafx.scene.shape.ArcType.CHORD);
            }
            case WAITING -> dot(graphics, palette.get("faint"), ground, x, y);
            case AGAIN -> dot(graphics, palette.get("warn"), ground, x, y);
            case GIVEN_UP -> sign(graphics, palette.get("bad"), ground, "×", x, y);
            case LATE -> sign(graphics, palette.get("warn"), ground, "↻", x, y);
            case OUT_OF_ORDER -> sign(graphics, palette.get(disorder), ground, "⇄", x, y);
        }
    }

    private void note(GraphicsContext graphics, Palette palette, Mark mark, double x, double y, double width) {
        boolean isRight = x > width * 0.6;
        graphics.setFont(Fonts.text(11));
        graphics.setFill(palette.get(mark.stop() == Stop.LATE ? "warn" : disorder));
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setTextAlign(isRight ? TextAlignment.RIGHT : TextAlignment.LEFT);
        graphics.fillText(mark.note(), x + (isRight ? SIGN : -SIGN), y + 20);
    }

    private static void dot(GraphicsContext graphics, Color edge, Color fill, double x, double y) {
        graphics.setFill(fill);
        graphics.fillOval(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS);
        graphics.setStroke(edge);
        graphics.setLineWidth(2);
        graphics.strokeOval(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS);
    }

    private static void sign(GraphicsContext graphics, Color fill, Color ink, String sign, double x, double y) {
        graphics.setFill(fill);
        graphics.fillRoundRect(x - SIGN, y - SIGN, 2 * SIGN, 2 * SIGN, 7, 7);
        graphics.setFill(ink);
        graphics.setFont(Fonts.strong(12));
        graphics.setTextAlign(TextAlignment.CENTER);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.fillText(sign, x, y);
    }

    private static void text(
            GraphicsContext graphics, javafx.scene.text.Font font, Color colour, String text, double x, double y) {
        graphics.setFont(font);
        graphics.setFill(colour);
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.fillText(VisibleText.line(text), x, y);
    }
}
