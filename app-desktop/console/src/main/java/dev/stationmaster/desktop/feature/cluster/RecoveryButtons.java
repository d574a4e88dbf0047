package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.CommandText;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.cluster.RecoveryAdvice.Step;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import javafx.scene.control.Button;

/// The buttons that carry out the remedies of an unhealthy cluster. Equal values have the same buttons.
///
/// @param start the nodes to start, and `replace` those to replace
/// @param recover whether the cluster needs `stationmaster recover`
/// @param doctor whether there is a failure, as opposed to nodes that a user has stopped
record RecoveryButtons(List<Integer> start, List<Integer> replace, boolean recover, boolean doctor) {
    static RecoveryButtons of(ClusterView view) {
        RecoveryAdvice advice = RecoveryAdvice.of(view);
        return new RecoveryButtons(
                advice.nodes(Step.START),
                advice.nodes(Step.REPLACE),
                !advice.nodes(Step.RECOVER).isEmpty(),
                view.nodes().stream()
                        .anyMatch(
                                node -> !List.of("healthy", "stopped", "killed").contains(node.state())));
    }

    /// None for a user who may not manage nodes.
    List<Button> create(Desk desk, BiConsumer<Integer, NodeAction> act) {
        if (!desk.actions().isOpen(Action.NODE_START)) {
            return List.of();
        }
        List<Button> buttons = new ArrayList<>();
        for (int node : start) {
            buttons.add(
                    button("start-" + node, t("cluster.start.node", node), () -> act.accept(node, NodeAction.START)));
        }
        for (int node : replace) {
            buttons.add(button(
                    "replace-" + node, t("cluster.replace.node", node), () -> act.accept(node, NodeAction.REPLACE)));
        }
        if (recover) {
            buttons.add(button(
                    "recover", t("cluster.recover.copy"), () -> desk.actions().copy(recoverCommands(desk))));
        }
        if (doctor) {
            buttons.add(
                    button("doctor", t("doctor.open"), () -> desk.navigator().go(new Place.Logs("", 0))));
        }
        return buttons;
    }

    private static Button button(String id, String text, Runnable action) {
        return Labels.button("act-banner-" + id, text, action, "link");
    }

    private static String recoverCommands(Desk desk) {
        List<String> options = desk.session()
                .dataDirectory()
                .map(data -> List.of("--data", data.toString()))
                .orElse(List.of());
        return RecoveryAdvice.RECOVER_COMMANDS.stream()
                .map(arguments -> CommandText.of(arguments, options))
                .collect(Collectors.joining(" && "));
    }
}
