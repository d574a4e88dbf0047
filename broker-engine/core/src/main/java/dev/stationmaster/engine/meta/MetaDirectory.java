package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamFeatures;
import dev.stationmaster.engine.stream.StreamSource;
import dev.stationmaster.engine.subject.SubjectPattern;
import dev.stationmaster.engine.subject.SubjectTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What this node has applied of the meta group. The group's loop changes it, everybody reads; a look-up beside a
/// change
/// sees either state. Streams and stations that are being created or removed are not in it.
public final class MetaDirectory implements Directory {
    private final ConcurrentSkipListMap<String, StreamRef> streams = new ConcurrentSkipListMap<>();
    private final Map<Long, StreamRef> streamsById = new ConcurrentHashMap<>();
    private final Set<Long> inMemory = ConcurrentHashMap.newKeySet();
    /// Name of the stream that each mirror mirrors.
    private final Map<String, String> mirrored = new ConcurrentHashMap<>();

    /// Name of the schema, by the id of each stream whose messages are held against it.
    private final Map<Long, String> enforced = new ConcurrentHashMap<>();

    private final SubjectTree<StreamRef> routes = new SubjectTree<>();
    private final ConcurrentSkipListMap<String, StationRef> stations = new ConcurrentSkipListMap<>();
    /// Streams that are no stations.
    private final ConcurrentSkipListMap<String, MetaState.Owner> plain = new ConcurrentSkipListMap<>();

    private volatile UserTable users = UserTable.EMPTY;
    private volatile Runnable onUsers = () -> {};
    private volatile Map<String, ActiveSchema> schemas = Map.of();
    private volatile Map<Long, List<SchemaTerm>> terms = Map.of();
    private volatile @Nullable Topology topology;
    private volatile long index;
    private volatile long snapshotsInstalled;

    /// By stream ID, ascending; replaced as a whole.
    private volatile Map<Long, Move> moves = Map.of();

    private volatile Set<GroupId> groupsInUse = Set.of();

    /// What is shown now, by id. Written by the meta group's loop.
    private final Map<Long, MetaState.Owner> shown = new ConcurrentHashMap<>();

    /// The names of the streams that are being created, by ID. Written by the meta group's loop.
    private final Map<Long, String> creating = new ConcurrentHashMap<>();

    /// Calls `listener` each time that the users have changed, on the meta group's loop: it must not block.
    public void onUsersChanged(Runnable listener) {
        onUsers = listener;
    }

    /// Takes in what has changed since the last call. Called by the meta group's loop only.
    void show(MetaState state, long appliedIndex) {
        Map<String, ActiveSchema> attached = schemasOf(state);
        // Stations are shown one after the other: until then each finds its schema of before or of now.
        Map<String, ActiveSchema> both = new HashMap<>(schemas);
        both.putAll(attached);
        schemas = both;
        terms = state.terms();
        state.takeChanged().forEach((id, owner) -> {
            MetaState.Owner now = owner != null && owner.phase() == MetaState.Phase.READY ? owner : null;
            MetaState.Owner before = now == null ? shown.remove(id) : shown.put(id, now);
            if (now != null) {
                show(now);
            }
            if (before != null) {
                hide(before, now);
            }
            if (owner != null && owner.phase() == MetaState.Phase.CREATING && !owner.isStation()) {
                creating.put(id, owner.name());
            } else {
                creating.remove(id);
            }
        });
        schemas = attached;
        Map<Long, Move> moving = new TreeMap<>();
        state.moves().forEach(move -> moving.put(move.streamId(), move));
        moves = moving;
        groupsInUse = Set.copyOf(state.groupsInUse());
        // A reopened replica replays from its checkpoint; removed users must not come back meanwhile.
        if (users.version() < state.users().version()
                || users.revision() < state.users().revision()) {
            users = state.users();
            onUsers.run();
        }
        topology = state.topology().get();
        index = appliedIndex;
    }

    /// Before a restored state is shown. A snapshot does not continue what is shown: it may lack owners and users, and
    /// after a divergence an ID may belong to another owner.
    ///
    /// @param snapshots how many the replica has installed
    void onRestored(MetaState state, long snapshots) {
        if (snapshots == snapshotsInstalled) {
            return;
        }
        snapshotsInstalled = snapshots;
        creating.clear();
        Map<Long, MetaState.Owner> restored = new HashMap<>();
        state.owners().forEach(owner -> restored.put(owner.id(), owner));
        for (MetaState.Owner before : owners()) {
            MetaState.Owner now = restored.get(before.id());
            if (now == null
                    || now.createdNanos() != before.createdNanos()
                    || !now.name().equals(before.name())) {
                shown.remove(before.id());
                hide(before, null);
            }
        }
        users = state.users();
        onUsers.run();
    }

    @Override
    public boolean isBeingCreated(String stream) {
        return creating.containsValue(stream);
    }

    /// The moves in progress, ascending by stream ID.
    public Collection<Move> moves() {
        return Collections.unmodifiableCollection(moves.values());
    }

    @Nullable
    Move move(long streamId) {
        return moves.get(streamId);
    }

    @Override
    public boolean isMoving(long streamId) {
        return moves.containsKey(streamId);
    }

    /// The group that a stream is in once its move, if any, has ended.
    GroupId destination(StreamRef stream) {
        Move move = moves.get(stream.id());
        return move == null ? stream.group() : move.destination();
    }

    Set<GroupId> groupsInUse() {
        return groupsInUse;
    }

    @Override
    public int plannedReplicas(long streamId, int current) {
        Move move = moves.get(streamId);
        return move == null ? current : Placement.replicas(move.destination());
    }

    @Nullable
    Topology topology() {
        return topology;
    }

    /// The stations and streams that are ready.
    List<MetaState.Owner> owners() {
        return List.copyOf(shown.values());
    }

    /// What is known already stays, for it has been read.
    private Map<String, ActiveSchema> schemasOf(MetaState state) {
        Map<String, ActiveSchema> copy = new HashMap<>();
        List<ActiveSchema> unread = new ArrayList<>();
        state.schemas().forEach((name, ref) -> {
            ActiveSchema known = schemas.get(name);
            if (known == null || !known.ref().equals(ref)) {
                known = new ActiveSchema(ref);
                unread.add(known);
            }
            copy.put(name, known);
        });
        if (!unread.isEmpty()) {
            // Else the first message would have the connections of its thread wait for it.
            Thread.ofVirtual().name("schema reader").start(() -> unread.forEach(ActiveSchema::schema));
        }
        return copy;
    }

    private void show(MetaState.Owner owner) {
        StationRef.Settings settings = owner.station();
        for (StreamRef stream : owner.streams()) {
            if (settings != null && settings.enforced()) {
                enforced.put(stream.id(), settings.schema());
            } else {
                enforced.remove(stream.id());
            }
            if (owner.template().storage() == StreamConfig.Storage.MEMORY) {
                inMemory.add(stream.id());
            }
            StreamSource mirror = owner.template().mirror();
            if (mirror != null) {
                mirrored.put(stream.name(), mirror.name());
            }
            streamsById.put(stream.id(), stream);
            streams.put(stream.name(), stream);
            stream.subjects().forEach(subject -> routes.put(subject, stream));
        }
        StationRef station = stationOf(owner);
        if (station == null) {
            plain.put(owner.name(), owner);
        } else {
            stations.put(station.name(), station);
        }
    }

    /// Takes out what `before` had and `now`, which is shown already, does not have.
    private void hide(MetaState.Owner before, MetaState.@Nullable Owner now) {
        List<StreamRef> kept = now == null ? List.of() : now.streams();
        if (now == null) {
            (before.isStation() ? stations : plain).remove(before.name());
        }
        for (StreamRef stream : before.streams()) {
            stream.subjects().stream()
                    .filter(subject ->
                            kept.stream().noneMatch(other -> other.subjects().contains(subject)))
                    .forEach(routes::remove);
            if (kept.stream().noneMatch(other -> other.id() == stream.id())) {
                streams.remove(stream.name());
                streamsById.remove(stream.id());
                inMemory.remove(stream.id());
                enforced.remove(stream.id());
                mirrored.remove(stream.name());
            }
        }
    }

    static @Nullable StationRef stationOf(MetaState.Owner owner) {
        StationRef.Settings settings = owner.station();
        return settings == null
                ? null
                : new StationRef(
                        owner.id(), owner.name(), settings, owner.streams(), owner.createdBy(), owner.createdNanos());
    }

    @Override
    public @Nullable StreamRef stream(String name) {
        return streams.get(name);
    }

    @Override
    public @Nullable StreamRef stream(long id) {
        return streamsById.get(id);
    }

    @Override
    public StreamFeatures featuresOf(StreamRef stream) {
        MetaState.Owner owner = plain.get(stream.name());
        return owner == null ? StreamFeatures.NONE : owner.template().features();
    }

    @Override
    public List<String> origins(StreamRef stream) {
        return Stream.ofNullable(plain.get(stream.name()))
                .map(MetaState.Owner::template)
                .flatMap(config -> Stream.concat(Stream.ofNullable(config.mirror()), config.sources().stream()))
                .filter(source -> source.external() == null)
                .map(StreamSource::name)
                .toList();
    }

    @Override
    public boolean isInMemory(StreamRef stream) {
        return inMemory.contains(stream.id());
    }

    @Override
    public @Nullable StreamRef streamFor(String subject) {
        return routes.find(subject);
    }

    @Override
    public List<String> alternates(String stream) {
        String origin = mirrored.getOrDefault(stream, stream);
        if (!mirrored.containsValue(origin)) {
            return List.of();
        }
        return streams.keySet().stream()
                .filter(name -> name.equals(origin) || origin.equals(mirrored.get(name)))
                .toList();
    }

    @Override
    public Collection<StreamRef> streamsFor(String pattern) {
        return streams.values().stream()
                .filter(stream ->
                        stream.subjects().stream().anyMatch(subject -> SubjectPattern.overlaps(subject, pattern)))
                .toList();
    }

    @Override
    public Collection<StreamRef> streams() {
        return Collections.unmodifiableCollection(streams.values());
    }

    @Override
    public @Nullable StationRef station(String name) {
        return stations.get(name.replace('#', '.'));
    }

    @Override
    public Collection<StationRef> stations() {
        return Collections.unmodifiableCollection(stations.values());
    }

    @Override
    public List<StationRef> plainStreams(String after, int limit) {
        return plain.tailMap(after, false).values().stream()
                .limit(limit)
                .map(PlainStreams::asStation)
                .toList();
    }

    @Override
    public @Nullable StationRef plainStream(String name) {
        MetaState.Owner owner = plain.get(name);
        return owner == null ? null : PlainStreams.asStation(owner);
    }

    @Override
    public @Nullable UserRef user(String name) {
        return users.byName().get(name);
    }

    @Override
    public Collection<UserRef> users() {
        return users.byName().values();
    }

    @Override
    public @Nullable ActiveSchema schema(String name) {
        return schemas.get(name);
    }

    @Override
    public @Nullable ActiveSchema enforced(StreamRef stream) {
        String schema = enforced.isEmpty() ? null : enforced.get(stream.id());
        return schema == null ? null : schemas.get(schema);
    }

    @Override
    public List<SchemaTerm> schemaTerms(StationRef station) {
        return terms.getOrDefault(station.id(), List.of());
    }

    /// Version of the users' copy; 0 when none has come yet.
    public long usersVersion() {
        return users.version();
    }

    UserTable userTable() {
        return users;
    }

    @Override
    public long version() {
        return index;
    }
}
