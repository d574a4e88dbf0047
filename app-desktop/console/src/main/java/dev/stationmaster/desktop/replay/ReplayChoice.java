package dev.stationmaster.desktop.replay;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.ReplayRequest.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// An entry of the replay dialog's list of targets.
///
/// @param group only for [Kind#GROUP]
record ReplayChoice(Kind kind, String station, String group) {
    enum Kind {
        MOVE_BACK,
        GROUP,
        ALL_GROUPS,
        STATION,
        TOPIC,
        EXCHANGE
    }

    static List<ReplayChoice> of(ReplayInput input, List<String> groups, boolean mayMoveBack) {
        String station = input.station();
        List<ReplayChoice> choices = new ArrayList<>();
        if (mayMoveBack) {
            choices.add(new ReplayChoice(Kind.MOVE_BACK, station, ""));
        }
        groups.forEach(group -> choices.add(new ReplayChoice(Kind.GROUP, station, group)));
        if (!station.isEmpty()) {
            // A file is usually meant for the station itself.
            choices.add(input.source() == null ? 0 : choices.size(), new ReplayChoice(Kind.ALL_GROUPS, station, ""));
        }
        Stream.of(Kind.STATION, Kind.TOPIC, Kind.EXCHANGE).forEach(kind -> choices.add(new ReplayChoice(kind, "", "")));
        return choices;
    }

    boolean needsName() {
        return station.isEmpty();
    }

    String label() {
        return switch (kind) {
            case MOVE_BACK -> t("replay.to.back");
            case GROUP -> t("replay.to.group", GroupLabel.of(group));
            case ALL_GROUPS -> t("replay.to.all", StationName.queueLabel(station));
            case STATION -> t("replay.to.station");
            case TOPIC -> t("replay.to.topic");
            case EXCHANGE -> t("replay.to.exchange");
        };
    }

    /// @param address the routing key for an exchange, or the subject for a NATS stream; `""` for each message's
    ///     own
    Target target(String name, String address, String vhost) {
        String given = address.isEmpty() ? null : address;
        return switch (kind) {
            case MOVE_BACK -> Target.MOVE_BACK;
            case GROUP -> Target.station(station, group, given);
            case ALL_GROUPS -> Target.station(station, null, given);
            case STATION -> Target.station(StationName.ofQueue(name).orElse(name), null, given);
            case TOPIC -> Target.topic(name);
            case EXCHANGE -> Target.exchange(vhost.isEmpty() ? "/" : vhost, name, given);
        };
    }
}
