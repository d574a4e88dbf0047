package dev.stationmaster.desktop.feature.exchanges;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.traffic.TypedHeaders;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The exchange, routing key and headers of a message, and a line on where it would go.
final class RouteBar extends VBox {
    private final ComboBox<String> exchange = new ComboBox<>();
    private final TextField key = Labels.filterField("route-key", t("exchanges.key.prompt"), 260);
    private final TextField headers = Labels.filterField("route-headers", t("exchanges.headers.list"), 170);
    private final ToggleButton trace = new ToggleButton(t("exchanges.trace"));
    private final Label result = Labels.paragraph("", "key-value");
    private boolean isUpdating;

    /// @param onChange runs when the user changes the message or turns the tracing on or off
    RouteBar(Lifetime life, Runnable onChange) {
        getStyleClass().add("route-bar");
        exchange.setId("route-exchange");
        exchange.setAccessibleText(t("exchanges.exchange"));
        exchange.setConverter(Labels.choices(name -> VisibleText.line(ExchangeText.name(name))));
        exchange.setPrefWidth(180);
        exchange.setMinWidth(140);
        trace.setId("route-trace");
        trace.setMinWidth(USE_PREF_SIZE);
        result.setId("route-result");
        HBox.setHgrow(key, Priority.ALWAYS);
        getChildren().addAll(Labels.row(8, exchange, key, headers, trace), result);
        Runnable changed = () -> {
            if (!isUpdating) {
                onChange.run();
            }
        };
        for (TextField field : List.of(key, headers)) {
            field.setOnAction(_ -> trace.setSelected(true));
            life.follow(field.textProperty(), _ -> {
                boolean wasUpdating = isUpdating;
                isUpdating = true;
                trace.setSelected(key.getLength() + headers.getLength() > 0);
                isUpdating = wasUpdating;
            });
            life.onChange(field.textProperty(), changed);
        }
        life.onChange(exchange.valueProperty(), changed);
        life.onChange(trace.selectedProperty(), changed);
    }

    /// Keeps the chosen exchange if it is among them, and otherwise chooses `first`.
    void offer(List<String> names, String first) {
        isUpdating = true;
        String chosen = exchange().filter(names::contains).orElse(first);
        if (!exchange.getItems().equals(names)) {
            exchange.getItems().setAll(names);
        }
        exchange.setValue(chosen);
        isUpdating = false;
    }

    Optional<String> exchange() {
        return Optional.ofNullable(exchange.getValue());
    }

    void choose(String name) {
        exchange.setValue(name);
    }

    String key() {
        return key.getText();
    }

    TypedHeaders headers() {
        return TypedHeaders.ofList(headers.getText());
    }

    boolean isTracing() {
        return trace.isSelected();
    }

    /// Keeps what is typed.
    void stopTracing() {
        trace.setSelected(false);
    }

    /// @param isWarning whether the text reports a problem
    void showResult(String text, boolean isWarning) {
        result.setText(VisibleText.line(text));
        if (isWarning != result.getStyleClass().contains("tone-text-warn")) {
            result.getStyleClass().remove("tone-text-warn");
            result.getStyleClass().addAll(isWarning ? List.of("tone-text-warn") : List.of());
        }
    }
}
