package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Navigator;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.DialogService;
import dev.stationmaster.desktop.shell.Notices;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.collections.ListChangeListener;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

@IntegrationTest
class MessagesPaneTest {
    @TempDir
    Path folder;

    private Desk desk;
    private final FxTaskRunner runner = new FxTaskRunner();
    private final DialogService dialogs = new DialogService();
    private final Heads link = new Heads();
    private final MessagesModel model =
            new MessagesModel("orders", () -> link, new DirectTaskRunner(), Clock.systemUTC());

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @AfterEach
    void end() {
        runner.close();
    }

    @Test
    void aChosenMessageIsLoadedWholeOnceForAsLongAsItIsTheSame() throws Exception {
        TableView<?> table = Camera.onFx(this::open);
        select(table, 0);
        assertThat(link.loaded()).containsExactly("message 2");
        for (int refresh = 0; refresh < 3; refresh++) {
            Camera.onFx(this::refresh);
        }
        assertThat(link.loaded()).as("while its deliveries went on").containsExactly("message 2");

        select(table, 1);
        assertThat(link.loaded()).containsExactly("message 2", "message 1");

        link.storedMillis++;
        Camera.onFx(this::refresh);
        assertThat(link.loaded()).as("in a station made anew").containsExactly("message 2", "message 1", "message 1");
    }

    @Test
    void whatIsTypedIsCheckedExplainedAndSearched() throws Exception {
        TableView<?> table = Camera.onFx(this::open);
        Label wrong = (Label) Camera.find(table.getScene().getRoot(), "#messages-where-wrong");
        TextField where = (TextField) Camera.find(table.getScene().getRoot(), "#messages-where");
        select(table, 0);
        type(where, "amount > ");
        assertThat(wrong.isVisible()).isTrue();
        assertThat(wrong.getText()).contains("missing value after >");

        type(where, "head and amount > 100");
        assertThat(wrong.isVisible()).isFalse();
        Node why = Camera.find(table.getScene().getRoot(), "#inspect-why");
        assertThat(Camera.onFx(() -> why.lookupAll(".label")).stream().map(one -> ((Label) one).getText()))
                .contains("\"head\"", "amount > 100", "missing");

        assertThat(link.searched).isEmpty();
        Camera.onFx(() -> {
            ((Button) table.getScene().lookup("#act-read")).fire();
            return true;
        });
        assertThat(link.searched).containsOnly("\"head\" and amount > 100");
        Label progress = (Label) Camera.find(table.getScene().getRoot(), "#search-progress");
        assertThat(progress.getText()).isEqualTo("all 2 searched, 2 found");
    }

    /// 100,000 messages in five seconds. The window stays free for keys because it is
    /// given
    /// few rows, all at once, and lays out those that are seen.
    @Test
    void aBurstIsShownInPartAndTheWindowStaysFree() throws Exception {
        BusyStation busy = new BusyStation(1);
        MessagesModel burst = new MessagesModel("orders", () -> busy, new DirectTaskRunner(), busy.clock());
        busy.store(5_000);
        TableView<?> table = Camera.onFx(() -> open(burst));
        Label follow = (Label) Camera.find(table.getScene().getRoot(), "#messages-follow");
        AtomicInteger changes = new AtomicInteger();
        table.getItems().addListener((ListChangeListener<Object>) change -> changes.incrementAndGet());
        busy.handedOver();
        for (int second = 1; second <= 5; second++) {
            Camera.onFx(() -> {
                busy.store(20_000);
                burst.refresh();
                table.getScene().getRoot().layout();
                return true;
            });
            assertThat(follow.getText()).isEqualTo(Figures.count(20_000) + "/s, showing 1 in 100");
            assertThat(busy.handedOver()).isEqualTo(200);
            assertThat(changes.getAndSet(0)).isEqualTo(1);
            assertThat(table.getItems()).hasSize(200 + 200 * second);
            assertThat(table.lookupAll(".table-row-cell")).hasSizeLessThan(60);
        }
        press(table, KeyCode.SPACE);
        assertThat(burst.follows()).isFalse();
        Camera.onFx(() -> {
            busy.store(1_204);
            burst.refresh();
            return true;
        });
        assertThat(follow.getText()).isEqualTo("Paused, " + Figures.count(1_204) + " new");
        press(table, KeyCode.SPACE);
        assertThat(burst.follows()).isTrue();
    }

    /// The order is said, and what is not promised.
    @Test
    void theOrderIsExplained() throws Exception {
        TableView<?> table = Camera.onFx(this::open);
        Label order = (Label) Camera.find(table.getScene().getRoot(), "#messages-order");
        assertThat(order.getText()).isEqualTo("sorted by time stored");
        assertThat(order.getTooltip().getText()).contains("within a partition only");
    }

    private static void press(Node target, KeyCode code) throws Exception {
        Camera.onFx(() -> {
            target.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false));
            return true;
        });
    }

    @Test
    void xMarksRowsAndWhatIsMarkedIsDeletedOnceThatIsConfirmed() throws Exception {
        TableView<?> table = Camera.onFx(this::open);
        Button export = (Button) Camera.find(table.getScene().getRoot(), "#act-messages-export");
        Button delete = (Button) Camera.find(table.getScene().getRoot(), "#act-messages-delete");
        assertThat(export.getText()).isEqualTo("Export…");
        assertThat(delete.isVisible()).isFalse();
        clickOnMark(table);
        assertThat(export.getText()).isEqualTo("Export 1…");
        Camera.onFx(() -> {
            model.marks().clear();
            return true;
        });
        assertThat(export.getText()).isEqualTo("Export…");
        select(table, 0);
        assertThat(delete.getText()).isEqualTo("Delete 1…");
        press(table, false);
        select(table, 1);
        press(table, true);
        assertThat(List.of(export.getText(), delete.getText())).containsExactly("Export 2…", "Delete 2…");

        Camera.onFx(() -> {
            delete.fire();
            return true;
        });
        Node dialog = dialogs.node();
        assertThat(table.getScene().getFocusOwner()).isEqualTo(Camera.find(dialog, "#dialog-cancel"));
        Button act = (Button) Camera.find(dialog, "#dialog-act");
        assertThat(act.getText()).isEqualTo("Delete 2");
        assertThat(Camera.onFx(() -> dialog.lookupAll(".dialog-text")).stream().map(one -> ((Label) one).getText()))
                .singleElement()
                .asString()
                .startsWith("This permanently deletes 2 messages: 1/2, 1/1. Groups that");
        assertThat(link.calls).noneMatch(call -> call.startsWith("delete"));
        Camera.onFx(() -> {
            act.fire();
            return true;
        });
        assertThat(link.calls).filteredOn(call -> call.startsWith("delete")).hasSize(1);
        assertThat(export.getText()).isEqualTo("Export…");
        assertThat(table.getItems()).isEmpty();
    }

    private static void clickOnMark(TableView<?> table) throws Exception {
        Camera.onFx(() -> {
            Parent root = table.getScene().getRoot();
            root.applyCss();
            root.layout();
            Node mark = table.lookup(".mark");
            mark.fireEvent(click(mark));
            return true;
        });
    }

    private static MouseEvent click(Node node) {
        return new MouseEvent(
                node,
                node,
                MouseEvent.MOUSE_PRESSED,
                5,
                5,
                5,
                5,
                MouseButton.PRIMARY,
                1,
                false,
                false,
                false,
                false,
                true,
                false,
                false,
                true,
                false,
                true,
                null);
    }

    private static void press(TableView<?> table, boolean isShiftDown) throws Exception {
        Camera.onFx(() -> {
            table.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "x", "x", KeyCode.X, isShiftDown, false, false, false));
            return true;
        });
    }

    @Test
    void twoMessagesAreComparedAndEveryValueOfAHeaderIsShown() throws Exception {
        TableView<?> table = Camera.onFx(this::open);
        select(table, 0);
        Button compare = (Button) Camera.find(table.getScene().getRoot(), "#act-compare");
        assertThat(compare.getParent().isVisible())
                .as("nothing to compare with")
                .isFalse();
        select(table, 1);
        assertThat(compare.getParent().isVisible()).isTrue();
        assertThat(compare.getText()).isEqualTo("Compare with 1 · 2 (Ctrl+D)");
        Camera.onFx(() -> {
            KeyEvent key = new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.D, false, true, false, false);
            Event.fireEvent(table, key);
            return true;
        });
        Awaitility.await().until(() -> Camera.onFx(() -> desk.dialogs().open()));
        assertThat(Camera.onFx(() -> desk.dialogs().node().lookupAll(".label").stream()
                        .map(one -> ((Label) one).getText())
                        .toList()))
                .contains("Compare partition 1 · 2 with partition 1 · 1");
        Camera.onFx(() -> {
            ((ButtonBase) table.getScene().lookup("#inspect-headers")).fire();
            table.getScene().getRoot().applyCss();
            table.getScene().getRoot().layout();
            return true;
        });
        assertThat(Camera.onFx(() -> table.getScene().getRoot().lookupAll(".pair-row .label").stream()
                        .map(one -> ((Label) one).getText())
                        .toList()))
                .containsExactly("trace", "one", "region", "eu", "trace", "two");
    }

    private static void type(TextField field, String text) throws Exception {
        Camera.onFx(() -> {
            field.setText(text);
            return true;
        });
    }

    private TableView<?> open() {
        return open(model);
    }

    private TableView<?> open(MessagesModel model) {
        desk = new Desk(
                new Session(),
                new Navigator(new Place.Stations()),
                dialogs,
                new Notices(),
                new Theme(Tone.DARK),
                runner,
                Preferences.read(folder.resolve("preferences")));
        StationModel station = new StationModel("orders", () -> link, new DirectTaskRunner(), Clock.systemUTC());
        MessagesPane pane = new MessagesPane(desk, new Lifetime(), station, model, Optional.empty());
        model.refresh();
        return (TableView<?>) new Camera(new StackPane(pane.node(), dialogs.node()), desk.theme(), 900, 700)
                .scene()
                .lookup("#messages-table");
    }

    private boolean refresh() {
        model.refresh();
        return true;
    }

    private static void select(TableView<?> table, int row) throws Exception {
        Camera.onFx(() -> {
            table.getSelectionModel().clearAndSelect(row);
            return row;
        });
    }

    /// Two messages, of which only the heads come; their deliveries stand differently each time.
    private static final class Heads extends PreviewLink {
        private long storedMillis = NOW;
        private final List<String> searched = new ArrayList<>();
        private int asked;

        List<String> loaded() {
            return calls.stream().filter(call -> call.startsWith("message ")).toList();
        }

        @Override
        public MessagesView messages(String station, MessageQuery query) {
            asked++;
            if (query.isSearch()) {
                searched.add(query.where());
            }
            return new MessagesView(
                    List.of(message(2, true), message(1, true)),
                    null,
                    query.isSearch() ? new MessagesView.Searched(2, null) : null);
        }

        @Override
        public Message message(String station, int partition, long sequence) {
            calls.add("message " + sequence);
            return message(sequence, false);
        }

        private Message message(long sequence, boolean truncated) {
            return new Message(
                    1,
                    sequence,
                    storedMillis,
                    "checkout",
                    5000,
                    List.of(new Header("trace", "one"), new Header("region", "eu"), new Header("trace", "two")),
                    truncated ? "aGVhZA==" : "aGVhZCBhbmQgdGhlIHJlc3Q=",
                    truncated,
                    List.of(new Delivery("group-" + asked, "inflight")));
        }
    }
}
