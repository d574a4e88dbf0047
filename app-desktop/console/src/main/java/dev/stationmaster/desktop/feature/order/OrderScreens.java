package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.shell.TabScreen;
import java.time.Clock;
import java.util.List;
import java.util.function.IntSupplier;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Creates the ordering view, as a tab of a station or as a page of a consumer group.
///
/// @param nodes the size of the cluster
public record OrderScreens(Desk desk, IntSupplier nodes, Clock clock) {
    private record Page(Region node, Screen content) implements Screen {
        @Override
        public List<LiveModel<?>> live() {
            return content.live();
        }

        @Override
        public List<Deed> deeds() {
            return content.deeds();
        }

        @Override
        public boolean escape() {
            return content.escape();
        }
    }

    public TabScreen tab(Place.Ordering place, Lifetime life) {
        OrderModel model = model(place.station(), place.group());
        return new OrderScreen(desk, life, model, group -> new Place.Ordering(place.station(), group), nodes, clock);
    }

    public Screen ofGroup(Place.Order place, Lifetime life) {
        String station = place.station();
        OrderModel model = model(station, place.group());
        TabScreen content = new OrderScreen(desk, life, model, group -> new Place.Order(station, group), nodes, clock);
        PageHead head = new PageHead(
                t("order.title"),
                List.of(
                        new PageHead.Crumb(
                                t("nav.groups"), () -> desk.navigator().go(new Place.Groups())),
                        new PageHead.Crumb(
                                StationName.of(station), () -> desk.navigator().go(new Place.Station(station))),
                        new PageHead.Crumb(t("order.title"), () -> {})));
        head.actions(content.tools());
        VBox.setVgrow(content.node(), Priority.ALWAYS);
        VBox root = new VBox(12, head, content.node());
        root.setId("screen-order");
        return new Page(root, content);
    }

    private OrderModel model(String station, String group) {
        return new OrderModel(station, group, desk.session()::link, desk.runner(), clock);
    }
}
