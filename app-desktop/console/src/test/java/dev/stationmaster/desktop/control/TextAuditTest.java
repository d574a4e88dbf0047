package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.testing.IntegrationTest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Rectangle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/// Plants each kind of fault in a window that is 160 pixels wide, and expects the audit to report it.
@IntegrationTest
class TextAuditTest {
    private static final String NAME = "invoice-generation-service-production";
    private static final String FIGURE = "1 234 567 890 123 456 789 012 345";

    @BeforeAll
    static void startToolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @Test
    void acceptsTruncatedWordsBecauseTheyHaveATooltip() throws Exception {
        assertThat(faults(() -> new Label(NAME))).isEmpty();
        assertThat(faults(() -> new Button(NAME))).isEmpty();
        assertThat(faults(() -> plainTable(NAME))).isEmpty();
        assertThat(faults(() -> chart(graphics -> CanvasText.draw(graphics, NAME, 0, 20, 100))))
                .isEmpty();
    }

    @Test
    void reportsATruncatedFigure() throws Exception {
        String fault = "\"" + FIGURE + "\": truncated figure";
        assertThat(faults(() -> new Label(FIGURE))).containsExactly(fault);
        assertThat(faults(() -> new Button(FIGURE))).containsExactly(fault);
        assertThat(faults(() -> plainTable(FIGURE))).containsExactly(fault);
        assertThat(faults(() -> chart(graphics -> CanvasText.draw(graphics, FIGURE, 0, 20, 100))))
                .containsExactly(fault);
    }

    @Test
    void aLabelOfTheConsoleKeepsItsFigureAndTruncatesItsNeighbor() throws Exception {
        assertThat(faults(() -> new HBox(new Label(NAME), new Label("12 345 678"))))
                .hasSize(1);
        assertThat(faults(() -> new HBox(Labels.text(NAME), Labels.text("12 345 678"))))
                .isEmpty();
    }

    @Test
    void reportsTruncatedTextThatThePointerCannotReach() throws Exception {
        assertThat(faults(() -> new StackPane(new Label(NAME), new Region())))
                .singleElement()
                .asString()
                .endsWith("truncated without a tooltip");
    }

    @Test
    void reportsTextThatIsTruncatedToAFewLetters() throws Exception {
        assertThat(faults(() -> chart(graphics -> CanvasText.draw(graphics, NAME, 0, 20, 25))))
                .singleElement()
                .asString()
                .endsWith("truncated to a few letters");
    }

    @Test
    void reportsTextThatIsClippedByAParentOrTheWindowOrItsCanvas() throws Exception {
        assertThat(faults(() -> {
                    Pane parent = new Pane(new Label("billing"));
                    parent.setClip(new Rectangle(20, 40));
                    return parent;
                }))
                .containsExactly("\"billing\": clipped at the side by Pane");
        assertThat(faults(() -> new Pane(new Label(NAME))))
                .singleElement()
                .asString()
                .endsWith("clipped at the side by StackPane");
        assertThat(faults(() -> chart(graphics -> CanvasText.draw(graphics, "billing", 0, 2))))
                .containsExactly("\"billing\": clipped at the top or bottom by Sheet");
    }

    @Test
    void reportsOverlappingText() throws Exception {
        assertThat(faults(() -> chart(graphics -> {
                    CanvasText.draw(graphics, "billing", 0, 20);
                    CanvasText.draw(graphics, "mailer", 10, 22);
                })))
                .containsExactly("\"mailer\": overlaps \"billing\"");
    }

    private static List<String> faults(Supplier<Node> content) throws Exception {
        return Camera.onFx(() -> {
            StackPane window = new StackPane(content.get());
            new Scene(window, 160, 120);
            window.applyCss();
            window.layout();
            return TextAudit.faults(window, window);
        });
    }

    private static TableView<String> plainTable(String text) {
        TableColumn<String, String> column = new TableColumn<>();
        column.setCellValueFactory(row -> new SimpleStringProperty(row.getValue()));
        column.setPrefWidth(100);
        TableView<String> table = new TableView<>();
        table.getColumns().add(column);
        table.getItems().add(text);
        return table;
    }

    private static CanvasControl chart(Consumer<GraphicsContext> drawing) {
        return new CanvasControl(new Lifetime(), new Theme(Tone.LIGHT)) {
            @Override
            protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
                drawing.accept(graphics);
            }

            @Override
            public Facts facts() {
                return Facts.NONE;
            }
        };
    }
}
