package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.station.Following.Pace;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.List;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

/// New messages in the list, as somebody looks at it second after second.
class FollowingTest {
    private BusyStation station = new BusyStation(1);
    private MessagesModel model = model();

    private MessagesModel model() {
        return new MessagesModel("orders", () -> station, new DirectTaskRunner(), station.clock());
    }

    private void second(int messages) {
        station.store(messages);
        model.refresh();
    }

    private List<Message> rows() {
        return model.state().best().orElseThrow().messages();
    }

    @Test
    void newMessagesComeOnTopOfThoseSeenBefore() {
        second(500);
        second(150);
        second(120);
        assertThat(model.pace()).isEqualTo(new Pace(120, 1, 0, 0));
        assertThat(rows()).hasSize(200 + 150 + 120).doesNotHaveDuplicates();
        assertThat(rows()).isSortedAccordingTo((one, other) -> Long.compare(other.storedMillis(), one.storedMillis()));
    }

    @Test
    void whatCameInTwoSecondsIsShownWhole() {
        second(500);
        station.store(190);
        second(190);
        assertThat(model.pace()).isEqualTo(new Pace(190, 1, 0, 0));
        assertThat(rows()).hasSize(200 + 380);
    }

    @Test
    void olderMessagesThatALateRefreshLoadsAreNotCountedAsNew() {
        second(500);
        model.pause();
        station.store(0);
        second(4);

        assertThat(model.pace()).isEqualTo(new Pace(2, 1, 4, 0));
    }

    @Test
    void theOldestRowsLeave() {
        for (int i = 0; i < 60; i++) {
            second(200);
        }
        assertThat(rows()).hasSize(Following.ROWS_MAX);
        assertThat(rows().getFirst().storedMillis()).isEqualTo(BusyStation.NOW + 60 * 200 - 1);
    }

    @Test
    void aListThatStandsStillCountsAndLosesNothing() {
        second(500);
        List<Message> seen = rows();
        model.pause();
        second(100);
        second(140);
        assertThat(model.follows()).isFalse();
        assertThat(model.pace().waiting()).isEqualTo(240);
        assertThat(rows()).isEqualTo(seen);
        model.goOn();
        assertThat(model.follows()).isTrue();
        assertThat(rows()).hasSize(200 + 240);
        assertThat(model.pace().waiting()).isZero();
    }

    @Test
    void choosingAMessageStopsTheList() {
        second(500);
        List<Message> seen = rows();
        model.chosenProperty().set(MessagesModel.Key.of(seen.get(7)));
        second(100);
        assertThat(rows()).isEqualTo(seen);
        assertThat(model.pace().waiting()).isEqualTo(100);
        model.chosenProperty().set(null);
        second(10);
        assertThat(rows()).hasSize(200 + 110);
    }

    @Test
    void aPurgedStationIsEmptyAndOneMadeAnewBegins() {
        second(500);
        station = new BusyStation(1);
        model.refresh();
        assertThat(rows()).isEmpty();
        second(30);
        assertThat(rows()).hasSize(30);
        assertThat(model.pace().oneIn()).isEqualTo(1);
    }

    @Test
    void aSearchGoesOnWithWhatIsStoredLater() {
        station = new BusyStation(10);
        model = model();
        station.store(500);
        model.read(0, "newest", "amount > 100");
        assertThat(rows()).isEmpty();
        second(300);
        assertThat(rows())
                .extracting(Message::storedMillis)
                .startsWith(BusyStation.NOW + 790)
                .hasSize(30);
        second(300);
        assertThat(rows())
                .extracting(Message::storedMillis)
                .startsWith(BusyStation.NOW + 1_090)
                .hasSize(60);
        assertThat(model.pace()).isEqualTo(new Pace(30, 1, 0, 0));
    }

    /// 20,000 a second of which every second one matches: 200 of 10,000 are shown.
    @Test
    void aSearchWithTooManyMatchesShowsSomeAndSaysHowMany() {
        station = new BusyStation(2);
        model = model();
        model.read(0, "newest", "amount > 100");
        for (int i = 0; i < 3; i++) {
            second(20_000);
            assertThat(model.pace().oneIn()).isEqualTo(50);
            assertThat(model.pace().perSecond()).isCloseTo(10_000, Percentage.withPercentage(1));
        }
        assertThat(rows()).hasSize(600);
    }

    /// It gets 8,000 messages further each second, and finds the only match once it is there.
    @Test
    void aRareMatchIsFoundHoweverMuchCame() {
        station = new BusyStation(30_000);
        model = model();
        station.store(10);
        model.read(0, "newest", "amount > 100");
        second(40_000);
        assertThat(rows()).isEmpty();
        assertThat(model.pace().behind()).isEqualTo(32_000);
        for (int i = 0; i < 4; i++) {
            second(0);
        }
        assertThat(rows()).extracting(Message::storedMillis).containsExactly(BusyStation.NOW + 30_000);
    }
}
