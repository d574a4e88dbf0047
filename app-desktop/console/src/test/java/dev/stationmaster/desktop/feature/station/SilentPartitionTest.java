package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilentPartitionTest {
    private static final String BANNER = "Partition 3 did not respond. Its messages are missing from this list.";

    private volatile boolean isSilent = true;

    /// Like the gateway, it reports the partition on the first page only, because the cursor leaves it out.
    private final PreviewLink link = new PreviewLink() {
        @Override
        public MessagesView messages(String station, MessageQuery query) {
            MessagesView all = super.messages(station, query);
            if (!isSilent) {
                return all;
            }
            List<Message> rest = all.messages().stream()
                    .filter(message -> message.partition() != 3)
                    .toList();
            List<Integer> missing = query.from().equals("newest") ? List.of(3) : List.of();
            return new MessagesView(rest, rest.isEmpty() ? null : all.next(), all.searched(), all.ends(), missing);
        }
    };

    private final MessagesModel model =
            new MessagesModel("orders", () -> link, new DirectTaskRunner(), Clock.systemUTC());

    @Test
    void theBannerStaysAsLongAsTheListLacksThePartition() {
        model.refresh();
        model.more();
        assertThat(shown().missing()).containsExactly(3);

        isSilent = false;
        model.refresh();
        assertThat(model.isPartitionSilent()).isFalse();
        assertThat(shown().missing()).as("paused").containsExactly(3);

        model.goOn();
        assertThat(shown().missing()).isEmpty();
        assertThat(shown().messages()).hasSize(60).anyMatch(message -> message.partition() == 3);
    }

    @Test
    void aSearchReportsThePartitionAfterItsLastPage() {
        model.read(0, "newest", "amount > 120");
        assertThat(link.calls).hasSizeGreaterThan(1);
        assertThat(shown().missing()).containsExactly(3);
    }

    @Test
    void theControlsAndTheOtherPartitionsStayUnderABanner(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            console.act(() -> console.desk().navigator().go(Place.Messages.newest("orders")));
            assertThat(texts(console))
                    .contains(BANNER, "all partitions", "partition not responding")
                    .anyMatch(text -> text != null && text.contains("\"currency\""))
                    .doesNotContain("healthy");

            console.act(() -> console.desk().navigator().go(new Place.Messages("payments", 3, "newest", "")));
            assertThat(texts(console)).contains(BANNER, "partition 3");
            assertThat(console.<Labeled>find("#state-empty")).isNull();

            isSilent = false;
            console.act(console.<Button>find("#messages-missing-retry")::fire);
            assertThat(texts(console))
                    .doesNotContain(BANNER, "partition not responding")
                    .anyMatch(text -> text != null && text.contains("\"currency\""));
        }
    }

    private MessagesView shown() {
        return model.state().best().orElseThrow();
    }

    private static List<String> texts(OffscreenConsole console) throws Exception {
        return Camera.onFx(() -> TextAudit.visibleNodes(console.shell())
                .filter(Labeled.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .toList());
    }
}
