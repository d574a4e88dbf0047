package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.gateway.contract.ClusterView;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// Marks the window of a remote cluster, and reports a lost connection or a rejected login.
final class RemoteStripe extends HBox {
    private static final PseudoClass LOST = PseudoClass.getPseudoClass("lost");

    private final Session session;
    private final ShellModel model;
    private final Label text = Labels.paragraph("", "strip-text");
    private final Button reconnect = Labels.button(
            "remote-reconnect",
            t("remote.reconnect"),
            () -> fireEvent(new ClusterEvent(ClusterEvent.RECONNECT)),
            "link");

    RemoteStripe(Session session, ShellModel model) {
        this.session = session;
        this.model = model;
        setId("remote-stripe");
        text.setId("remote-state");
        getStyleClass().add("remote-stripe");
        getChildren().addAll(text, Labels.spring(), reconnect);
        managedProperty().bind(visibleProperty());
        reconnect.managedProperty().bind(reconnect.visibleProperty());
        model.stateProperty().subscribe(_ -> update());
        session.rightsProperty().subscribe(this::update);
        session.linkProperty().subscribe(this::update);
    }

    private void update() {
        setVisible(session.remote() && session.connected());
        if (!isVisible()) {
            return;
        }
        String address = session.link().address();
        String user = session.rights().user();
        String problem = switch (model.state()) {
            case ViewState.Stale<ClusterView>(var _, var asOf, var _) ->
                t("remote.lost", address, Figures.time(asOf.toEpochMilli()));
            case ViewState.Failed<ClusterView>(var cause, var since, var _)
            when cause.unreachable() -> t("remote.lost", address, Figures.time(since.toEpochMilli()));
            case ViewState.Failed<ClusterView>(var cause, var _, var _)
            when cause.code().equals("SM-LOGIN") -> t("remote.rejected", address, user);
            default -> "";
        };
        String identity = t(session.rights().writesSome() ? "remote.stripe" : "remote.stripe.read.only", address, user);
        text.setText(VisibleText.line(problem.isEmpty() ? identity : problem));
        reconnect.setVisible(!problem.isEmpty());
        pseudoClassStateChanged(LOST, !problem.isEmpty());
    }
}
