package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.NodeLimits;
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
import dev.stationmaster.engine.contract.TlsFiles;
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
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The switcher, remote clusters, settings, and the window's own dialogs, by keyboard alone.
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
        // As release 0.2.0 wrote it.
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
        driver.auditText("screen-settings");
        Node row = driver.find("setting-masked").getParent();
        assertThat(Camera.onFx(() -> row.getLayoutBounds().getHeight()))
                .as("a title and a few lines")
                .isLessThan(120);
        driver.type("setting-zone", "+09:00");
        driver.press(KeyCode.ENTER);
        driver.type("setting-masked", "card, iban");
        driver.press("settings-save");
        assertThat(Figures.clock(1_000)).isEqualTo("09:00:01");
        Desk before = driver.window.desk();

        logIn();
        Desk remote = driver.window.desk();
        assertThat(remote.session().dataDirectory()).isEmpty();
        assertThat(remote.session().mask().isEmpty()).isTrue();
        assertThat(Figures.zone()).isEqualTo(ZoneId.systemDefault());
        assertThat(driver.find("act-cluster-stop")).isNull();
        assertThat(remote.navigator().place()).isEqualTo(Place.Overview.ALL);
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

        driver.press(KeyCode.ESCAPE);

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
        driver.auditDialog();
        driver.press(KeyCode.ESCAPE);
        assertThat(driver.focusedId()).isEqualTo("cluster-badge");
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
        driver.auditDialog();
        driver.press("dialog-act");
        driver.run(() -> run.accept(Action.STATION_REMOVE));
        driver.type("dialog-typed", "orders");
        assertThat(driver.find("dialog-act").isDisabled()).isTrue();
        driver.type("dialog-typed", "127.0.0.1/orders");
        driver.press("dialog-act");
        assertThat(done).containsExactly(Action.LETTERS_DROP, Action.GROUP_REMOVE, Action.STATION_REMOVE);
    }

    @Test
    void aPasswordThatIsNotSavedIsAskedForEachTime() throws Exception {
        driver.run(() -> driver.window.open(
                new ConsoleRequest(new KnownCluster.Remote(far.api(), "root", new TlsFiles("", "", "")), "")));
        for (int time = 0; time < 2; time++) {
            driver.awaitText("Connect to a remote cluster");
            assertThat(driver.focusedId()).isEqualTo("remote-password");
            driver.type("remote-password", PreviewGateway.PASSWORD);
            driver.press(KeyCode.ENTER);
            driver.awaitText("logged in as root");
            driver.press("cluster-badge");
            driver.press("clusters-open-0");
            driver.press("cluster-badge");
            driver.press("clusters-open-1");
        }
        assertThat(driver.passwords).isEmpty();
    }

    @Test
    void withATrayIconClosingHidesTheWindowUnlessTheClusterIsStopped() throws Exception {
        AtomicInteger hidden = new AtomicInteger();
        AtomicInteger exited = new AtomicInteger();
        Runnable close =
                () -> driver.window.requestClose(Optional.of(hidden::incrementAndGet), exited::incrementAndGet);
        driver.run(close);
        assertThat(driver.text()).contains("tray icon");
        driver.press("close-keep");
        assertThat(exited).hasValue(0);
        driver.run(close);
        driver.press("close-stop");
        await().atMost(Duration.ofSeconds(60)).until(() -> exited.get() == 1);
        assertThat(hidden).hasValue(1);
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
    void theLimitsAndTheChoiceForClosingAreStoredForTheOpenCluster() throws Exception {
        Path other = folder.resolve("other");
        driver.run(() -> driver.window.open(new ConsoleRequest(new KnownCluster.Local(other), "")));
        driver.awaitText("other · 3 nodes");
        driver.press("nav-settings");
        TextInputControl disk = (TextInputControl) driver.tabTo("setting-disk");
        await().atMost(Duration.ofSeconds(60)).until(() -> Camera.onFx(disk::getText), "none"::equals);
        driver.type("setting-memory", "512m");
        driver.type("setting-disk", "5KB");
        driver.press(KeyCode.ENTER);
        driver.awaitText("Not saved: Disk limit. The value must be at least 1MB");
        driver.awaitText("Saved: Node memory.");
        driver.type("setting-disk", "10GB");
        driver.press(KeyCode.ENTER);
        driver.awaitText("Saved: Disk limit.");
        assertThat(NodeLimits.read(new DataDirectory(other))).isEqualTo(new NodeLimits("512m", "10GB"));

        driver.tabTo("on-close-ask");
        driver.press(KeyCode.RIGHT);
        AtomicInteger closed = new AtomicInteger();
        driver.run(() -> driver.window.requestClose(closed::incrementAndGet));
        assertThat(closed).hasValue(1);
        assertThat(stopped).isEmpty();
    }

    @Test
    void anUnexpectedErrorIsShownOnceAndWithoutItsMessage() throws Exception {
        RuntimeException error = new IllegalStateException("password=hunter2", new IOException("hunter2"));
        driver.run(() -> driver.window.showError(error));
        driver.run(() -> driver.window.showError(new ArithmeticException()));
        driver.auditDialog();
        driver.press("error-copy");
        assertThat(Camera.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("IllegalStateException", "Caused by: java.io.IOException", "ClusterSwitchTest")
                .doesNotContain("hunter2");
        driver.run(() -> driver.window.desk().theme().sizeProperty().set(80));
        Node report = driver.find("error-report");
        assertThat(Camera.onFx(() -> report.getLocalToSceneTransform().getMxx()))
                .isEqualTo(0.8);
        driver.press("error-close");
        driver.run(() -> driver.window.showError(error));
        assertThat(driver.find("error-report")).isNull();
    }

    @Test
    void theOpenScreenFollowsTheSystemsColorSchemeUnlessAThemeIsChosen() throws Exception {
        Node screen = driver.find("screen-settings");
        driver.run(() -> driver.scheme.set(ColorScheme.DARK));
        assertThat(driver.find("screen-settings")).isSameAs(screen);
        assertThat(((Labeled) Camera.find(screen, ".card-title")).getTextFill())
                .isEqualTo(Palette.of(Tone.DARK).get("muted"));
        driver.tabTo("tone-system");
        driver.press(KeyCode.RIGHT);
        driver.press(KeyCode.RIGHT);
        driver.run(() -> driver.scheme.set(ColorScheme.LIGHT));
        assertThat(driver.window.desk().theme().tone()).isEqualTo(Tone.DARK);
    }
}
