package dev.stationmaster.desktop.feature.connect;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.ClusterEvent;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// Selects the [ClientOrigin] that the addresses and snippets are for. It is hidden for a remote cluster.
final class OriginBar {
    private final ComboBox<ClientOrigin> origins = new ComboBox<>();
    private final Label hint = Labels.paragraph("", "key-value");
    private final Button allow;
    private final HBox root;

    OriginBar(Desk desk, Runnable onChange) {
        origins.setId("connect-from");
        origins.setAccessibleText(t("connect.from"));
        origins.setConverter(Labels.choices(ClientOrigin::label));
        origins.setMinWidth(Region.USE_PREF_SIZE);
        hint.setId("connect-from-hint");
        allow = Labels.button(
                "act-allow-devices",
                t("connect.from.allow"),
                () -> origins.fireEvent(new ClusterEvent(ClusterEvent.EDIT_NETWORK)));
        allow.setMinWidth(Region.USE_PREF_SIZE);
        allow.managedProperty().bind(allow.visibleProperty());
        Label label = Labels.text(t("connect.from"), "strong");
        label.setMinWidth(Region.USE_PREF_SIZE);
        root = Labels.row(10, label, origins, hint, allow);
        if (desk.session().remote()) {
            origins.setValue(ClientOrigin.thisComputer(
                    desk.session().link().credentials().api().getHost()));
            root.setVisible(false);
            root.setManaged(false);
        } else {
            origins.getItems().setAll(ClientOrigin.ofLocalCluster(List.of()));
            origins.setValue(ClientOrigin.thisComputer(ClusterOptions.LOOPBACK));
            desk.runner()
                    .run(BackgroundTask.quiet("list the network addresses", _ -> MachineAddress.all())
                            .onSuccess(this::offer));
        }
        origins.setOnAction(_ -> onChange.run());
    }

    Region node() {
        return root;
    }

    /// Shows what applies to the selected origin, and returns the addresses for it.
    ConnectView show(ConnectView view) {
        ClientOrigin origin = origins.getValue();
        if (origin == null) {
            return view;
        }
        hint.setText(origin.hint(view, OperatingSystem.current()));
        allow.setVisible(origin.isRefusedBy(view));
        return origin.apply(view);
    }

    private void offer(List<MachineAddress> addresses) {
        ClientOrigin.Kind selected = origins.getValue().kind();
        origins.getItems().setAll(ClientOrigin.ofLocalCluster(addresses));
        origins.getItems().stream()
                .filter(origin -> origin.kind() == selected)
                .findFirst()
                .ifPresent(origins::setValue);
    }
}
