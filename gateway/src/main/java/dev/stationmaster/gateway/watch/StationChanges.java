package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView.About;
import dev.stationmaster.gateway.events.NewEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What happened to stations and consumer groups between what was seen last and now.
final class StationChanges {
    private final long atMillis;
    private final List<NewEvent> events = new ArrayList<>();
    private final Map<String, StationsReply.Station> stations = new HashMap<>();
    private final Map<String, Set<String>> groups = new HashMap<>();

    /// @param isFirst nothing was seen before, so nothing is new
    StationChanges(Seen seen, boolean isFirst, List<StationFigures> now, long atMillis) {
        this.atMillis = atMillis;
        for (StationFigures station : now) {
            StationsReply.Station former = seen.stations().get(station.name());
            stations.put(station.name(), station.facts());
            if (!isFirst) {
                station(former, station.facts());
            }
            boolean same = former != null
                    && former.createdInstant().equals(station.facts().createdInstant());
            Set<String> none = isFirst ? null : Set.of();
            groups(same ? seen.groups().get(station.name()) : none, station);
        }
        seen.stations().keySet().stream()
                .filter(name -> !stations.containsKey(name))
                .sorted()
                .forEach(this::removed);
    }

    private void station(StationsReply.@Nullable Station former, StationsReply.Station now) {
        if (former != null && !former.createdInstant().equals(now.createdInstant())) {
            removed(now.name());
        }
        if (former == null || !former.createdInstant().equals(now.createdInstant())) {
            String by = now.createdBy() == null || now.createdBy().isEmpty() ? "" : " by " + now.createdBy();
            add(EventKind.STATION_CREATED, "Station " + now.name() + " was created" + by, About.station(now.name()));
            return;
        }
        List<String> changed = changed(former, now);
        if (!changed.isEmpty()) {
            add(
                    EventKind.STATION_CHANGED,
                    "Station " + now.name() + " was updated: " + String.join(", ", changed),
                    About.station(now.name()));
        }
    }

    private static List<String> changed(StationsReply.Station former, StationsReply.Station now) {
        List<String> changed = new ArrayList<>();
        if (!Objects.equals(former.retentionType(), now.retentionType())
                || former.retentionValue() != now.retentionValue()) {
            changed.add("retention");
        }
        if (!Objects.equals(former.schema(), now.schema())) {
            changed.add("schema");
        }
        if (former.idempotencyWindowMs() != now.idempotencyWindowMs()) {
            changed.add("idempotency window");
        }
        if (former.dlsPoison() != now.dlsPoison()
                || former.dlsSchemaverse() != now.dlsSchemaverse()
                || !Objects.equals(former.dlsStation(), now.dlsStation())) {
            changed.add("dead-letter settings");
        }
        if (former.partitionList().size() != now.partitionList().size()) {
            changed.add("number of partitions");
        }
        if (former.replicas() != now.replicas()) {
            changed.add("number of replicas");
        }
        return changed;
    }

    private void removed(String station) {
        add(EventKind.STATION_REMOVED, "Station " + station + " was deleted", About.station(station));
    }

    /// Groups are known only when every partition answered; `former` is null where they never were.
    private void groups(@Nullable Set<String> former, StationFigures station) {
        Set<String> now = station.isComplete()
                ? station.groups().stream().map(GroupFigures::name).collect(Collectors.toSet())
                : former;
        if (now != null) {
            groups.put(station.name(), now);
        }
        if (now != null && former != null) {
            tell(EventKind.GROUP_CREATED, station.name(), without(now, former), "created");
            tell(EventKind.GROUP_REMOVED, station.name(), without(former, now), "deleted");
        }
    }

    private static List<String> without(Set<String> all, Set<String> known) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(known);
        return List.copyOf(rest);
    }

    private void tell(EventKind kind, String station, List<String> names, String what) {
        if (names.size() == 1) {
            String name = names.getFirst();
            add(kind, "Group " + name + " on " + station + " was " + what, About.group(station, name));
        } else if (!names.isEmpty()) {
            add(kind, "Groups " + Phrases.some(names) + " on " + station + " were " + what, About.station(station));
        }
    }

    private void add(EventKind kind, String text, About about) {
        events.add(new NewEvent(atMillis, kind, text, about));
    }

    List<NewEvent> events() {
        return events;
    }

    Map<String, StationsReply.Station> stations() {
        return stations;
    }

    Map<String, Set<String>> groups() {
        return groups;
    }
}
