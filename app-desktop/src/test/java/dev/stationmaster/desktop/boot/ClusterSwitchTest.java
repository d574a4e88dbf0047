package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.LocalCluster.Running;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewGateway;
import dev.stationmaster.desktop.remote.ConsoleRequest;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.metadata.Release;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javafx.application.ColorScheme;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ClusterSwitchTest {
    @TempDir
    Path folder;

    private final List<Path> stopped = new CopyOnWriteArrayList<>();
    private PreviewGateway near;
    private PreviewGateway far;
    private WindowDriver driver;
    private Path file;

    @BeforeEach
    void open() throws Exception {
        near = new PreviewGateway();
        far = new PreviewGateway();
        // As release 0.1.0 wrote it.
        file = Files.writeString(
                folder.resolve("console.properties"), "#Stationmaster console\nplace=settings\ninspector=false\n");
        driver = new WindowDriver(
                new PreviewCluster() {
                    @Override
                    public Optional<Running> running(Path data) {
                        return Optional.of(
                                new Running(data, 3, new Credentials(near.api(), "root", PreviewGateway.PASSWORD)));
                    }

                    @Override
                    public void stop(Path data) {
                        stopped.add(data);
                    }
                },
                file);
        driver.awaitText("Masked fields");
    }

    @AfterEach
    void close() {
        driver.close();
        near.close();
        far.close();
    }

    @Test
    void aRemoteClusterIsMarkedGuardedAndSharesNothingWithTheLocalOne() throws Exception {
        driver.type("setting-zone", "+09:00");
        driver.press("setting-zone-save");
        driver.type("setting-masked", "card, iban");
        driver.press("setting-masked-save");
        assertThat(Figures.clock(1_000)).isEqualTo("09:00:01");
        Desk before = driver.window.desk();

        logIn();
        Desk remote = driver.window.desk();
        assertThat(remote.session().dataDirectory()).isEmpty();
        assertThat(remote.session().mask().isEmpty()).isTrue();
        assertThat(Figures.zone()).isEqualTo(ZoneId.systemDefault());
        assertThat(driver.find("act-cluster-stop")).isNull();
        assertThat(remote.navigator().place()).isEqualTo(new Place.Cluster());
        assertThatThrownBy(() -> before.session().link().cluster()).isInstanceOf(LinkException.class);
        assertThat(Files.readString(file)).contains("clusters.remote").doesNotContain(PreviewGateway.PASSWORD);
        checkGuards(remote);

        driver.press("cluster-badge");
        driver.auditDialog();
        driver.press("clusters-open-0");
        driver.awaitText("Masked fields");
        assertThat(driver.find("remote-stripe")).isNull();
        assertThat(driver.window.desk().session().mask().covers("IBAN")).isTrue();
        assertThat(Figures.zone().getId()).isEqualTo("+09:00");

        // With the stored password.
        driver.press("cluster-badge");
        driver.press("clusters-open-1");
        driver.awaitText("logged in as root");
        far.close();
        driver.awaitText("was lost at");
        driver.press("remote-reconnect");
        driver.awaitText("Failed to connect to " + far.api().getAuthority());

        driver.press("cluster-badge");
        driver.press("clusters-open-0");
        driver.press("cluster-badge");
        driver.press("clusters-remove-1");
        await().atMost(Duration.ofSeconds(60)).until(driver.passwords::isEmpty);
        assertThat(Files.readString(file)).doesNotContain("root");
    }

    private void logIn() throws Exception {
        driver.press("cluster-badge");
        driver.press("clusters-add-remote");
        driver.type("remote-address", "not an address");
        driver.type("remote-password", "wrong");
        driver.press("dialog-act");
        driver.awaitText("is not a valid address");
        driver.type("remote-address", far.api().toString());
        driver.press("remote-save");
        driver.press("dialog-act");
        driver.awaitText("rejected the login of user root");
        assertThat(driver.passwords).isEmpty();
        far.version = "99.0.0";
        driver.type("remote-password", PreviewGateway.PASSWORD);
        driver.press("dialog-act");
        driver.awaitText("runs version 99.0.0");
        driver.auditDialog();
        driver.press("remote-anyway");
        driver.awaitText("logged in as root");
        far.version = Release.current().version();
    }

    private void checkGuards(Desk remote) throws Exception {
        List<Action> done = new CopyOnWriteArrayList<>();
        Consumer<Action> run =
                action -> remote.actions().run(Deed.of(action, List.of("orders", "1"), () -> done.add(action)));
        driver.run(() -> run.accept(Action.CLUSTER_STOP));
        assertThat(remote.dialogs().open()).isFalse();
        driver.run(() -> run.accept(Action.LETTERS_DROP));
        assertThat(done).isEmpty();
        driver.press("dialog-act");
        driver.run(() -> run.accept(Action.GROUP_REMOVE));
        assertThat(driver.find("dialog-act").isDisabled()).isTrue();
        driver.type("dialog-typed", "127.0.0.1");
        driver.press("dialog-act");
        driver.run(() -> run.accept(Action.STATION_REMOVE));
        driver.type("dialog-typed", "orders");
        assertThat(driver.find("dialog-act").isDisabled()).isTrue();
        driver.type("dialog-typed", "127.0.0.1/orders");
        driver.press("dialog-act");
        assertThat(done).containsExactly(Action.LETTERS_DROP, Action.GROUP_REMOVE, Action.STATION_REMOVE);
    }

    @Test
    void closingSaysThatTheClusterKeepsRunningAndStopsOnlyTheOpenOneOnRequest() throws Exception {
        AtomicInteger closed = new AtomicInteger();
        driver.run(() -> driver.window.requestClose(closed::incrementAndGet));
        assertThat(driver.text()).contains("The cluster keeps running");
        driver.auditDialog();
        driver.press("close-remember");
        driver.press("close-keep");
        driver.run(() -> driver.window.requestClose(closed::incrementAndGet));
        assertThat(closed).hasValue(2);

        Path other = folder.resolve("other");
        driver.run(() -> driver.window.open(new ConsoleRequest(new KnownCluster.Local(other), "")));
        driver.awaitText("other · 3 nodes");
        driver.run(() -> driver.window.requestClose(closed::incrementAndGet));
        driver.press("close-stop");
        await().atMost(Duration.ofSeconds(60)).until(() -> closed.get() == 3);
        assertThat(stopped).containsExactly(other);
    }

    @Test
    void anUnexpectedErrorIsShownOnceAndWithoutItsMessage() throws Exception {
        RuntimeException error = new IllegalStateException("password=hunter2", new IOException("hunter2"));
        driver.run(() -> driver.window.showError(error));
        driver.run(() -> driver.window.showError(new ArithmeticException()));
        driver.press("error-copy");
        assertThat(Camera.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("IllegalStateException", "Caused by: java.io.IOException", "ClusterSwitchTest")
                .doesNotContain("hunter2");
        driver.press("error-close");
        driver.run(() -> driver.window.showError(error));
        assertThat(driver.find("error-report")).isNull();
    }

    @Test
    void theOpenScreenFollowsTheSystemsColorSchemeUnlessAThemeIsChosen() throws Exception {
        Node screen = driver.find("screen-settings");
        driver.run(() -> driver.scheme.set(ColorScheme.DARK));
        assertThat(driver.find("screen-settings")).isSameAs(screen);
        assertThat(((Labeled) screen.lookup(".card-title")).getTextFill())
                .isEqualTo(Palette.of(Tone.DARK).get("muted"));
        driver.press("tone-dark");
        driver.run(() -> driver.scheme.set(ColorScheme.LIGHT));
        assertThat(driver.window.desk().theme().tone()).isEqualTo(Tone.DARK);
    }
}
