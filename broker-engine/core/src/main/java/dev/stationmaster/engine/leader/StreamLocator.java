package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Where streams are, according to this node's replica of the meta group. Thread-safe; nothing blocks.
public interface StreamLocator {
    @Nullable
    StreamRef stream(String name);

    /// Hands a request to the leader of another group.
    void forward(GroupId group, GroupRequest request);

    /// For a group whose streams never move.
    StreamLocator NONE = of(_ -> null, (_, _) -> {});

    static StreamLocator of(Function<String, @Nullable StreamRef> streams, BiConsumer<GroupId, GroupRequest> leaders) {
        return new StreamLocator() {
            @Override
            public @Nullable StreamRef stream(String name) {
                return streams.apply(name);
            }

            @Override
            public void forward(GroupId group, GroupRequest request) {
                leaders.accept(group, request);
            }
        };
    }
}
