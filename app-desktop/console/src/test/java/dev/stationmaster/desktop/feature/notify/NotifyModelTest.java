package dev.stationmaster.desktop.feature.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.contract.NotificationsView.Target;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NotifyModelTest {
    private final PreviewLink link = new PreviewLink();
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final NotifyModel model = new NotifyModel(() -> link, runner, Clock.systemUTC());
    private final List<Exception> failures = new ArrayList<>();

    private Target target(String name) {
        return link.notifications.targets().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void saysOfEachHowItIs() {
        assertThat(model.how(target("incident desk")).tone()).isEqualTo("bad");
        assertThat(model.how(target("incident desk")).text())
                .startsWith("Delivery failed: it answered 503 · Last delivered at ")
                .endsWith(" · 3 notifications queued");
        assertThat(model.how(target("on call"))).isEqualTo(new NotifyModel.How("muted", "Nothing sent yet"));
        assertThat(model.how(target("team chat")).tone()).isEqualTo("ok");
        assertThat(NotifyModel.kinds(target("incident desk"))).isEqualTo("dead letters, messages rejected by a schema");
    }

    @Test
    void aTryShowsThatItIsUnderWayAndThenWhatWasAnswered() {
        model.begin();
        runner.hold();
        model.tryNow("on call");
        model.tryNow("on call");
        assertThat(model.how(target("on call")).text()).isEqualTo("Testing…");
        runner.release();
        assertThat(model.how(target("on call")))
                .isEqualTo(new NotifyModel.How("ok", "Delivered in 84 ms (HTTP 200): ok"));
        assertThat(link.calls.stream().filter("try on call"::equals)).hasSize(1);
        model.begin();
        assertThat(model.how(target("on call")).text()).isEqualTo("Nothing sent yet");
    }

    @Test
    void aTryThatTheClusterDoesNotTakeIsToldInItsPlace() {
        model.begin();
        link.down = true;
        model.tryNow("on call");
        assertThat(model.how(target("on call")).tone()).isEqualTo("bad");
        assertThat(model.how(target("on call")).text()).contains("does not answer");
    }

    @Test
    void removingAsksFirst() {
        model.begin();
        model.ask("on call");
        assertThat(model.removing()).isEqualTo("on call");
        model.ask("");
        assertThat(link.calls).doesNotContain("notify no longer on call");
        model.ask("on call");
        model.remove("on call", failures::add);
        assertThat(link.calls).contains("notify no longer on call");
        assertThat(model.removing()).isEmpty();
    }

    @Test
    void aRefusedChangeIsToldAndLeavesTheFormOpen() {
        link.down = true;
        model.save(request(null), () -> failures.add(new IllegalStateException("closed")), failures::add);
        assertThat(failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("does not answer"));
    }

    @Test
    void nobodyToTellIsAnEmptinessOfItsOwn() {
        link.notifications = new NotificationsView(List.of(), 20);
        model.begin();
        assertThat(model.state()).isInstanceOf(ViewState.Empty.class);
    }

    private static NotificationRequest request(List<String> kinds) {
        return new NotificationRequest("a b", "https://x/y", "slack", kinds, 5L, null, null);
    }

    @Test
    void theCommandNamesOnlyWhatWasChosen() {
        assertThat(NotifyModel.words(request(null)))
                .containsExactly("a b", "https://x/y", "--form=slack", "--lag-messages=5");
        assertThat(NotifyModel.words(request(List.of("lag", "nodes")))).contains("--kinds=lag,nodes");
    }
}
