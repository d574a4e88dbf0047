package dev.stationmaster.desktop.feature.notify;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Actions;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.Durations;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView.Target;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The dialog that adds an address to tell, or changes one. An address that is known is not shown again: it may be a
/// secret.
final class TargetForm {
    private static final List<String> FORMS = List.of("slack", "json");
    private static final String USUAL_MESSAGES = "10000";
    private static final String USUAL_SECONDS = "60";

    private final Desk desk;
    private final NotifyModel model;
    private final Optional<Target> former;
    private final Runnable back;
    private final Lifetime life;
    private final TextField name;
    private final TextField address;
    private final TextField header;
    private final CheckBox removeHeaders = new CheckBox(t("notify.header.remove"));
    private final ComboBox<String> form = new ComboBox<>();
    private final Map<NoticeKind, CheckBox> kinds = new LinkedHashMap<>();
    private final TextField lagMessages;
    private final TextField lagSeconds;
    private final TextField dashboard;
    private final Label problem = Labels.paragraph("", "tone-text-bad", "small");
    private final Label command = Labels.paragraph("", "mono", "tone-text-accent", "small");
    private final Button act;

    /// @param former the one to change; empty for a new one
    /// @param back where the user came from
    TargetForm(Desk desk, NotifyModel model, Optional<Target> former, Runnable back) {
        this.desk = desk;
        this.life = desk.dialogs().nextLifetime();
        this.model = model;
        this.former = former;
        this.back = back;
        name = field("notify-name", "name", former.map(Target::name).orElse(""), t("notify.name.prompt"));
        name.setDisable(former.isPresent());
        address = field(
                "notify-address",
                "address",
                "",
                former.isPresent() ? t("notify.address.kept") : "https://hooks.slack.com/services/…");
        List<String> stored = former.map(Target::headerNames).orElse(List.of());
        header = field(
                "notify-header",
                "header",
                "",
                stored.isEmpty() ? "Authorization: Bearer …" : t("notify.header.kept", String.join(", ", stored)));
        removeHeaders.setId("notify-header-remove");
        removeHeaders.setVisible(!stored.isEmpty());
        removeHeaders.setManaged(!stored.isEmpty());
        form.setId("notify-form");
        form.setAccessibleText(t("notify.form"));
        form.setConverter(Labels.choices(word -> t("notify.form." + word)));
        form.getItems().setAll(FORMS);
        form.setValue(former.map(Target::form).orElse(FORMS.getFirst()));
        for (NoticeKind kind : NoticeKind.values()) {
            if (kind.isSelectable()) {
                CheckBox box = new CheckBox(t("notify.kind." + kind.word()));
                box.setId("notify-kind-" + kind.word());
                box.setSelected(
                        former.map(target -> target.kinds().contains(kind)).orElse(true));
                kinds.put(kind, box);
            }
        }
        lagMessages = field(
                "notify-lag-messages",
                "lag.messages",
                former.map(target -> String.valueOf(target.lagMessages())).orElse(USUAL_MESSAGES),
                USUAL_MESSAGES);
        lagSeconds = field(
                "notify-lag-seconds",
                "lag.seconds",
                former.map(target -> String.valueOf(target.lagSeconds())).orElse(USUAL_SECONDS),
                USUAL_SECONDS);
        lagMessages.setPrefColumnCount(7);
        lagSeconds.setPrefColumnCount(4);
        dashboard = field(
                "notify-dashboard",
                "dashboard",
                former.map(Target::dashboard).orElse(""),
                "http://broker.example:9000");
        problem.setId("notify-problem");
        act = Labels.button("dialog-act", t(former.isPresent() ? "notify.save" : "notify.add.act"), this::save, "main");
        act.setDefaultButton(true);
    }

    private static TextField field(String id, String key, String text, String prompt) {
        TextField field = new TextField(text);
        field.setId(id);
        field.setPromptText(prompt);
        field.setAccessibleText(t("notify." + key));
        return field;
    }

    void show() {
        FlowPane boxes = new FlowPane(16, 8);
        boxes.getChildren().addAll(kinds.values());
        boxes.setPrefWrapLength(560);
        VBox body = new VBox(
                12,
                line("name", name),
                line("address", address),
                line("header", header),
                removeHeaders,
                line("form", form),
                new VBox(6, Labels.text(t("notify.kinds"), "strong"), boxes),
                Labels.row(
                        8,
                        Labels.text(t("notify.lag.messages")),
                        lagMessages,
                        Labels.text(t("notify.lag.between")),
                        lagSeconds,
                        Labels.text(t("notify.lag.seconds"))),
                line("dashboard", dashboard),
                command,
                problem);
        body.setPrefWidth(600);
        follow();
        Button cancel = Labels.button("dialog-cancel", t("notify.back"), back);
        String title =
                former.map(target -> t("notify.change.title", target.name())).orElseGet(() -> t("notify.add.title"));
        desk.dialogs().show(title, body, former.isPresent() ? address : name, cancel, act);
    }

    private static Node line(String key, Node field) {
        Label label = Labels.text(t("notify." + key), "strong");
        label.setLabelFor(field);
        return new VBox(4, label, field, Labels.paragraph(t("notify." + key + ".hint"), "key-value"));
    }

    /// What is wrong is said while it is typed, and so is the command that does the same.
    private void follow() {
        for (TextField field : List.of(name, address, header, lagMessages, lagSeconds, dashboard)) {
            life.onChange(field.textProperty(), this::check);
        }
        life.onChange(form.valueProperty(), this::check);
        life.onChange(removeHeaders.selectedProperty(), this::check);
        kinds.values().forEach(box -> life.onChange(box.selectedProperty(), this::check));
        check();
    }

    private void check() {
        List<String> chosen = chosen();
        boolean isLag = chosen.contains(NoticeKind.LAG.word());
        lagMessages.setDisable(!isLag);
        lagSeconds.setDisable(!isLag);
        boolean isWhole = !name.getText().isBlank()
                && (former.isPresent() || !address.getText().isBlank());
        String wrong = wrongLag().isEmpty() ? headerProblem() : wrongLag();
        problem.setText(wrong.isEmpty() && chosen.isEmpty() ? t("notify.kinds.none") : wrong);
        boolean isFine = isWhole && wrong.isEmpty() && !chosen.isEmpty();
        act.setDisable(!isFine);
        command.setText(isFine ? Actions.shown(desk.actions().command(saving()).orElse("")) : "");
    }

    private String headerProblem() {
        try {
            var _ = headers();
            return "";
        } catch (IllegalArgumentException _) {
            return t("notify.header.invalid");
        }
    }

    /// Null keeps the stored headers.
    private @Nullable Map<String, String> headers() {
        if (!header.getText().isBlank()) {
            return NotificationRequest.parseHeaders(List.of(header.getText()));
        }
        return removeHeaders.isSelected() ? Map.of() : null;
    }

    private String wrongLag() {
        if (lagMessages.isDisable()) {
            return "";
        }
        if (messages() < 1) {
            return t("notify.lag.messages.wrong", lagMessages.getText());
        }
        return seconds() < 1 ? t("notify.lag.seconds.wrong", lagSeconds.getText()) : "";
    }

    /// 0 when the text is invalid.
    private long messages() {
        return TypedNumbers.whole(lagMessages.getText()).orElse(0);
    }

    /// 0 when the text is invalid.
    private long seconds() {
        try {
            return TypedNumbers.whole(lagSeconds.getText())
                    .orElseGet(() -> Durations.parse(lagSeconds.getText()).toSeconds());
        } catch (InvalidInputException _) {
            return 0;
        }
    }

    private Deed saving() {
        return Deed.of(Action.NOTIFY_SET, NotifyModel.words(request()), this::save);
    }

    private List<String> chosen() {
        return kinds.entrySet().stream()
                .filter(kind -> kind.getValue().isSelected())
                .map(kind -> kind.getKey().word())
                .toList();
    }

    private NotificationRequest request() {
        List<String> chosen = chosen();
        boolean isAll = chosen.size() == kinds.size() && former.isEmpty();
        return new NotificationRequest(
                name.getText().strip(),
                address.getText().isBlank() ? null : address.getText().strip(),
                form.getValue(),
                isAll ? null : chosen,
                number(lagMessages, messages(), USUAL_MESSAGES),
                number(lagSeconds, seconds(), USUAL_SECONDS),
                dashboard.getText().strip().equals(former.map(Target::dashboard).orElse(""))
                        ? null
                        : dashboard.getText().strip(),
                headers());
    }

    /// What is usual goes without saying.
    private @Nullable Long number(TextField field, long value, String usual) {
        String text = field.getText().strip();
        return field.isDisable() || (former.isEmpty() && text.equals(usual)) ? null : (Long) value;
    }

    private void save() {
        model.save(
                request(), back, failure -> problem.setText(Problem.of(failure).message()));
    }
}
