package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.SchemaView;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Validates a typed payload against the newest versions of a schema.
final class PayloadTrialPane {
    private final SchemasModel model;
    private final TextArea payload = new TextArea();
    private final VBox verdicts = new VBox();
    private final Button load;
    private final Card card;
    private @Nullable SchemaView schema;

    /// @param impact its first rejected message is the one that can be loaded
    PayloadTrialPane(Desk desk, Lifetime life, SchemasModel model, ImpactModel impact) {
        this.model = model;
        payload.setId("schema-message");
        payload.setPromptText(t("schemas.try.prompt"));
        payload.setAccessibleText(t("schemas.try"));
        payload.getStyleClass().add("mono");
        payload.setPrefRowCount(9);
        payload.setWrapText(true);
        load = Labels.button(
                "schema-load",
                t("schemas.try.load"),
                () -> {
                    if (schema != null) {
                        model.sample(schema, impact.resultsProperty().get(), payload::setText, desk.notices()::failed);
                    }
                },
                "link");
        load.setAccessibleHelp(t("schemas.try.load.help"));
        load.setMinWidth(Region.USE_PREF_SIZE);
        PlainScroll results = new PlainScroll(verdicts);
        results.setPrefHeight(60);
        VBox.setVgrow(results, Priority.ALWAYS);
        card = Card.titled(t("schemas.try"), load);
        Label note = Labels.paragraph(t("schemas.try.note"), "key-value", "card-foot");
        note.setMaxWidth(Double.MAX_VALUE);
        card.getChildren().addAll(payload, results, note);
        life.follow(payload.textProperty(), _ -> validate());
        life.follow(
                model.verdictsProperty(),
                all -> verdicts.getChildren()
                        .setAll(all.stream().map(PayloadTrialPane::row).toList()));
    }

    Card node() {
        return card;
    }

    void show(SchemaView shown) {
        schema = shown;
        // Protobuf payloads are binary, and cannot be edited as text.
        load.setVisible(!shown.stations().isEmpty() && !shown.kind().equals("protobuf"));
        validate();
    }

    private void validate() {
        if (schema != null) {
            model.attempt(schema, payload.getText());
        }
    }

    private static Node row(SchemasModel.Verdict verdict) {
        boolean isValid = verdict.text().isEmpty();
        String tone = isValid ? "ok" : "bad";
        Label version = Labels.text("v" + verdict.version(), "mono");
        version.setMinWidth(Region.USE_PREF_SIZE);
        HBox row = Labels.row(
                8,
                version,
                new Icon(isValid ? Glyph.CHECK : Glyph.CROSS, 11, "tone-" + tone),
                Labels.paragraph(verdict.text().orElse(t("schemas.takes")), "tone-text-" + tone));
        row.getStyleClass().add("wrapped-row");
        return row;
    }
}
