package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.traffic.Sending;
import dev.stationmaster.gateway.contract.ProduceRequest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SendingTest {
    private final List<String> texts = new ArrayList<>();
    private final List<Boolean> repeated = new ArrayList<>();
    private int storedMax = Integer.MAX_VALUE;
    private final PreviewLink link = new PreviewLink() {
        @Override
        public ProduceRequest.Produced produce(String station, ProduceRequest request) {
            if (texts.size() == storedMax) {
                throw LinkException.refused("SM-FULL", "the disk is full");
            }
            texts.add(request.text());
            repeated.add(request.repeated());
            return new ProduceRequest.Produced(1, texts.size());
        }
    };

    @Test
    void eachMessageIsFilledAnew() throws InterruptedException {
        ProduceRequest.Produced last = send(new Sending("n${seq}", Map.of(), true, 3, 1000));
        assertThat(texts).containsExactly("n1", "n2", "n3");
        assertThat(last.sequence()).isEqualTo(3);
        assertThat(repeated).as("the list of changes tells of one").containsExactly(null, true, true);
    }

    @Test
    void whatIsNoTemplateGoesAsItIs() throws InterruptedException {
        send(new Sending("n${seq}", Map.of(), false, 1, 1));
        assertThat(texts).containsExactly("n${seq}");
    }

    @Test
    void aFailureOnTheWaySaysHowManyAreStored() {
        storedMax = 2;
        assertThatThrownBy(() -> send(new Sending("a", Map.of(), true, 5, 1000)))
                .hasMessage("the disk is full; 2 of 5 messages were stored before the failure");
    }

    @Test
    void messagesAreKeptForTheirStationAndClusterAlone(@TempDir Path folder) {
        Path file = folder.resolve("preferences");
        Session session = new Session();
        SavedMessages orders = new SavedMessages(Preferences.read(file), session, "orders");
        orders.keep("{\n  \"grün\": 1\n}");
        orders.keep("b");
        orders.keep("b");
        orders.sent("c");
        SavedMessages again = new SavedMessages(Preferences.read(file), session, "orders");
        assertThat(again.kept()).containsExactly("b", "{\n  \"grün\": 1\n}");
        assertThat(again.last()).contains("c");
        again.forget("b");
        assertThat(again.kept()).hasSize(1);
        SavedMessages other = new SavedMessages(Preferences.read(file), session, "payments");
        assertThat(other.kept()).isEmpty();
        assertThat(other.last()).isEmpty();
        session.connect(new PreviewLink() {
            @Override
            public String address() {
                return "production:9000";
            }
        });
        assertThat(new SavedMessages(Preferences.read(file), session, "orders").last())
                .isEmpty();
    }

    private ProduceRequest.Produced send(Sending sending) throws InterruptedException {
        return sending.to(link, "orders", Clock.systemUTC(), (done, detail) -> {});
    }
}
