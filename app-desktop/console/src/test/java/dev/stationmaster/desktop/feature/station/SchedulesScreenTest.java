package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.masking.MaskedViews;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewSchedules;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.gateway.contract.SchedulesView.Schedule;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class SchedulesScreenTest {
    private static final String SCREEN = "#screen-station-scheduled";

    private final PreviewLink link = new PreviewLink();
    private OffscreenConsole console;
    private Keyboard keyboard;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        console = new OffscreenConsole(link, folder);
        keyboard = new Keyboard(console);
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void aScheduleIsInspectedAndCanceledByKeyboard() throws Exception {
        go(new Place.Station("orders"));
        keyboard.activate("tab-scheduled");
        assertThat(texts(SCREEN))
                .contains("4 pending schedules", "once", "0 0 9 * * mon-fri (Europe/Berlin)")
                .as("an unknown next time")
                .containsSequence("3/77", "–");

        keyboard.tabTo("schedules");
        keyboard.press(KeyCode.END);
        keyboard.activate("inspect-headers");
        assertThat(texts("#inspector")).containsSequence("Nats-Schedule", "0 0 9 * * mon-fri");

        keyboard.tabTo("schedules");
        keyboard.press(KeyCode.DELETE);
        assertThat(keyboard.focusedId()).isEqualTo("dialog-cancel");
        assertThat(texts(".dialog")).contains("Delete schedule 1/8215 of orders?");
        assertThat(link.schedules.pending).hasSize(4);
        keyboard.activate("dialog-act");

        assertThat(link.schedules.pending).extracting(Schedule::sequence).containsExactly(77L, 12_388L, 9_104L);
        assertThat(texts(SCREEN)).contains("3 pending schedules", "Select a schedule to view its message.");
    }

    @Test
    void payloadsAreListedAndSendNowSaysWhatBecomesOfTheSchedule() throws Exception {
        go(new Place.Scheduled("orders"));
        assertThat(texts("#schedules")).contains("{\"order\":9104,\"action\":\"remind\"}");
        keyboard.tabTo("schedules");
        keyboard.press(KeyCode.END);
        keyboard.activate("act-schedule-send");
        assertThat(texts(".dialog")).anyMatch(text -> text.startsWith("An extra message is published now."));
        keyboard.activate("dialog-cancel");

        keyboard.tabTo("schedules");
        keyboard.press(KeyCode.UP);
        keyboard.activate("act-schedule-send");
        assertThat(texts(".dialog")).anyMatch(text -> text.endsWith("and the schedule ends."));
        keyboard.activate("dialog-act");

        assertThat(link.calls)
                .filteredOn(call -> call.startsWith("send"))
                .containsExactly("send schedule orders 1/9104");
        assertThat(texts(SCREEN)).contains("3 pending schedules");
    }

    @Test
    void maskedFieldsAreMaskedInTheList() {
        assertThat(MaskedViews.wrap(link, new FieldMask(List.of("action")))
                        .schedules("orders", 0, 1)
                        .schedules()
                        .getFirst()
                        .preview())
                .contains("{\"order\":77,\"action\":\"" + FieldMask.MARK + "\"}");
    }

    @Test
    void aHeldScheduleShowsWhyInPlaceOfItsNextTime() throws Exception {
        link.schedules.pending.add(Schedule.builder()
                .partition(1)
                .sequence(5)
                .schedule("@daily")
                .nextMillis(PreviewLink.NOW)
                .holdReason("its author, user ann, does not exist")
                .build());
        go(new Place.Scheduled("orders"));
        keyboard.tabTo("schedules");
        keyboard.press(KeyCode.END);

        assertThat(texts(SCREEN)).containsSequence("1/5", "held");
        assertThat(texts("#inspector"))
                .contains("This schedule does not publish: its author, user ann, does not exist");
    }

    @Test
    void aPageWhoseSchedulesAreGoneFallsBackToTheLastOne() throws Exception {
        link.schedules.pending.addAll(IntStream.range(0, 197)
                .mapToObj(sequence -> PreviewSchedules.schedule(4, sequence, "@daily", "", PreviewLink.NOW))
                .toList());
        go(new Place.Scheduled("orders"));
        keyboard.activate("act-next-page");
        keyboard.activate("act-next-page");
        assertThat(texts("#schedules-summary")).containsExactly("201–201 of 201");

        link.schedules.pending.removeLast();
        keyboard.press(KeyCode.F5);
        assertThat(texts("#schedules-summary")).containsExactly("101–200 of 200");
    }

    @Test
    void noSchedulesAreClaimedOnlyIfEveryPartitionResponded() throws Exception {
        link.schedules.pending.clear();
        link.schedules.missing = List.of(2);
        go(new Place.Scheduled("orders"));
        assertThat(texts(SCREEN))
                .anyMatch(text -> text.startsWith("No response from partition 2"))
                .noneMatch(text -> text.contains("0 pending") || text.equals("No messages are scheduled."));

        link.schedules.missing = List.of();
        keyboard.press(KeyCode.F5);
        assertThat(texts(SCREEN)).contains("No messages are scheduled.");
    }

    @Test
    void aFailedListIsNotShownAsEmpty() throws Exception {
        link.down = true;
        go(new Place.Scheduled("orders"));
        assertThat(texts(SCREEN)).contains("Retry").doesNotContain("No messages are scheduled.");
    }

    private void go(Place place) throws Exception {
        console.act(() -> console.desk().navigator().go(place));
    }

    private List<String> texts(String selector) throws Exception {
        Node root = console.find(selector);
        return Camera.onFx(() -> TextAudit.visibleNodes(root)
                .filter(node -> node instanceof Labeled labeled && labeled.getText() != null)
                .map(node -> ((Labeled) node).getText())
                .toList());
    }
}
