package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.ClusterPageExtension;
import dev.stationmaster.desktop.shell.Desk;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The commands for the whole cluster: buttons for the frequent ones, and a menu for the rest.
final class ClusterToolbar {
    private final Desk desk;
    private final UpgradeModel upgrade;
    private final SampleModel sampleModel;
    private final List<ClusterPageExtension> extensions;
    private final Deed stop;
    private final Deed restart;
    private final Deed create;
    private final Deed sample;

    ClusterToolbar(
            Desk desk,
            UpgradeModel upgrade,
            SampleModel sampleModel,
            Runnable stopCluster,
            Runnable newStation,
            List<ClusterPageExtension> extensions) {
        this.desk = desk;
        this.upgrade = upgrade;
        this.sampleModel = sampleModel;
        this.extensions = extensions;
        stop = Deed.of(Action.CLUSTER_STOP, List.of(), stopCluster).saying(Action.CLUSTER_STOP.text(".text"));
        restart = Deed.of(Action.CLUSTER_RESTART, List.of(), () -> upgrade.restartCluster(desk.notices()::failed))
                .saying(Action.CLUSTER_RESTART.text(".text"));
        create = Deed.of(Action.STATION_CREATE, List.of("new-station"), newStation);
        sample = GettingStarted.sampleCommand(desk, sampleModel);
    }

    Node[] buttons() {
        List<Node> sampleButtons = GettingStarted.sampleButtons(desk, sampleModel);
        Button stopButton = desk.actions().button(stop);
        stopButton.setGraphic(new Icon(Glyph.STOP, 11));
        MenuButton manage = desk.actions().menuButton("cluster-manage", t("cluster.manage"), this::menuCommands);

        return new Node[] {
            sampleButtons.getFirst(),
            sampleButtons.getLast(),
            stopButton,
            desk.actions().leadingTo(Action.CLUSTER_RESTART, manage),
            desk.actions().button(create, "main")
        };
    }

    List<Deed> commands() {
        Deed drill = Deed.of(Action.DRILL, List.of("kill-leader"), this::openDrills);
        return Stream.concat(Stream.of(create, stop, sample, drill), menuCommands().stream())
                .toList();
    }

    /// Offers the restart while a different release is installed.
    Region upgradeStrip(Lifetime life) {
        Label sentence = Labels.text("");
        HBox strip = Labels.row(12, sentence, Labels.spring(), desk.actions().button(restart));
        strip.setId("upgrade-strip");
        life.follow(upgrade.restartingProperty(), strip::setDisable);
        strip.getStyleClass().addAll("strip", "strip-accent");
        strip.managedProperty().bind(strip.visibleProperty());
        life.follow(upgrade.stateProperty(), _ -> {
            sentence.setText(t("cluster.upgrade", upgrade.waiting()));
            strip.setVisible(!upgrade.waiting().isEmpty());
        });
        return strip;
    }

    private List<Deed> menuCommands() {
        return Stream.concat(
                        Stream.of(restart.unless(desk.session().local() ? "" : t("cluster.local.only"))),
                        extensions.stream().flatMap(extension -> extension.commands().stream()))
                .toList();
    }

    private void openDrills() {
        desk.navigator().go(new Place.Drills());
    }
}
