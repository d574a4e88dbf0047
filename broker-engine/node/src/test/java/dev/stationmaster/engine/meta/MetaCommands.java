package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.stream.StreamConfig;
import java.util.List;

/// Encoded commands of the meta group, for tests in other packages.
public final class MetaCommands {
    private MetaCommands() {}

    public static byte[] raiseLevel() {
        return MetaCodec.encode(new MetaCommand.RaiseFeatureLevel(FeatureLevel.SUPPORTED));
    }

    public static byte[] createStream(StreamConfig config, GroupId group) {
        return MetaCodec.encode(new MetaCommand.CreateStream(config, List.of(group.name())));
    }

    public static byte[] ready(long id) {
        return MetaCodec.encode(new MetaCommand.Ready(id));
    }

    public static byte[] move(long streamId, String stream, GroupId to) {
        return MetaCodec.encode(new MetaCommand.BeginMoves(List.of(new Move.Goal(streamId, stream, to))));
    }

    public static String nameOf(byte[] command) {
        return MetaCodec.decode(command).getClass().getSimpleName();
    }
}
