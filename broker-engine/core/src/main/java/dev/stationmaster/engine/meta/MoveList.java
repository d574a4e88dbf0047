package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.partition.StreamLoad;
import dev.stationmaster.engine.replication.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import tools.jackson.core.type.TypeReference;

/// Describes planned and recorded moves. Progress is asked of the data groups, problems of the meta group's leader.
/// Thread-safe; nothing blocks.
public final class MoveList {
    private static final String PROBLEMS = "moves/problems";
    private static final String FAILED = "moves/failed";

    private final MetaDirectory directory;
    private final GroupHost groups;
    private final GroupLoads loads;
    private final StreamMover mover;
    private final int node;

    public MoveList(MetaDirectory directory, GroupHost groups, GroupLoads loads, StreamMover mover, int node) {
        this.directory = directory;
        this.groups = groups;
        this.loads = loads;
        this.mover = mover;
        this.node = node;
    }

    /// Serves the problems of moves to the other nodes.
    public void serve() {
        groups.peers()
                .register(
                        FAILED,
                        (_, _) -> CompletableFuture.completedFuture(MetaCodec.JSON.writeValueAsBytes(failedHere())));
        groups.peers()
                .register(
                        PROBLEMS,
                        (_, _) ->
                                CompletableFuture.completedFuture(MetaCodec.JSON.writeValueAsBytes(mover.problems())));
    }

    CompletableFuture<List<StreamMove>> inProgress() {
        List<Move> moves = List.copyOf(directory.moves());
        if (moves.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<GroupId> involved = moves.stream()
                .map(move -> List.of(move.from(), move.to()))
                .flatMap(List::stream)
                .toList();
        return loads.ask(involved).thenCombine(problems(), (sizes, problems) -> {
            List<StreamMove> described = new ArrayList<>();
            for (Move move : moves) {
                StreamRef stream = directory.stream(move.streamId());
                if (stream != null) {
                    described.add(describe(move, stream, sizes, problems.apply(move.streamId())));
                }
            }
            return described;
        });
    }

    /// Empty if the meta group's leader does not respond.
    CompletableFuture<List<StreamMove>> failed() {
        int leader = groups.leader(GroupId.META);
        return leader == node || leader == 0
                ? CompletableFuture.completedFuture(failedHere())
                : groups.peers()
                        .call(leader, FAILED, new byte[0])
                        .orTimeout(2, TimeUnit.SECONDS)
                        .thenApply(json -> MetaCodec.JSON.readValue(json, new TypeReference<List<StreamMove>>() {}))
                        .exceptionally(_ -> List.of());
    }

    private List<StreamMove> failedHere() {
        List<StreamMove> described = new ArrayList<>();
        for (StreamMover.Abandoned failed : mover.abandoned()) {
            Move move = failed.move();
            StreamRef stream = directory.stream(move.streamId());
            if (stream != null) {
                described.add(describe(stream, move.from(), move.to(), StreamMove.FAILED, 0, -1, failed.problem()));
            }
        }
        return described;
    }

    private CompletableFuture<LongFunction<String>> problems() {
        int leader = groups.leader(GroupId.META);
        if (leader == 0) {
            return CompletableFuture.completedFuture(_ -> "the meta group has no leader");
        }
        CompletableFuture<Map<Long, String>> problems = leader == node
                ? CompletableFuture.completedFuture(mover.problems())
                : groups.peers()
                        .call(leader, PROBLEMS, new byte[0])
                        .orTimeout(2, TimeUnit.SECONDS)
                        .thenApply(json -> MetaCodec.JSON.readValue(json, new TypeReference<Map<Long, String>>() {}));
        return problems.handle((found, failure) ->
                failure == null ? id -> found.getOrDefault(id, "") : _ -> "the meta group's leader did not respond");
    }

    private static StreamMove describe(
            Move move, StreamRef stream, Map<GroupId, Map<Long, StreamLoad>> sizes, String problem) {
        long total = bytes(sizes, move.from(), stream);
        long copied = bytes(sizes, move.to(), stream);
        if (move.phase() == Move.Phase.SWITCHED) {
            return describe(
                    stream,
                    move.from(),
                    move.destination(),
                    StreamMove.FINISHING,
                    Math.max(0, copied),
                    copied,
                    problem);
        }
        if (move.phase() != Move.Phase.COPYING || copied < 0) {
            return describe(stream, move.from(), move.destination(), StreamMove.WAITING, 0, total, problem);
        }
        return describe(
                stream,
                move.from(),
                move.to(),
                StreamMove.COPYING,
                total < 0 ? copied : Math.min(copied, total),
                total,
                problem);
    }

    /// A move that has not begun to copy.
    static StreamMove describe(StreamRef stream, GroupId to, String state, Map<GroupId, Map<Long, StreamLoad>> sizes) {
        return describe(stream, stream.group(), to, state, 0, bytes(sizes, stream.group(), stream), "");
    }

    private static StreamMove describe(
            StreamRef stream, GroupId from, GroupId to, String state, long copied, long total, String problem) {
        return new StreamMove(
                stream.name(),
                stream.station().replace('#', '.'),
                stream.partition(),
                from.name(),
                to.name(),
                Placement.replicas(from),
                Placement.replicas(to),
                state,
                copied,
                total,
                problem);
    }

    private static long bytes(Map<GroupId, Map<Long, StreamLoad>> sizes, GroupId group, StreamRef stream) {
        StreamLoad load = sizes.getOrDefault(group, Map.of()).get(stream.id());
        return load == null ? -1 : load.bytes();
    }
}
