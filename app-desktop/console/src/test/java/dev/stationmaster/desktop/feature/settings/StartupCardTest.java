package dev.stationmaster.desktop.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.system.LoginItem;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class StartupCardTest {
    @Test
    void theOptionIsOnForOneClusterAndAFailureIsShown(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(new PreviewLink(), folder)) {
            Path obstacle = Files.createFile(folder.resolve("autostart"));
            CheckBox box = open(console, folder.resolve("one"));
            console.act(box::fire);
            assertThat(box.isSelected()).isFalse();
            assertThat(console.<Label>find(".notice-text").getText()).contains("Start at login", obstacle.toString());

            Files.delete(obstacle);
            console.act(box::fire);
            assertThat(console.desk().preferences().get(LoginItem.DATA_PREFERENCE, ""))
                    .isEqualTo(folder.resolve("one").toString());
            assertThat(open(console, folder.resolve("two")).isSelected()).isFalse();
            box = open(console, folder.resolve("one"));
            assertThat(box.isSelected()).isTrue();

            console.act(box::fire);
            assertThat(folder.resolve("autostart")).isEmptyDirectory();
        }
    }

    private static CheckBox open(OffscreenConsole console, Path data) throws Exception {
        console.act(() -> {
            console.desk().navigator().go(new Place.Users());
            console.desk().session().setDataDirectory(Optional.of(data));
            console.desk().navigator().go(new Place.Settings());
        });
        return console.find("#setting-login");
    }
}
