package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.image.ImageView;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

@IntegrationTest
class PayloadViewTest {
    private static final String ORDER = "{\"id\":1,\"items\":[{\"sku\":\"TK-204\"},{\"sku\":\"TK-9\"}]}";

    private final DirectTaskRunner runner = new DirectTaskRunner();
    private PayloadView view;

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @BeforeEach
    void open() throws Exception {
        view = Camera.onFx(() -> {
            PayloadView made = new PayloadView(runner);
            new Scene(made, 400, 500);
            made.applyCss();
            return made;
        });
    }

    private List<String> show(byte[] bytes) throws Exception {
        return Camera.onFx(() -> {
            view.show(bytes, false);
            return view.shown();
        });
    }

    private <T> String after(String id, Class<T> type, Function<T, ?> action) throws Exception {
        return Camera.onFx(() -> {
            action.apply(type.cast(view.lookup("#" + id)));
            return ((Label) view.lookup("#payload-note")).getText();
        });
    }

    private String press(String id) throws Exception {
        return after(id, ButtonBase.class, button -> {
            button.fire();
            return button;
        });
    }

    private void read(Payload.Form form) throws Exception {
        Camera.onFx(() -> {
            @SuppressWarnings("unchecked")
            ComboBox<Payload.Form> choice = (ComboBox<Payload.Form>) view.lookup("#payload-form");
            choice.setValue(form);
            return form;
        });
    }

    private String find(String text) throws Exception {
        return after("payload-find", TextField.class, field -> {
            field.setText(text);
            return field;
        });
    }

    @Test
    void theFormIsGuessedAndCanBeSwitched() throws Exception {
        assertThat(show(ORDER.getBytes(StandardCharsets.UTF_8))).startsWith("{", "  \"id\": 1,", "  \"items\": [");
        read(Payload.Form.TEXT);
        assertThat(Camera.onFx(view::shown)).containsExactly(ORDER);
        read(Payload.Form.HEX);
        assertThat(Camera.onFx(view::shown)).first().asString().startsWith("000000  7b 22");
    }

    @Test
    void whatIsPackedIsShownAndWhatIsStoredStaysInReach() throws Exception {
        byte[] stored = ReadingTest.gzip(ORDER.getBytes(StandardCharsets.UTF_8));
        assertThat(show(stored)).startsWith("{", "  \"id\": 1,");
        assertThat(label("payload-about"))
                .matches("gzip → JSON · .* compressed, " + ORDER.length() + ".B uncompressed");
        assertThat(label("payload-note")).isEqualTo("auto-detected");
        read(Payload.Form.STORED);
        assertThat(Camera.onFx(view::shown)).first().asString().startsWith("000000  1f 8b 08");
        read(Payload.Form.TEXT);
        press("payload-copy");
        assertThat(Camera.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo(ORDER);
    }

    @Test
    void aPictureIsShownWithItsSize() throws Exception {
        show(ReadingTest.png(300, 20));
        assertThat(label("payload-about")).isEqualTo("300 × 20 pixels");
        assertThat(Camera.onFx(() -> view.lookupAll(".image-view").stream()
                        .filter(node -> ((ImageView) node).getImage() != null)
                        .count()))
                .isEqualTo(1);
        read(Payload.Form.HEX);
        assertThat(Camera.onFx(view::shown)).first().asString().startsWith("000000  89 50 4e 47");
    }

    @Test
    void marksForFoldingStandOnlyWhereBlocksBegin() throws Exception {
        assertThat(folds(ORDER)).isEqualTo(4);
        assertThat(folds("one\ntwo\nthree")).isZero();
    }

    private int folds(String text) throws Exception {
        show(text.getBytes(StandardCharsets.UTF_8));
        return Camera.onFx(() -> {
            view.getScene().getRoot().applyCss();
            view.layout();
            return view.lookupAll(".fold").size();
        });
    }

    private String label(String id) throws Exception {
        return Camera.onFx(() -> ((Label) view.lookup("#" + id)).getText());
    }

    @Test
    void whatIsFoundIsCountedAndOpensTheBlockThatHidesIt() throws Exception {
        List<String> all = show(ORDER.getBytes(StandardCharsets.UTF_8));
        CodeAreaPane text =
                Camera.onFx(() -> (CodeAreaPane) view.lookup("#payload-lines").getParent());
        List<String> folded = Camera.onFx(() -> {
            text.fold(2);
            return view.shown();
        });
        assertThat(folded).containsExactly("{", "  \"id\": 1,", "  \"items\": [ … ]", "}");
        assertThat(find("tk-")).isEqualTo("1 of 2");
        assertThat(Camera.onFx(view::shown)).isEqualTo(all);
        assertThat(find("nothing")).isEqualTo("not found");
        assertThat(Camera.onFx(() -> {
                    text.fold(2);
                    text.fold(2);
                    return view.shown();
                }))
                .isEqualTo(all);
    }

    @Test
    void aLargePayloadBeginsAtOnceAndNeverShowsTheOneBefore() throws Exception {
        runner.hold();
        show(ORDER.getBytes(StandardCharsets.UTF_8));
        List<String> head = show(("[" + "12345,".repeat(20_000) + "0]").getBytes(StandardCharsets.UTF_8));
        assertThat(head).startsWith("[", "  12345,").hasSizeBetween(100, 2_000);
        List<String> whole = Camera.onFx(() -> {
            runner.release();
            return view.shown();
        });
        assertThat(whole).hasSize(20_003).endsWith("  0", "]");
    }

    @Test
    void theWholeValueIsCopiedAsItIsStored() throws Exception {
        show(ORDER.getBytes(StandardCharsets.UTF_8));
        press("payload-copy");
        assertThat(Camera.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo(ORDER);
    }
}
