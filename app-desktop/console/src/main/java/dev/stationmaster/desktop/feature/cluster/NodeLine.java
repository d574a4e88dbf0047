package dev.stationmaster.desktop.feature.cluster;

import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.gateway.contract.ClusterView.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;
import javafx.scene.shape.StrokeLineCap;

/// The nodes side by side as stops on one line; the line between two that both serve is whole, else dotted.
final class NodeLine extends Pane {
    private static final double WIDEST = 246;
    private static final double NARROWEST = 124;
    private static final double ROOMY = 220;
    private static final double GAP = 12;
    private static final double HEIGHT = 172;
    private static final double LINK_Y = 50;

    private final BiConsumer<Integer, NodeAction> act;
    private final boolean mayAct;
    private final LogLinks logs;
    private final List<NodeCard> cards = new ArrayList<>();
    private final List<Line> links = new ArrayList<>();

    NodeLine(BiConsumer<Integer, NodeAction> act, boolean mayAct, LogLinks logs) {
        this.logs = logs;
        this.mayAct = mayAct;
        this.act = act;
        setMinHeight(USE_PREF_SIZE);
        setPrefHeight(HEIGHT);
    }

    void show(List<Node> nodes, boolean current, Set<Integer> busy, long nowMillis) {
        if (cards.size() != nodes.size()) {
            rebuild(nodes);
        }
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);

            cards.get(i).show(node, current, busy.contains(node.id()), nowMillis);
            if (i > 0) {
                boolean whole = current && NodeCard.serves(node) && NodeCard.serves(nodes.get(i - 1));
                showLink(links.get(i - 1), whole);
            }
        }
    }

    private static void showLink(Line link, boolean whole) {
        String style = whole ? "link-whole" : "link-broken";
        if (!link.getStyleClass().contains(style)) {
            link.getStyleClass().setAll(style);
            link.getStrokeDashArray().setAll(whole ? List.of() : List.of(1.0, 9.0));
            link.setStrokeLineCap(whole ? StrokeLineCap.BUTT : StrokeLineCap.ROUND);
        }
    }

    /// Below this the cards would not fit.
    double leastWidth() {
        return cards.size() * (NARROWEST + GAP) - GAP;
    }

    private void rebuild(List<Node> nodes) {
        cards.clear();
        links.clear();
        for (int i = 0; i < nodes.size(); i++) {
            cards.add(new NodeCard(nodes.get(i).id(), nodes.size(), act, mayAct));
            if (mayAct) {
                cards.getLast().addToHead(logs.ofNode(nodes.get(i).id()));
            }
            if (i > 0) {
                Line link = new Line();
                link.setStrokeWidth(5);
                links.add(link);
            }
        }
        getChildren().setAll(links);
        getChildren().addAll(cards);
    }

    @Override
    protected void layoutChildren() {
        int count = cards.size();
        if (count == 0) {
            return;
        }
        double gap = GAP;
        double width = Math.clamp((getWidth() - gap * (count - 1)) / count, NARROWEST, WIDEST);
        if (count > 1) {
            gap = Math.clamp((getWidth() - width * count) / (count - 1), GAP, 62);
        }
        // The state and the actions of a narrow card wrap.
        double height = HEIGHT;
        for (NodeCard card : cards) {
            card.narrow(width < ROOMY);
            height = Math.max(height, card.prefHeight(Math.floor(width)));
        }
        setPrefHeight(Math.ceil(height));
        for (int i = 0; i < count; i++) {
            double x = Math.floor(i * (width + gap));
            cards.get(i).resizeRelocate(x, 0, Math.floor(width), getPrefHeight());
            if (i > 0) {
                Line link = links.get(i - 1);
                link.setStartX(x - gap + 2);
                link.setEndX(x - 2);
                link.setStartY(LINK_Y);
                link.setEndY(LINK_Y);
            }
        }
    }
}
