package dev.stationmaster.desktop.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shell.TruncatedTextTest;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.TextFlow;
import javafx.stage.Window;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

@IntegrationTest
class HelpTest {
    @Test
    void everyScreenHasAPageAndAHeading() throws Exception {
        for (Place place : TruncatedTextTest.places()) {
            assertThat(exists(HelpLink.of(place)))
                    .as("%s of %s", HelpLink.of(place), place)
                    .isTrue();
        }
        assertThat(exists(HelpLink.CONTENTS)).isTrue();
        assertThat(exists(new HelpLink("docs/console.md", "no-such-heading"))).isFalse();
    }

    @Test
    void everyPageIsIncludedWithTheTargetsOfItsLinksAndRenders() throws Exception {
        FxToolkit.registerPrimaryStage();
        List<HelpLink> links;
        try (Stream<Path> files = Files.walk(Checkout.path("docs/"), 2)) {
            links = files.map(file -> new HelpLink(
                            Checkout.root().relativize(file).toString().replace('\\', '/'), ""))
                    .filter(link -> link.path().endsWith("md"))
                    .toList();
        }
        assertThat(links).hasSizeGreaterThan(30);
        ManualIndex index = ManualIndex.read();
        for (HelpLink link : Stream.concat(links.stream(), Stream.of(new HelpLink("README.md", "")))
                .toList()) {
            HelpPage page = HelpPage.read(link).orElseThrow(() -> new AssertionError(link + " is not included"));
            // A page of one paragraph only points to another, which the search finds instead.
            if (HelpPage.children(page.document()).count() > 2) {
                assertThat(index.search(page.title()))
                        .extracting(found -> found.link().path())
                        .contains(link.path());
            }
            assertThat(descendants(page.document())
                            .map(node -> node instanceof Link to
                                    ? to.getDestination()
                                    : node instanceof Image image ? image.getDestination() : null)
                            .filter(destination -> destination != null && !destination.contains("://"))
                            .map(link::resolve)
                            .filter(target -> target.path().matches("README\\.md|docs/.*"))
                            // The example projects are source files, which Help names without showing them.
                            .filter(target -> !target.path().matches("docs/examples/(?!README\\.md).*"))
                            .distinct()
                            .filter(target -> !exists(target)))
                    .as("broken links in %s", link)
                    .isEmpty();
            assertThat(Camera.onFx(() -> new MarkdownRenderer(page, new SimpleDoubleProperty(600), _ -> {}, _ -> {})
                            .render()
                            .getChildren()))
                    .isNotEmpty();
        }
    }

    @Test
    void helpOpensAtTheHeadingOfTheScreenAndFollowsLinks(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(new PreviewLink(), folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.desk().navigator().go(new Place.Settings()));
            keyboard.press(KeyCode.F1);
            HelpView view = Camera.onFx(() -> openViews().getFirst());
            assertThat(Camera.onFx(() -> headingAtTop(view))).isEqualTo("settings");

            console.act(() -> view.lookupAll(".hyperlink").stream()
                    .map(Hyperlink.class::cast)
                    .filter(link -> link.getText().equals("TLS"))
                    .findFirst()
                    .orElseThrow()
                    .fire());
            assertThat(((Label) Camera.find(view, "#help-title")).getText()).isEqualTo("Security");
            assertThat(Camera.onFx(() -> headingAtTop(view))).isEqualTo("tls");

            console.act(((ButtonBase) Camera.find(view, "#help-back"))::fire);
            assertThat(Camera.onFx(() -> headingAtTop(view))).isEqualTo("settings");

            TextField find = (TextField) Camera.find(view, "#help-find");
            console.act(() -> {
                find.setText("TRAY");
                find.fireEvent(new ActionEvent());
            });
            assertThat(((Label) Camera.find(view, "#help-matches")).getText()).startsWith("2 of ");
            assertThat(MarkdownRenderer.plainText((TextFlow) Camera.find(view, ".help-match")))
                    .contains("tray");

            console.act(() -> {
                find.setText("PROXIES and browsers");
                find.fireEvent(new ActionEvent());
            });
            assertThat(((Label) Camera.find(view, "#help-title")).getText()).isEqualTo("Security");
            assertThat(Camera.find(view, ".help-match").getUserData()).isEqualTo("browsers-and-proxies");

            console.act(() -> console.desk().navigator().go(new Place.Users()));
            keyboard.runCommand("help");
            assertThat(Camera.onFx(HelpTest::openViews)).containsExactly(view);
            assertThat(Camera.onFx(() -> headingAtTop(view))).isEqualTo("users-and-roles");

            console.act(console.shell()::close);
            assertThat(Camera.onFx(HelpTest::openViews)).isEmpty();
        }
    }

    private static List<HelpView> openViews() {
        return Window.getWindows().stream()
                .map(window -> window.getScene().getRoot())
                .filter(HelpView.class::isInstance)
                .map(HelpView.class::cast)
                .toList();
    }

    private static Object headingAtTop(HelpView view) {
        view.layout();
        double top = view.lookup("#help-page").localToScene(0, 0).getY();
        return view.lookupAll("TextFlow").stream()
                .filter(flow -> Math.abs(flow.localToScene(0, 0).getY() - top) < 3)
                .map(Node::getUserData)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("no heading");
    }

    private static boolean exists(HelpLink link) {
        return HelpPage.resource(link).isPresent()
                && (link.anchor().isEmpty()
                        || HelpPage.children(HelpPage.read(link).orElseThrow().document())
                                .anyMatch(block -> block instanceof Heading heading
                                        && HelpPage.anchor(heading).equals(link.anchor())));
    }

    private static Stream<org.commonmark.node.Node> descendants(org.commonmark.node.Node node) {
        return Stream.concat(Stream.of(node), HelpPage.children(node).flatMap(HelpTest::descendants));
    }
}
