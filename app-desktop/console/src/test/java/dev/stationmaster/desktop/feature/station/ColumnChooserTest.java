package dev.stationmaster.desktop.feature.station;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ColumnChooserTest {
    private static final Message ORDER = message("""
            {"id":7,"size":"XL","customer":{"first name":"Ada"},"items":[{"sku":"A"},{"sku":"B"}],"a.b":true}""");

    @Test
    void offersNestedFieldsAndHeadersAndReadsTheirValues() {
        List<String> fields = FieldColumns.of(List.of(message("not JSON"), message("[1]"), ORDER));
        assertThat(fields)
                .containsExactly(
                        "id", "body.size", "customer.\"first name\"", "items.sku", "body.\"a.b\"", "headers.trace-id");
        assertThat(fields.stream()
                        .map(field -> FieldColumns.reader(field)
                                .orElseThrow()
                                .apply(ORDER)
                                .replace("\"", "")))
                .containsExactly("7", "XL", "Ada", "A, B", "true", "7f3a");
    }

    @Test
    void aChosenFieldIsAColumnOfItsStationUntilItIsChosenAgain(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(new PreviewLink(), folder)) {
            Runnable toggle = () -> new ColumnChooser(console.desk(), "orders", () -> List.of(ORDER), () -> {})
                    .menuItems()
                    .getFirst()
                    .fire();
            console.act(toggle);
            assertThat(headings(console, "orders")).contains("id");
            assertThat(headings(console, "payments")).doesNotContain("id");
            console.act(toggle);
            assertThat(headings(console, "orders")).doesNotContain("id");
        }
    }

    private static List<String> headings(OffscreenConsole console, String station) throws Exception {
        console.act(() -> console.desk().navigator().go(Place.Messages.newest(station)));
        TableView<?> table = console.find("#messages-table");
        return Camera.onFx(() ->
                table.getVisibleLeafColumns().stream().map(TableColumn::getText).toList());
    }

    private static Message message(String payload) {
        String base64 = Base64.getEncoder().encodeToString(payload.getBytes(UTF_8));
        return new Message(1, 1, 1, "checkout", 99, List.of(new Header("trace-id", "7f3a")), base64, false, List.of());
    }
}
