package dev.stationmaster.desktop.feature.doctor;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.CommandText;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.WrappingRow;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.doctor.Remedy;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The doctor's findings, each with its remedy.
public final class DoctorPane {
    private final Desk desk;
    private final DoctorModel model;
    private final VBox findings = new VBox();
    private final PlainScroll scroll = new PlainScroll(findings);
    private final HBox verdict = Labels.row(0);
    private final Label checkedAt = Labels.text("", "key-value");
    private final Card card;

    public DoctorPane(Desk desk, Lifetime life, DoctorModel model) {
        this.desk = desk;
        this.model = model;
        scroll.setId("doctor-findings");
        scroll.setFocusTraversable(true);
        scroll.setAccessibleText(t("doctor.title"));
        StatePane<List<Finding>> states = new StatePane<>(life, scroll, model, Map.of());
        states.setMinHeight(0);
        String command = CommandText.of(List.of("doctor"), desk.session().commandOptions());
        Button copy = Labels.button(
                "copy-command",
                CommandText.of(List.of("doctor"), List.of()),
                () -> desk.actions().copy(command),
                "link",
                "mono");
        HBox foot = Labels.row(10, copy, Labels.spring(), checkedAt);
        foot.getStyleClass().add("table-foot");
        card = Card.titled(t("doctor.title"), verdict).with(states);
        card.getChildren().add(foot);
        card.setId("doctor");
        life.follow(model.stateProperty(), this::show);
        model.refresh();
    }

    public Region node() {
        return card;
    }

    /// The buttons for the head of the page.
    public List<Node> actions() {
        Button save = Labels.button(
                "doctor-diagnostics",
                t("diagnostics.open"),
                () -> model.collectDiagnostics(
                        bundle -> DiagnosticsDialog.show(desk, bundle, model.diagnosticsFileName()),
                        desk.notices()::failed));
        return List.of(save, Labels.button("doctor-again", t("doctor.again"), model::restart, "main"));
    }

    private void show(ViewState<List<Finding>> state) {
        List<Finding> all = state.best().orElse(List.of());
        findings.getChildren().setAll(all.stream().map(this::row).toList());
        verdict.getChildren().clear();
        checkedAt.setText("");
        if (state instanceof ViewState.Fresh<List<Finding>>(var _, var at)) {
            Finding.Status worst = all.getFirst().status();
            long count = all.stream()
                    .filter(finding -> finding.isProblem() || finding.status() == worst)
                    .count();
            String text = t("doctor.verdict." + (all.getFirst().isProblem() ? "problems" : worst.id()), count);
            verdict.getChildren().add(Labels.pill(glyph(worst), text, tone(worst)));
            checkedAt.setText(Figures.clock(at.toEpochMilli()));
            checkedAt.setTooltip(new Tooltip(t("doctor.checked", Figures.day(at.toEpochMilli()))));
        }
    }

    private Node row(Finding finding) {
        String name = t("doctor.check." + finding.check().id());
        Finding.Status status = finding.status();
        Label title = Labels.paragraph(
                status == Finding.Status.OK ? name : t("doctor.status." + status.id(), name), "doctor-name");
        title.setAccessibleText(t("doctor.status." + status.id(), name));
        title.setGraphic(
                new Icon(glyph(status), 11, status == Finding.Status.UNKNOWN ? "tone-muted" : "tone-" + tone(status)));
        VBox row = new VBox(title, Labels.paragraph(finding.text(), "doctor-text"));
        row.setId("finding-" + finding.check().id());
        row.getStyleClass().addAll("doctor-finding", "doctor-" + status.id());
        if (!finding.remedy().text().isEmpty()) {
            addRemedy(finding, row);
        }
        return row;
    }

    private void addRemedy(Finding finding, VBox row) {
        Remedy remedy = finding.remedy();
        row.getChildren().add(Labels.paragraph(remedy.text(), "doctor-text"));
        WrappingRow buttons = new WrappingRow(8);
        if (remedy.automatic()) {
            Deed fix = Deed.of(Action.DOCTOR_FIX, List.of(finding.check().id()), () -> {
                // The button is about to go, and the focus would jump to the top of the window.
                scroll.requestFocus();
                buttons.getChildren().getFirst().setDisable(true);
                model.fix(finding.check(), desk.notices()::failed);
            });
            Button button = desk.actions().button(fix);
            button.setText(t("doctor.fix." + finding.check().id()));
            buttons.getChildren().add(button);
        }
        if (!remedy.commands().isEmpty()) {
            List<String> options = desk.session()
                    .dataDirectory()
                    .map(data -> List.of("--data", data.toString()))
                    .orElse(List.of());
            row.getChildren().add(Labels.paragraph(commands(remedy, List.of(), "\n"), "doctor-text", "mono"));
            buttons.getChildren()
                    .add(Labels.button(
                            "doctor-copy-" + finding.check().id(),
                            t("doctor.copy"),
                            () -> desk.actions().copy(commands(remedy, options, " && "))));
            row.getChildren().add(buttons);
        }
    }

    private static String commands(Remedy remedy, List<String> options, String separator) {
        return remedy.commands().stream()
                .map(arguments -> CommandText.of(arguments, options))
                .collect(Collectors.joining(separator));
    }

    private static Glyph glyph(Finding.Status status) {
        return switch (status) {
            case OK -> Glyph.CHECK;
            case UNKNOWN -> Glyph.RING;
            case WARNING -> Glyph.TRIANGLE;
            case FAILED -> Glyph.CROSS;
        };
    }

    private static String tone(Finding.Status status) {
        return switch (status) {
            case OK -> "ok";
            case UNKNOWN -> "plain";
            case WARNING -> "warn";
            case FAILED -> "bad";
        };
    }
}
