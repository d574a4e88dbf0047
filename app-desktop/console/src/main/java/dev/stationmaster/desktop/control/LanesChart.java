package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Cursor;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;

/// Deliveries as marks on lanes, the newest at the right. The user scrolls and zooms through time, and inspects or
/// opens a mark, with the mouse or the keyboard.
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

        public String word() {
            return t("lanes." + name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    /// What the horizontal distance between marks stands for.
    public enum Axis {
        DELIVERY,
        TIME
    }

    /// @param sequence of the message, null for one that is undelivered
    /// @param deliveries including this one
    /// @param member `""` if unknown
    /// @param note the finding about it, `""` for none
    public record Mark(
            Stop stop,
            int partition,
            @Nullable Long sequence,
            int deliveries,
            String member,
            String note,
            long atMillis) {
        private boolean isSameDelivery(Mark other) {
            return partition == other.partition
                    && Objects.equals(sequence, other.sequence)
                    && deliveries == other.deliveries
                    && atMillis == other.atMillis;
        }
    }

    /// @param marks oldest first, then the undelivered ones
    public record Lane(String name, List<Mark> marks) {
        public Lane {
            marks = List.copyOf(marks);
        }
    }

    /// A vertical line across all lanes.
    public record Event(long atMillis, String text) {}

    /// The mark under the pointer or the keyboard cursor.
    private record Selection(int lane, int index, Mark mark) {}

    private static final double ZOOM_STEP = 1.6;
    private static final double PAGE = 0.8;
    private static final double HOVER_REACH = 20;
    private static final double CARD_WIDTH_MAX = 440;

    private final LanesScene scene = new LanesScene();
    private final LanesLegend legend;
    private final Label card = Labels.paragraph("", "lanes-card");
    private Function<Mark, String> describe = _ -> "";
    private Consumer<Mark> open = _ -> {};
    private Runnable viewChanged = () -> {};
    private String groupToken = "accent";
    private String disorderToken = "muted";
    private @Nullable Selection inspected;

    /// The events under the pointer, shown while it is not on a mark.
    private String hint = "";

    private Point2D pointer = Point2D.ZERO;

    public LanesChart(Lifetime life, Theme theme) {
        super(life, theme);
        legend = new LanesLegend(life, theme);
        setId("lanes");
        setMinHeight(LanesScene.TOP + MAIN_PLOT_HEIGHT + LanesScene.AXIS_HEIGHT);
        setAccessibleHelp(t("lanes.help"));
        focusTraversableProperty().bind(tabularProperty().not());
        card.setId("lanes-card");
        card.setMouseTransparent(true);
        card.setVisible(false);
        overlay(card);
        addEventHandler(KeyEvent.KEY_PRESSED, asChart(this::onKey));
        addEventHandler(ScrollEvent.SCROLL, asChart(this::onScroll));
        addEventHandler(MouseEvent.MOUSE_MOVED, asChart(this::onMove));
        addEventHandler(MouseEvent.MOUSE_PRESSED, asChart(this::onPress));
        addEventHandler(MouseEvent.MOUSE_DRAGGED, asChart(this::onDrag));
        addEventHandler(MouseEvent.MOUSE_CLICKED, asChart(this::onClick));
        setOnZoom(asChart(event -> zoomAt(event.getZoomFactor(), event.getX())));
        setOnMouseExited(_ -> clearInspection());
        life.follow(focusedProperty(), _ -> clearInspection());
    }

    private <E extends javafx.event.Event> EventHandler<E> asChart(Consumer<E> handler) {
        return event -> {
            if (!tabularProperty().get()) {
                handler.accept(event);
            }
        };
    }

    /// @param describeMark the text beside an inspected mark; asked again after [#refreshCard]
    /// @param onViewChanged runs after the user has scrolled, zoomed, or changed the inspected mark
    public void setHandlers(Function<Mark, String> describeMark, Consumer<Mark> openMark, Runnable onViewChanged) {
        describe = describeMark;
        open = openMark;
        viewChanged = onViewChanged;
    }

    @Override
    Rectangle2D plotArea() {
        return new Rectangle2D(0, LanesScene.TOP, getWidth(), getHeight() - LanesScene.TOP - LanesScene.AXIS_HEIGHT);
    }

    public LanesLegend legend() {
        return legend;
    }

    /// @param events oldest first
    /// @param token of the group's color
    /// @param isBroken whether a guarantee was violated; with several members, acks out of order are normal
    public void show(List<Lane> lanes, List<Event> events, Axis axis, String token, boolean isBroken) {
        scene.set(lanes, events, axis);
        inspected = inspected == null ? null : find(inspected.mark());
        groupToken = token;
        disorderToken = isBroken ? "bad" : "muted";
        legend.setColors(groupToken, disorderToken);
        setAccessibleText(sentence());
        updateCard();
        redrawIfChanged(List.of(scene.lanes(), List.copyOf(events), axis, token, isBroken, card.getText()));
    }

    private @Nullable Selection find(Mark wanted) {
        for (int lane = 0; lane < scene.lanes().size(); lane++) {
            List<Mark> marks = scene.layout().marks(lane);
            for (int i = 0; i < marks.size(); i++) {
                if (marks.get(i).isSameDelivery(wanted)) {
                    return new Selection(lane, i, marks.get(i));
                }
            }
        }
        return null;
    }

    /// False while the user has scrolled back or inspects a mark; new deliveries would then move what they look at.
    public boolean isFollowing() {
        return inspected == null && scene.viewport().isAtNewest();
    }

    /// Whether earlier deliveries are needed to fill the chart or to scroll further back.
    public boolean isNearOldest() {
        return scene.viewport().isNearOldest();
    }

    /// The time of the newest mark, 0 if there is none.
    public long newestMillis() {
        return scene.layout().newestMillis();
    }

    /// Positive values scroll back in time.
    public void scrollPages(int pages) {
        LaneViewport viewport = scene.viewport();
        scroll(pages * PAGE * (viewport.right() - viewport.left()));
    }

    /// Positive values zoom in: on the inspected mark, on the newest while following, otherwise on the middle.
    public void zoom(int steps) {
        LaneViewport viewport = scene.viewport();
        double middle = viewport.isAtNewest() ? viewport.right() : (viewport.left() + viewport.right()) / 2;
        zoomAt(Math.pow(ZOOM_STEP, steps), inspected == null ? middle : x(inspected));
    }

    public void showNewest() {
        scene.viewport().moveTo(0);
        inspect(null);
    }

    /// @return whether a mark was inspected
    public boolean clearInspection() {
        boolean wasInspected = inspected != null;
        if (wasInspected || !hint.isEmpty()) {
            inspect(null);
        }
        return wasInspected;
    }

    public void refreshCard() {
        updateCard();
        redraw();
    }

    private void updateCard() {
        card.setText(VisibleText.lines(inspected == null ? hint : describe.apply(inspected.mark())));
        card.setVisible(!card.getText().isEmpty());
        if (inspected != null && isFocused()) {
            setAccessibleText(card.getText());
        }
    }

    private void scroll(double pixels) {
        scene.viewport().scroll(pixels);
        inspect(null);
    }

    private void zoomAt(double factor, double x) {
        LaneViewport viewport = scene.viewport();
        viewport.zoom(factor, Math.clamp(x, viewport.left(), viewport.right()));
        inspect(inspected != null && scene.isInView(x(inspected)) ? inspected : null);
    }

    private void inspect(@Nullable Selection next) {
        inspected = next;
        hint = "";
        refreshCard();
        viewChanged.run();
    }

    private double x(Selection mark) {
        return scene.viewport().x(scene.layout().age(mark.lane(), mark.index()));
    }

    private @Nullable Selection nearest(int lane, double age) {
        int index = scene.layout().nearest(lane, age);
        return index < 0 ? null : at(lane, index);
    }

    private Selection at(int lane, int index) {
        return new Selection(lane, index, scene.layout().marks(lane).get(index));
    }

    private @Nullable Selection markAt(double x, double y) {
        int lane = scene.laneAt(y);
        Selection near = lane < 0 || scene.isOverNames(x)
                ? null
                : nearest(lane, scene.viewport().age(x));
        return near != null && scene.isInView(x(near)) && Math.abs(x(near) - x) <= HOVER_REACH ? near : null;
    }

    private void onMove(MouseEvent event) {
        pointer = new Point2D(event.getX(), event.getY());
        Selection mark = markAt(event.getX(), event.getY());
        String text = String.join("\n", scene.eventsAt(event.getX()));
        setCursor(mark == null ? null : Cursor.HAND);
        if (!Objects.equals(mark, inspected) || (mark == null && !text.equals(hint))) {
            inspect(mark);
            hint = text;
            refreshCard();
        }
    }

    private void onPress(MouseEvent event) {
        pointer = new Point2D(event.getX(), event.getY());
        requestFocus();
    }

    private void onDrag(MouseEvent event) {
        if (event.isStillSincePress()) {
            return;
        }
        int rows = (int) ((pointer.getY() - event.getY()) / scene.laneHeight());
        scene.scrollLanes(rows);
        scroll(event.getX() - pointer.getX());
        pointer = new Point2D(event.getX(), pointer.getY() - rows * scene.laneHeight());
    }

    private void onClick(MouseEvent event) {
        Selection mark = markAt(event.getX(), event.getY());
        if (mark != null && event.getButton() == MouseButton.PRIMARY && event.isStillSincePress()) {
            open.accept(mark.mark());
        }
    }

    private void onScroll(ScrollEvent event) {
        if (event.isShortcutDown()) {
            zoomAt(Math.pow(ZOOM_STEP, event.getDeltaY() / 80), event.getX());
        } else if (scene.isOverNames(event.getX())) {
            scene.scrollLanes((int) -Math.signum(event.getDeltaY()));
            inspect(null);
        } else {
            scroll(2 * (event.getDeltaX() + event.getDeltaY()));
        }
        event.consume();
    }

    private void onKey(KeyEvent event) {
        switch (event.getCode()) {
            case LEFT -> moveCursor(0, -1);
            case RIGHT -> moveCursor(0, 1);
            case UP -> moveCursor(-1, 0);
            case DOWN -> moveCursor(1, 0);
            case PAGE_UP -> scrollPages(1);
            case PAGE_DOWN -> scrollPages(-1);
            case HOME -> scroll(Double.MAX_VALUE);
            case END -> showNewest();
            case PLUS, ADD, EQUALS -> zoom(1);
            case MINUS, SUBTRACT -> zoom(-1);
            case ENTER -> {
                if (inspected != null) {
                    open.accept(inspected.mark());
                }
            }
            default -> {
                return;
            }
        }
        event.consume();
    }

    /// The first key selects the rightmost mark of the first lane that has any; lanes without marks are skipped.
    private void moveCursor(int lanes, int marks) {
        Selection from = inspected;
        Selection next = null;
        if (from != null && marks != 0) {
            int last = scene.layout().marks(from.lane()).size() - 1;
            next = at(from.lane(), Math.clamp((long) from.index() + marks, 0, last));
        } else {
            LaneViewport viewport = scene.viewport();
            double age = viewport.age(from == null ? viewport.right() : x(from));
            int step = from == null ? 1 : lanes;
            int lane = from == null ? 0 : from.lane() + step;
            for (; next == null && lane >= 0 && lane < scene.lanes().size(); lane += step) {
                next = nearest(lane, age);
            }
        }
        if (next != null) {
            scene.revealLane(next.lane());
            scene.viewport().reveal(scene.layout().age(next.lane(), next.index()));
            inspect(next);
        }
    }

    /// How many marks there are of each kind.
    private String sentence() {
        List<Stop> all = scene.lanes().stream()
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
        for (Lane lane : scene.lanes()) {
            for (Mark mark : lane.marks().reversed()) {
                rows.add(List.of(
                        String.valueOf(mark.partition()),
                        Figures.count(mark.sequence()),
                        mark.stop().word(),
                        mark.deliveries() == 0 ? Figures.UNKNOWN : String.valueOf(mark.deliveries()),
                        mark.member().isEmpty() ? Figures.UNKNOWN : GroupLabel.ofProducer(mark.member()),
                        mark.note(),
                        mark.sequence() == null ? Figures.UNKNOWN : Figures.timeMillis(mark.atMillis()),
                        lane.name()));
            }
        }
        return Facts.of(
                List.of(
                        Facts.Column.text(t("group.partition"), 70),
                        Facts.Column.figure(t("group.sequence"), 100),
                        Facts.Column.text(t("lanes.state"), 170),
                        Facts.Column.figure(t("group.delivery"), 80),
                        Facts.Column.text(t("group.member"), 140),
                        Facts.Column.text(t("order.finding"), 200),
                        Facts.Column.text(t("order.when"), 116),
                        Facts.Column.text(t("lanes.lane"), 100)),
                rows);
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        LanePainter painter = new LanePainter(graphics, palette, groupToken, disorderToken);
        scene.resize(width, height);
        scene.draw(painter);
        if (inspected != null) {
            painter.focusRing(x(inspected), scene.y(inspected.lane()));
        }
    }

    /// Places the card beside its mark, on the side that has more room.
    @Override
    void layOver(Theme theme, double width, double height) {
        if (!card.isVisible()) {
            return;
        }
        Point2D anchor = inspected == null ? pointer : new Point2D(x(inspected), scene.y(inspected.lane()));
        double room = Math.max(anchor.getX(), width - anchor.getX()) - 24;
        double cardWidth = Math.min(Math.min(CARD_WIDTH_MAX, room), Math.ceil(card.prefWidth(-1)));
        double cardHeight = Math.ceil(card.prefHeight(cardWidth));
        card.resizeRelocate(
                Math.rint(anchor.getX() > width / 2 ? anchor.getX() - 18 - cardWidth : anchor.getX() + 18),
                Math.rint(Math.min(Math.max(2, anchor.getY() - cardHeight / 2), height - cardHeight - 2)),
                cardWidth,
                cardHeight);
    }
}
