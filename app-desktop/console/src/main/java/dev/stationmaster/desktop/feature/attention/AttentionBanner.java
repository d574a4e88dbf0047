package dev.stationmaster.desktop.feature.attention;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.attention.Remedies.Remedy;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import java.time.Clock;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The worst problem on one line, with a button that opens the whole list. It takes no room while there is no problem
/// and every check is complete.
public final class AttentionBanner extends HBox {
    private static final double DIALOG_WIDTH = 840;

    private final Desk desk;
    private final AttentionModel model;
    private final Remedies remedies;
    private final Clock clock;
    private final Label title = Labels.text("", "strong");
    private final Button more = Labels.button("attention-all", "", this::openList, "link");
    private final Drawing drawing = new Drawing();

    public AttentionBanner(Desk desk, Lifetime life, AttentionModel model, Remedies remedies, Clock clock) {
        super(12);
        this.desk = desk;
        this.model = model;
        this.remedies = remedies;
        this.clock = clock;
        setId("attention-banner");
        managedProperty().bind(visibleProperty());
        more.setMinWidth(USE_PREF_SIZE);
        life.follow(model.stateProperty(), this::show);
    }

    private void show(ViewState<AttentionView> state) {
        AttentionView view = model.current().orElse(AttentionView.UNKNOWN);
        setVisible(!(state instanceof ViewState.Loading)
                && !(view.items().isEmpty() && view.unchecked().isEmpty()));
        more.setText(view.total() > 1 ? t("attention.banner.more", view.total() - 1) : t("attention.banner.details"));
        if (view.items().isEmpty()) {
            title.setText(
                    model.current().isPresent()
                            ? VisibleText.line(AttentionText.unchecked(view.unchecked()))
                            : t("attention.banner.unknown"));
            drawing.of(List.of(), () -> draw(AttentionView.WARNING, List.of()));
        } else {
            Item worst = view.items().getFirst();
            title.setText(VisibleText.line(AttentionText.title(worst)));
            drawing.of(AttentionCard.key(worst), () -> draw(worst.severity(), remedies.withDismissal(worst, model)));
        }
    }

    private void draw(String severity, List<Remedy> offered) {
        String tone = switch (severity) {
            case AttentionView.CRITICAL -> "strip-bad";
            case AttentionView.INFO -> "strip-accent";
            default -> "strip-warn";
        };
        getStyleClass().setAll("strip", tone, "attention-banner");
        getChildren().setAll(AttentionRow.icon(severity), title, more, Labels.spring());
        getChildren().addAll(AttentionRow.buttons("attention-worst", offered).reversed());
    }

    private void openList() {
        Lifetime life = desk.dialogs().nextLifetime();
        VBox body = new VBox();
        body.setPrefWidth(DIALOG_WIDTH);
        body.getChildren().addAll(new AttentionCard(desk, life, model, remedies, clock).cards());
        Button close = Labels.button("dialog-cancel", t("close"), desk.dialogs()::close);
        life.onChange(desk.navigator().placeProperty(), desk.dialogs()::close);
        desk.dialogs().show(t("attention.banner.title"), body, close, close);
    }
}
