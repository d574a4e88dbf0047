package dev.stationmaster.desktop.replay;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayRequest.Target;
import dev.stationmaster.gateway.contract.StationsView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// An entry of the replay dialog's list of targets.
///
/// @param group only for [Kind#GROUP]
record ReplayChoice(Kind kind, String station, String group) {
    enum Kind {
        FAILED_GROUPS,
        MOVE_BACK,
        GROUP,
        ALL_GROUPS,
        STATION,
        TOPIC,
        EXCHANGE
    }

    /// The likeliest first. Blocks.
    static List<ReplayChoice> of(ReplayInput input, ConsoleLink cluster) {
        String station = input.station();
        ReplayRequest.Source source = input.source();
        ReplayInput.Letters letters = input.letters();
        List<ReplayChoice> choices = new ArrayList<>();
        groups(cluster, station).forEach(group -> choices.add(new ReplayChoice(Kind.GROUP, station, group)));
        // A file, and dead letters that no group failed, are usually meant for the station itself.
        choices.add(
                source == null || letters != null ? 0 : choices.size(), new ReplayChoice(Kind.ALL_GROUPS, station, ""));
        if (letters != null && letters.hasGroup()) {
            choices.addFirst(new ReplayChoice(Kind.FAILED_GROUPS, station, ""));
        } else if (source != null
                && source.station() != null
                && cluster.replays().deadLetterQueues(station).causes().stream()
                        .anyMatch(cause -> cause.station().equals(station))) {
            choices.addFirst(new ReplayChoice(Kind.MOVE_BACK, station, ""));
        }
        Stream.of(Kind.STATION, Kind.TOPIC, Kind.EXCHANGE).forEach(kind -> choices.add(new ReplayChoice(kind, "", "")));
        return choices;
    }

    static List<String> groups(ConsoleLink cluster, String station) {
        return cluster.groups().groups().stream()
                .filter(row -> row.station().equals(station))
                .map(GroupsView.Row::group)
                .sorted()
                .toList();
    }

    boolean needsName() {
        return kind == Kind.STATION || kind == Kind.TOPIC || kind == Kind.EXCHANGE;
    }

    String label() {
        return switch (kind) {
            case FAILED_GROUPS -> t("replay.to.failed");
            case MOVE_BACK -> t("replay.to.back");
            case GROUP -> GroupLabel.inText(t("replay.to.group", GroupLabel.of(group)));
            case ALL_GROUPS -> station.isEmpty() ? t("replay.to.own") : t("replay.to.all", StationName.of(station));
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
            case FAILED_GROUPS, ALL_GROUPS -> Target.station(station, null, given);
            case STATION -> Target.station(StationName.ofQueue(name).orElse(name), null, given);
            case TOPIC -> Target.topic(name);
            case EXCHANGE -> Target.exchange(vhost.isEmpty() ? "/" : vhost, name, given);
        };
    }

    /// The resend job that delivers dead letters to this target and keeps their partitions. Empty for a target that
    /// only a replay reaches.
    Optional<JobRequest> resend(LetterSelection which, ReplayRequest request) {
        Target target = Objects.requireNonNull(request.target());
        String name = Objects.requireNonNullElse(target.station(), "");
        if (kind == Kind.FAILED_GROUPS) {
            return Optional.of(JobRequest.resend(which, null, request.itemsPerSecond(), null));
        }
        boolean isStation = kind == Kind.ALL_GROUPS || (kind == Kind.STATION && !StationsView.isStream(name));
        String toStation = kind == Kind.ALL_GROUPS ? JobRequest.HOME : name.toLowerCase(Locale.ROOT);
        return isStation && target.subject() == null
                ? Optional.of(JobRequest.resend(which, toStation, request.itemsPerSecond(), null))
                : Optional.empty();
    }
}
