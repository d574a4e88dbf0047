package dev.stationmaster.desktop.feature.exchanges;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.FormKeys;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.traffic.TypedHeaders;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Sends a message to an exchange. The payload and the properties stay for the next message.
final class ExchangeSendDialog {
    private static final int COMMAND_LENGTH_MAX = 240;
    private static final List<String> PROPERTIES =
            List.of("content_type", "correlation_id", "reply_to", "message_id", "priority", "expiration");

    private final Desk desk;
    private final ExchangesModel model;
    private String payload = t("station.send.sample").strip();
    private Map<String, String> properties = Map.of();

    ExchangeSendDialog(Desk desk, ExchangesModel model) {
        this.desk = desk;
        this.model = model;
    }

    /// @param routing the exchange, and the key and headers that the dialog starts with
    Deed action(ExchangeMessage routing) {
        return Deed.of(Action.EXCHANGE_SEND, arguments(routing), () -> new Form(routing).show());
    }

    /// Of the equivalent command.
    private List<String> arguments(ExchangeMessage routing) {
        List<String> options = new ArrayList<>(List.of(Objects.requireNonNull(routing.exchange()), payload));
        options.add("--key=" + routing.routingKey());
        if (!ExchangeGraph.DEFAULT_VHOST.equals(routing.vhost())) {
            options.add("--vhost=" + routing.vhost());
        }
        headerEntries(routing).forEach(entry -> options.add("--header=" + entry));
        properties.forEach((name, value) -> options.add("--property=" + name + "=" + value));
        return options;
    }

    private static List<String> headerEntries(ExchangeMessage routing) {
        return new TypedHeaders(Objects.requireNonNullElse(routing.headers(), Map.of()), "").entries();
    }

    /// One showing of the dialog.
    private final class Form {
        private final String vhost;
        private final String exchange;
        private final TextField key;
        private final TextArea body = new TextArea(payload);
        private final TextArea headers;
        private final Map<String, TextField> propertyFields = new LinkedHashMap<>();
        private final Label problem = Labels.paragraph("", "tone-text-bad");
        private final Label command = Labels.paragraph("", "mono", "tone-text-accent");
        private final Button act = Labels.button("dialog-act", t("station.send.act"), this::send, "main");

        Form(ExchangeMessage routing) {
            vhost = Objects.requireNonNull(routing.vhost());
            exchange = Objects.requireNonNull(routing.exchange());
            key = new TextField(routing.routingKey());
            headers = new TextArea(String.join("\n", headerEntries(routing)));
            PROPERTIES.forEach(name -> propertyFields.put(name, new TextField(properties.getOrDefault(name, ""))));
        }

        void show() {
            body.setPrefRowCount(3);
            headers.setPrefRowCount(2);
            headers.setPromptText(t("exchanges.headers.prompt"));
            problem.setId("send-refusal");
            problem.managedProperty().bind(problem.textProperty().isNotEmpty());
            command.setId("send-command");
            List<Node> fields = propertyFields.entrySet().stream()
                    .map(field -> labeled(
                            "send-" + field.getKey(), t("exchanges.property." + field.getKey()), field.getValue()))
                    .toList();
            VBox form = new VBox(
                    8,
                    labeled("send-key", t("exchanges.key"), key),
                    labeled("send-body", t("station.send.body"), body),
                    labeled("send-headers", t("exchanges.headers"), headers),
                    new HBox(10, fields.subList(0, 3).toArray(Node[]::new)),
                    new HBox(10, fields.subList(3, 6).toArray(Node[]::new)),
                    problem,
                    command);
            form.setPrefWidth(600);
            Lifetime life = desk.dialogs().nextLifetime();
            Stream.<TextInputControl>concat(Stream.of(key, body, headers), propertyFields.values().stream())
                    .forEach(field -> life.follow(field.textProperty(), _ -> onTyped()));
            Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
            List.of(form, cancel, act).forEach(part -> FormKeys.install(part, act));
            desk.dialogs().show(t("exchanges.send.title", exchange), form, key, cancel, act);
        }

        private void onTyped() {
            payload = body.getText();
            Map<String, String> typed = new LinkedHashMap<>();
            propertyFields.forEach((name, field) -> {
                if (!field.getText().isBlank()) {
                    typed.put(name, field.getText().strip());
                }
            });
            properties = typed;
            problem.setText(VisibleText.line(typedHeaders().problem()));
            act.setDisable(!typedHeaders().problem().isEmpty());
            command.setText(desk.actions()
                    .command(action(routing()))
                    .filter(text ->
                            text.length() <= COMMAND_LENGTH_MAX && text.lines().count() <= 4)
                    .orElse(""));
        }

        private TypedHeaders typedHeaders() {
            return TypedHeaders.of(headers.getText().lines().toList());
        }

        private ExchangeMessage routing() {
            return ExchangeMessage.of(
                    vhost, exchange, key.getText(), typedHeaders().values());
        }

        private void send() {
            model.send(
                    routing().withContent(properties, payload.getBytes(StandardCharsets.UTF_8)),
                    this::onSent,
                    failure -> showProblem(Problem.of(failure).message()));
        }

        private void onSent(ExchangeRoute route) {
            if (route.reachesNothing() || !route.failures().isEmpty()) {
                showProblem(ExchangeText.sent(route));
                return;
            }
            if (isOpen()) {
                desk.dialogs().close();
            }
            desk.notices().done(ExchangeText.sent(route));
        }

        private void showProblem(String text) {
            if (isOpen()) {
                problem.setText(VisibleText.line(text));
            } else {
                desk.notices().warn(text);
            }
        }

        private boolean isOpen() {
            return act.getScene() != null;
        }
    }

    private static Node labeled(String id, String name, TextInputControl field) {
        field.setId(id);
        field.setAccessibleText(name);
        Label label = Labels.text(name, "strong");
        label.setLabelFor(field);
        VBox box = new VBox(4, label, field);
        box.setPrefWidth(1);
        HBox.setHgrow(box, Priority.ALWAYS);
        return box;
    }
}
