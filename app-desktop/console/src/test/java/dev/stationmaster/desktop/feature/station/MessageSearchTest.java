package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.station.MessageSearch.Progress;
import dev.stationmaster.desktop.feature.station.MessageSearch.Standing;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Searches of the console against a cluster that answers page by page: criteria 5 and 6.
class MessageSearchTest {
    private static final int PAGES = 5;

    /// Each page looks at 1,000 messages and finds one, the last finds none.
    private static final class Pages extends PreviewLink {
        private int silentAt = -1;

        @Override
        public MessagesView messages(String station, MessageQuery query) {
            int page = query.from().equals("newest") ? 1 : Integer.parseInt(query.from());
            calls.add(query.where() + " " + page);
            if (page == silentAt) {
                throw LinkException.unreachable("no answer");
            }
            List<Message> found = page == PAGES
                    ? List.of()
                    : List.of(new Message(1, page, NOW, "checkout", 1, List.of(), "", false, List.of()));
            boolean isLast = page == PAGES;
            return new MessagesView(
                    found,
                    isLast ? null : String.valueOf(page + 1),
                    new MessagesView.Searched(1_000, isLast ? null : NOW - page));
        }
    }

    private final Pages link = new Pages();
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final MessagesModel model = new MessagesModel("orders", () -> link, runner, Clock.systemUTC());

    private MessageSearch search() {
        return java.util.Objects.requireNonNull(model.searchProperty().get());
    }

    private Progress progress() {
        return search().progressProperty().get();
    }

    private List<Long> found() {
        List<Long> found = new ArrayList<>();
        model.state().best().ifPresent(view -> view.messages().forEach(message -> found.add(message.sequence())));
        return found;
    }

    @Test
    void looksThroughEverythingAndSaysSo() {
        model.read(0, "newest", "paid exists");
        assertThat(link.calls)
                .containsExactly("paid exists 1", "paid exists 2", "paid exists 3", "paid exists 4", "paid exists 5");
        assertThat(found()).containsExactly(1L, 2L, 3L, 4L);
        assertThat(progress().standing()).isEqualTo(Standing.DONE);
        assertThat(progress().looked()).isEqualTo(5_000);
        assertThat(progress().found()).isEqualTo(4);
        assertThat(model.follows()).isFalse();
    }

    @Test
    void anInterruptedSearchSaysHowFarItIsAndGoesOnFromThere() {
        link.silentAt = 3;
        model.read(0, "newest", "paid exists");
        assertThat(progress().standing()).isEqualTo(Standing.STOPPED);
        assertThat(progress().problem()).isNotNull();
        assertThat(progress().looked()).isEqualTo(2_000);
        assertThat(model.state()).as("never 'nothing found'").isInstanceOf(ViewState.Fresh.class);
        assertThat(found()).containsExactly(1L, 2L);

        link.silentAt = -1;
        model.more();
        assertThat(progress().standing()).isEqualTo(Standing.DONE);
        assertThat(progress().problem()).isNull();
        assertThat(progress().looked()).isEqualTo(5_000);
        assertThat(found()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aStoppedSearchKeepsItsFindsAndTakesNoMore() {
        runner.hold();
        model.read(0, "newest", "paid exists");
        assertThat(search().isRunning()).isTrue();
        search().stop();
        assertThat(search().isRunning()).isFalse();
        runner.release();
        assertThat(found()).as("what came after the stop").isEmpty();
        assertThat(progress().standing()).isEqualTo(Standing.STOPPED);
        model.more();
        assertThat(found()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void anotherSearchEndsTheOneBefore() {
        runner.hold();
        model.read(0, "newest", "paid exists");
        MessageSearch first = search();
        model.read(0, "newest", "amount > 3");
        runner.release();
        assertThat(first.isRunning()).isFalse();
        assertThat(found()).containsExactly(1L, 2L, 3L, 4L);
        model.read(0, "newest", "");
        assertThat(model.searchProperty().get()).isNull();
    }
}
