package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.feature.clusters.LoginDialog;
import dev.stationmaster.desktop.feature.clusters.LoginModel;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.preview.PreviewBackups;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.remote.PasswordStore;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class RemoteConfirmationTest {
    private static final String HOST = "prod.example";

    private static final class NoPasswords implements PasswordStore {
        @Override
        public boolean isAvailable() {
            return false;
        }

        @Override
        public Optional<String> read(String account) {
            return Optional.empty();
        }

        @Override
        public boolean tryWrite(String account, String password) {
            return false;
        }

        @Override
        public void delete(String account) {}
    }

    @Test
    void disruptiveActionsAskForTheHostNameAndALoginWithoutTlsWarns(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.desk().dialogs().setRemoteHost(HOST));

            AtomicBoolean hasSteppedDown = new AtomicBoolean();
            console.act(() -> console.desk()
                    .actions()
                    .run(Deed.of(Action.NODE_STEP_DOWN, List.of("1"), () -> hasSteppedDown.set(true))));
            assertRunsAfterHostName(keyboard, hasSteppedDown::get);

            keyboard.runCommand("Rebalance");
            keyboard.activate("dialog-act");
            assertRunsAfterHostName(keyboard, () -> !link.scaling().moves().isEmpty());

            keyboard.runCommand("Restore a backup");
            keyboard.type(PreviewBackups.FIXTURE.toAbsolutePath().toString());
            keyboard.activate("dialog-act");
            keyboard.activate("dialog-act");
            assertRunsAfterHostName(keyboard, () -> !link.backups.restored.isEmpty());

            LoginModel login = new LoginModel(console.desk().runner(), new NoPasswords(), folder, (_, _, _, _) -> {});
            console.act(() -> new LoginDialog(console.desk(), login).show());
            keyboard.type("HTTP://" + HOST);
            assertThat(Camera.onFx(() -> console.shell().lookupAll(".dialog .tone-text-warn")))
                    .anyMatch(node -> ((Label) node).getText().equals(Texts.t("remote.unencrypted")));
        }
    }

    private static void assertRunsAfterHostName(Keyboard keyboard, BooleanSupplier hasRun) throws Exception {
        assertThat(hasRun.getAsBoolean()).isFalse();
        assertThat(keyboard.focusedId()).isEqualTo("dialog-typed");
        keyboard.type(HOST);
        keyboard.activate("dialog-act");
        assertThat(hasRun.getAsBoolean()).isTrue();
    }
}
