package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.MessagesView;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessagesModelTest {
    private final PreviewLink link = new PreviewLink();
    private final MessagesModel model =
            new MessagesModel("orders", () -> link, new DirectTaskRunner(), Clock.systemUTC());

    @Test
    void readsTheNewestFirstAndFollows() {
        model.refresh();
        assertThat(link.calls).containsExactly("messages orders newest 0");
        assertThat(model.follows()).isTrue();
    }

    @Test
    void aChosenMessageHoldsTheListStill() {
        model.refresh();
        model.chosenProperty().set(new MessagesModel.Key(9, 1));
        assertThat(model.follows()).isTrue();
        model.chosenProperty().set(new MessagesModel.Key(1, 12_411));
        assertThat(model.follows()).isFalse();
        model.chosenProperty().set(null);
        assertThat(model.follows()).isTrue();
    }

    @Test
    void anotherPlaceToReadFromIsAskedForAtOnce() {
        model.read(2, "seq:1812", "");
        assertThat(link.calls).containsExactly("messages orders seq:1812 2");
        assertThat(model.follows()).isFalse();
    }

    @Test
    void morePagesGrowTheListAndStopTheFollowing() {
        model.refresh();
        model.more();
        assertThat(model.state().best().orElseThrow().messages()).hasSize(120);
        assertThat(link.calls).contains("messages orders cursor 0");
        assertThat(model.follows()).isFalse();
    }

    @Test
    void emptyStationAndEmptyPlaceAreToldApart() {
        PreviewLink empty = new PreviewLink() {
            @Override
            public MessagesView messages(String station, MessageQuery query) {
                return new MessagesView(List.of(), null);
            }
        };
        MessagesModel none = new MessagesModel("hello", () -> empty, new DirectTaskRunner(), Clock.systemUTC());
        none.refresh();
        assertThat(((ViewState.Empty<MessagesView>) none.state()).reason()).isEqualTo(ViewState.Reason.NONE_EXIST);
        none.read(1, "time:1", "");
        assertThat(((ViewState.Empty<MessagesView>) none.state()).reason()).isEqualTo(ViewState.Reason.NONE_MATCH);
    }

    @Test
    void aStretchWithoutMessagesIsNotTheEnd() {
        PreviewLink holes = new PreviewLink() {
            @Override
            public MessagesView messages(String station, MessageQuery query) {
                return switch (query.from()) {
                    case "newest" -> new MessagesView(List.of(), "down:1=900");
                    case "down:1=900" -> new MessagesView(List.of(), "down:1=100");
                    default -> super.messages(station, query);
                };
            }
        };
        MessagesModel below = new MessagesModel("tail", () -> holes, new DirectTaskRunner(), Clock.systemUTC());
        below.refresh();
        assertThat(below.state()).isInstanceOf(ViewState.Fresh.class);
        assertThat(holes.calls).containsExactly("messages tail down:1=100 0");
    }

    /// Marks hold the list still, name what is exported, and end with what they were set in.
    @Test
    void markedMessagesAreExportedAndDeletedAndTheOthersStay() {
        model.refresh();
        List<MessagesModel.Key> rows = model.state().best().orElseThrow().messages().stream()
                .map(MessagesModel.Key::of)
                .toList();
        assertThat(model.spans()).containsExactly(new ExportSpan("orders", 0, "oldest", "newest", ""));
        model.marks().toggle(rows.get(3));
        model.marks().extendTo(rows.get(1), rows);
        model.marks().toggle(rows.get(2));
        assertThat(model.marks().markedProperty().get()).containsExactlyInAnyOrder(rows.get(1), rows.get(3));
        assertThat(model.follows()).isFalse();
        assertThat(model.spans()).extracting(ExportSpan::from).containsExactlyInAnyOrder("seq:12410", "seq:12408");

        model.more();
        int before = model.state().best().orElseThrow().messages().size();
        List<DeleteMessages.Done> told = new ArrayList<>();
        model.delete(Set.of(rows.get(1)), told::add, failure -> {
            throw new AssertionError(failure);
        });
        assertThat(told)
                .singleElement()
                .extracting(DeleteMessages.Done::deleted)
                .isEqualTo(1L);
        assertThat(link.calls).contains("delete orders [" + rows.get(1).place() + "]");
        assertThat(model.state().best().orElseThrow().messages())
                .hasSizeLessThan(before)
                .extracting(MessagesModel.Key::of)
                .doesNotContain(rows.get(1))
                .contains(rows.get(2));
        assertThat(model.marks().markedProperty().get()).isEmpty();

        model.marks().toggle(rows.get(0));
        model.read(2, "seq:1812", "amount > 3");
        assertThat(model.marks().markedProperty().get()).isEmpty();
        assertThat(model.spans()).containsExactly(new ExportSpan("orders", 2, "seq:1812", "newest", "amount > 3"));
    }

    @Test
    void aSentMessageIsChosen() {
        model.showNewest(1, 12_411);
        assertThat(model.chosen(model.state().best().orElseThrow()))
                .hasValueSatisfying(message -> assertThat(message.sequence()).isEqualTo(12_411));
    }
}
