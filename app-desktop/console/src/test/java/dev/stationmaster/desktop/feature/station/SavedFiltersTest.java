package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

@IntegrationTest
class SavedFiltersTest {
    @TempDir
    Path folder;

    private final List<String> searched = new ArrayList<>();
    private SearchBar bar;

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @BeforeEach
    void open() throws Exception {
        bar = Camera.onFx(() -> new SearchBar(
                new Lifetime(),
                new MessagesModel("orders", PreviewLink::new, new DirectTaskRunner(), Clock.systemUTC()),
                saved(new Session()),
                () -> {},
                () -> null));
    }

    private SavedFilters saved(Session session) {
        return new SavedFilters(Preferences.read(folder.resolve("preferences")), session);
    }

    private List<String> menu() throws Exception {
        return Camera.onFx(() -> items().stream().map(MenuItem::getText).toList());
    }

    private List<MenuItem> items() {
        return bar.savedMenu(() -> searched.add(bar.field().getText())).stream()
                .filter(item -> !(item instanceof SeparatorMenuItem))
                .toList();
    }

    private void choose(int item) throws Exception {
        Camera.onFx(() -> {
            items().get(item).fire();
            return true;
        });
    }

    private void type(String filter) throws Exception {
        Camera.onFx(() -> {
            bar.field().setText(filter);
            return true;
        });
    }

    @Test
    void aFilterIsKeptChosenAndForgotten() throws Exception {
        type("amount > 100");
        assertThat(menu()).containsExactly("Save this filter");
        choose(0);
        type("region = \"eu\\west\"");
        choose(0);
        assertThat(saved(new Session()).all())
                .as("at the next start")
                .containsExactly("region = \"eu\\west\"", "amount > 100");

        choose(2);
        assertThat(searched).containsExactly("amount > 100");
        assertThat(menu()).containsExactly("Delete this saved filter", "region = \"eu\\west\"", "amount > 100");
        choose(0);
        assertThat(menu()).containsExactly("Save this filter", "region = \"eu\\west\"");
    }

    @Test
    void whatIsNoFilterIsNotKept() throws Exception {
        type("amount >");
        assertThat(Camera.onFx(() -> items().getFirst().isDisable())).isTrue();
    }

    @Test
    void eachClusterHasItsOwn() {
        Session far = new Session();
        far.connect(new PreviewLink() {
            @Override
            public String address() {
                return "broker.example:9000";
            }
        });
        saved(far).save("amount > 100");
        assertThat(saved(new Session()).all()).isEmpty();
        assertThat(saved(far).all()).containsExactly("amount > 100");
    }
}
