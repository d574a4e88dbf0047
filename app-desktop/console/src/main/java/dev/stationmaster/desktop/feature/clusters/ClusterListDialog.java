package dev.stationmaster.desktop.feature.clusters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.remote.KnownClusters;
import dev.stationmaster.desktop.remote.PasswordStore;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.io.File;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.DirectoryChooser;

/// The switcher: lists the known clusters, and opens, adds and removes them.
public final class ClusterListDialog {
    private static final double WIDTH = 600;
    private static final double LIST_HEIGHT_MAX = 380;

    private final Desk desk;
    private final KnownClusters known;
    private final PasswordStore passwords;
    private final KnownCluster current;
    private final Consumer<KnownCluster> open;
    private final Runnable addRemote;

    public ClusterListDialog(
            Desk desk,
            KnownClusters known,
            PasswordStore passwords,
            KnownCluster current,
            Consumer<KnownCluster> open,
            Runnable addRemote) {
        this.desk = desk;
        this.known = known;
        this.passwords = passwords;
        this.current = current;
        this.open = open;
        this.addRemote = addRemote;
    }

    /// @param about facts about the open cluster
    public void show(String about) {
        VBox rows = new VBox();
        for (KnownCluster cluster : known.all()) {
            rows.getChildren().add(row(rows.getChildren().size(), cluster, about));
        }
        PlainScroll list = new PlainScroll(rows);
        list.setPrefWidth(WIDTH);
        list.setMaxHeight(LIST_HEIGHT_MAX);
        Button close = Labels.button("dialog-cancel", t("clusters.close"), desk.dialogs()::close);
        desk.dialogs()
                .show(
                        t("clusters.title"),
                        list,
                        close,
                        Labels.button("clusters-add-local", t("clusters.add.local"), this::chooseDirectory),
                        Labels.button("clusters-add-remote", t("clusters.add.remote"), addRemote),
                        close);
    }

    private Node row(int index, KnownCluster cluster, String about) {
        String name = switch (cluster) {
            case KnownCluster.Local local -> local.data().toString();
            case KnownCluster.Remote remote -> remote.api().toString();
        };
        String kind = cluster instanceof KnownCluster.Remote remote
                ? t("clusters.remote", remote.user())
                : t("clusters.local");
        VBox text = new VBox(2, Labels.text(name, "strong"), Labels.text(kind, "key-value"));
        HBox row = Labels.row(10, text, Labels.spring());
        row.getStyleClass().add("setting-row");
        if (cluster.equals(current)) {
            if (!about.isEmpty()) {
                text.getChildren().add(Labels.text(about, "key-value"));
            }
            row.getChildren().add(Labels.pill(Glyph.CHECK, t("clusters.current"), "accent"));
            return row;
        }
        if (!cluster.equals(known.standard())) {
            Button remove = Labels.button(
                    "clusters-remove-" + index, t("clusters.remove"), () -> remove(cluster, about), "link");
            remove.setAccessibleText(t("clusters.remove.named", name));
            row.getChildren().add(remove);
        }
        Button select = Labels.button("clusters-open-" + index, t("clusters.open"), () -> open.accept(cluster));
        select.setAccessibleText(t("clusters.open.named", name));
        row.getChildren().add(select);
        return row;
    }

    private void remove(KnownCluster cluster, String about) {
        known.remove(cluster);
        if (cluster instanceof KnownCluster.Remote remote) {
            desk.runner().run(BackgroundTask.quiet("delete the password", _ -> {
                passwords.delete(remote.account());
                return remote;
            }));
        }
        desk.dialogs().close();
        show(about);
    }

    private void chooseDirectory() {
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle(t("first.data"));
        File chosen = chooser.showDialog(desk.dialogs().node().getScene().getWindow());
        if (chosen != null) {
            open.accept(new KnownCluster.Local(chosen.toPath()));
        }
    }
}
