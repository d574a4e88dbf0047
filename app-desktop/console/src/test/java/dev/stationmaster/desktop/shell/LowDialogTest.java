package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class LowDialogTest {
    @Test
    void atEveryTextSizeTheButtonIsReachedAndItsErrorComesIntoView(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(new PreviewLink(), folder)) {
            for (int size : new int[] {100, 200}) {
                Region form = new Region();
                form.setMinHeight(900);
                Label error = Labels.paragraph("", "tone-text-bad");
                Button act = Labels.button("dialog-act", "Save", () -> error.setText("The name is taken."));
                console.act(() -> {
                    console.shell().resize(960, 470);
                    console.desk().theme().sizeProperty().set(size);
                    console.desk().dialogs().show("Title", new VBox(form, error), form, act);
                });
                console.act(act::requestFocus);
                assertThat(isInWindow(console, act))
                        .as("the button at %d", size)
                        .isTrue();
                assertThat(isInWindow(console, error)).isFalse();
                console.act(act::fire);
                assertThat(isInWindow(console, error))
                        .as("the error at %d", size)
                        .isTrue();
            }
        }
    }

    private static boolean isInWindow(OffscreenConsole console, Node node) throws Exception {
        return Camera.onFx(() -> console.shell().getLayoutBounds().contains(node.localToScene(node.getLayoutBounds())));
    }
}
