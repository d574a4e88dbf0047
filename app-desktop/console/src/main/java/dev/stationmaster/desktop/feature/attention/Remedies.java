package dev.stationmaster.desktop.feature.attention;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Notices;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.IncidentKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Where the buttons of a problem lead. A user who may not make a change is led to the screen that shows the cause.
public final class Remedies {
    /// @param id part of the ID of its button
    record Remedy(String id, String label, Runnable run) {}

    private final Desk desk;
    private final Function<String, Deed> keepLonger;
    private final Supplier<Deed> raiseReplicas;
    private final Consumer<Item> changeLimits;

    /// @param keepLonger opens the settings of a station with a longer retention
    /// @param raiseReplicas opens the dialog that gives all stations three replicas
    /// @param changeLimits opens the ack wait and max deliveries of a problem's group
    public Remedies(
            Desk desk, Function<String, Deed> keepLonger, Supplier<Deed> raiseReplicas, Consumer<Item> changeLimits) {

        this.desk = desk;
        this.keepLonger = keepLonger;
        this.raiseReplicas = raiseReplicas;
        this.changeLimits = changeLimits;
    }

    /// The main one first. There is none for an unknown kind that names no station.
    List<Remedy> of(Item item) {
        List<Remedy> remedies = new ArrayList<>();
        AttentionView.Service service = item.details().service();
        if (service != null) {
            remedies.add(open("service", new Place.Service(service.name())));
        }
        switch (item.kind()) {
            case AttentionView.EXPIRING_BACKLOG -> {
                if (!StationName.isStream(item.station())
                        && desk.actions().isOpen(Action.STATION_EDIT, item.station())) {
                    remedies.add(new Remedy(
                            "keep-longer",
                            t("unread.keep-longer"),
                            () -> desk.actions().run(keepLonger.apply(item.station()))));
                }
                remedies.add(subject(item));
            }
            case AttentionView.SCHEMA_REJECTIONS -> {
                remedies.add(open("schema", new Place.Schemas(item.schema())));
                remedies.add(subject(item));
            }
            case AttentionView.DEAD_LETTERS ->
                remedies.add(open("dead-letters", new Place.DeadLetters(item.station())));
            case AttentionView.DROPPED_MESSAGES -> {
                AttentionView.DroppingExchange exchange = item.exchange();
                if (exchange != null) {
                    remedies.add(open(
                            "exchange", new Place.Exchanges(exchange.vhost(), ExchangeText.name(exchange.name()))));
                }
            }
            case AttentionView.REFUSED_CLIENTS -> {
                remedies.add(open("refused", new Place.RefusedConnections()));
                remedies.add(open("users", new Place.Users()));
            }
            case AttentionView.SINGLE_REPLICA -> remedies.add(replicas());
            case AttentionView.QUORUM_LOST,
                    AttentionView.NODE_DOWN,
                    AttentionView.NODE_DEGRADED,
                    AttentionView.DATABASE,
                    AttentionView.DATABASE_UNWRITABLE -> {
                if (desk.session().rights().manages()) {
                    remedies.add(open("doctor", new Place.Logs("", 0)));
                }
            }
            default -> {
                if (!item.station().isEmpty() && service == null) {
                    remedies.add(subject(item));
                }
            }
        }
        return remedies;
    }

    /// For the page of its service or group: the change that helps comes first, and nothing leads to that page.
    List<Remedy> inDetail(Item item, AttentionModel model) {
        List<Remedy> offered = new ArrayList<>();
        List<String> command = item.details().command();
        if (!item.group().isEmpty() && desk.actions().isOpen(Action.GROUP_DELIVERY, item.station(), item.group())) {
            if (item.kind().equals(IncidentKinds.DUPLICATE_WORK)) {
                offered.add(new Remedy("ack-wait", t("attention.ack-wait"), () -> changeLimits.accept(item)));
            } else if (command.stream().anyMatch(argument -> argument.startsWith("--max-deliveries="))) {
                offered.add(
                        new Remedy("max-deliveries", t("attention.max-deliveries"), () -> changeLimits.accept(item)));
            }
        }
        AttentionView.MessagePosition message = item.details().message();
        if (message != null) {
            offered.add(open(
                    "message", new Place.Messages(item.station(), message.partition(), "seq:" + message.sequence())));
        }
        if (item.kind().equals(IncidentKinds.REJECTIONS) && command.indexOf("dls") == 0) {
            offered.add(open("dead-letters", new Place.DeadLetters(item.station())));
        }
        if (item.details().service() != null && !item.station().isEmpty()) {
            offered.add(subject(item));
        }
        offered.addAll(withDismissal(item, model));
        Place here = desk.navigator().place();
        offered.removeIf(remedy -> (here instanceof Place.Service && remedy.id().equals("service"))
                || (here instanceof Place.Group && remedy.id().equals("group")));
        return offered;
    }

    /// Those of [#of], followed by the ways in which the user may take the problem off the list.
    List<Remedy> withDismissal(Item item, AttentionModel model) {
        List<Remedy> offered = new ArrayList<>(of(item));
        Notices notices = desk.notices();
        if (item.dismissible()) {
            offered.add(new Remedy(
                    "dismiss",
                    t("attention.dismiss"),
                    () -> model.dismiss(item, () -> notices.done(t("attention.dismissed")), notices::failed)));
        }
        if (item.details().expectable()) {
            offered.add(new Remedy(
                    "expect",
                    t("attention.expect"),
                    () -> model.setExpected(
                            AttentionView.Expected.of(item),
                            true,
                            () -> notices.done(t("attention.expect.done")),
                            notices::failed)));
        }
        return offered;
    }

    /// Leads to the screen with all problems of a kind.
    Optional<Remedy> ofMore(Item last) {
        String kind = last.kind();
        if (last.details().service() != null) {
            return Optional.of(open("services", new Place.Services()));
        }
        if (AttentionView.isAboutGroups(kind)) {
            return Optional.of(open("groups", new Place.Groups()));
        }
        return switch (kind) {
            case AttentionView.DROPPED_MESSAGES -> Optional.of(open("exchanges", Place.Exchanges.ALL));
            case AttentionView.SCHEMA_REJECTIONS -> Optional.of(open("schemas", new Place.Schemas("")));
            // Only a user who can read all stations may list the dead letters of all.
            case AttentionView.DEAD_LETTERS ->
                Optional.of(
                        desk.session().rights().readsAll()
                                ? open("dead-letters", new Place.DeadLetters(""))
                                : open("stations", new Place.Stations()));
            default -> Optional.empty();
        };
    }

    /// Without a supervisor, or while it is scaling, the stations can still be edited one by one.
    private Remedy replicas() {
        if (!desk.actions().isOpen(Action.CLUSTER_SCALE)) {
            return open("stations", new Place.Stations());
        }
        return new Remedy("raise-replicas", t("attention.raise-replicas"), () -> {
            Deed raise = raiseReplicas.get();
            if (raise.isPossible()) {
                desk.actions().run(raise);
            } else {
                desk.notices().warn(t("attention.raise-replicas.refused", raise.refusal()));
                desk.navigator().go(new Place.Stations());
            }
        });
    }

    private Remedy subject(Item item) {
        return item.group().isEmpty()
                ? open("station", new Place.Station(item.station()))
                : new Remedy(
                        "group",
                        t(
                                GroupLabel.isOfQueue(item.station(), item.group())
                                        ? "attention.open.queue"
                                        : "attention.open.group"),
                        () -> desk.navigator().go(new Place.Group(item.station(), item.group())));
    }

    private Remedy open(String id, Place place) {
        return new Remedy(id, t("attention.open." + id), () -> desk.navigator().go(place));
    }
}
