package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.events.NewEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Tells what changed from picture to picture, also between the last one of a former gateway and the first of this one.
/// Confined to the watch thread.
final class Changes {
    private final Events events;
    private final StateFile<Seen> file;
    private final Doubts doubts = new Doubts();
    private volatile Seen seen;

    /// @param directory where it is kept what was seen
    Changes(Events events, Path directory) {
        this.events = events;
        this.file = new StateFile<>(directory.resolve("seen.json"), Seen.class);
        this.seen = file.read().orElse(Seen.NOTHING);
    }

    void take(Picture picture) {
        Sample sample = picture.sample();
        long now = sample.atMillis();
        boolean isFirst = seen.equals(Seen.NOTHING);
        if (isFirst && (sample.stations().isEmpty() || sample.cluster().isEmpty())) {
            return;
        }
        List<NewEvent> found = new ArrayList<>();
        Map<Integer, Long> away = seen.awaySince();
        Map<String, Seen.Lead> leads = seen.leads();
        Map<String, StationsReply.Station> stations = seen.stations();
        Map<String, Set<String>> groups = seen.groups();
        Seen.Reported health = seen.health();
        if (sample.stations().isPresent()) {
            StationChanges changes = new StationChanges(seen, isFirst, picture.stations(), now);
            found.addAll(changes.events());
            stations = changes.stations();
            groups = changes.groups();
        }
        if (sample.cluster().isPresent()) {
            PartitionNames names = new PartitionNames(picture.all());
            ClusterChanges changes = new ClusterChanges(seen, sample.cluster().get(), names, doubts, now);
            found.addAll(changes.events());
            away = changes.awaySince();
            leads = changes.leads();
            HealthChanges nodes =
                    new HealthChanges(health, away, sample.cluster().get(), names, doubts, now);
            found.addAll(nodes.events());
            health = nodes.reported();
        }
        tell(found, new Seen(seen.lastEvent(), away, leads, stations, groups, health));
    }

    /// For any thread.
    Outages outages() {
        Seen now = seen;
        Map<String, Long> withoutQuorum = now.leads().entrySet().stream()
                .filter(lead -> !lead.getValue().majority())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, lead -> lead.getValue().lostSince()));
        return new Outages(now.awaySince(), now.health().degradedSince(), withoutQuorum);
    }

    /// No node answered this time.
    void silence(long nowMillis) {
        ClusterChanges changes = new ClusterChanges(seen, doubts, nowMillis);
        tell(
                changes.events(),
                new Seen(
                        seen.lastEvent(),
                        changes.awaySince(),
                        changes.leads(),
                        seen.stations(),
                        seen.groups(),
                        seen.health()));
    }

    private void tell(List<NewEvent> found, Seen now) {
        if (found.isEmpty() && now.equals(seen)) {
            return;
        }
        events.tell(found.stream().filter(event -> !isTold(event)).toList());
        seen = now.withLastEvent(events.newestNumber());
        file.write(seen);
    }

    /// A gateway that was killed between telling and writing down would tell again.
    private boolean isTold(NewEvent event) {
        return !events.newest(
                        1,
                        told -> told.number() > seen.lastEvent()
                                && told.kind() == event.kind()
                                && told.about().equals(event.about()))
                .isEmpty();
    }
}
