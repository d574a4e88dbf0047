package dev.stationmaster.engine.partition;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The size and publish rate of a stream on one replica. A stream that is being copied there is included.
public record StreamLoad(long streamId, long bytes, long bytesPerSecond) {
    /// The request for [DataMachine#onReplicaRequest].
    public static byte[] request() {
        return new byte[] {RepairProtocol.LOADS};
    }

    /// By stream ID.
    public static Map<Long, StreamLoad> readAll(byte[] reply) {
        Map<Long, StreamLoad> loads = new HashMap<>();
        for (ByteBuffer in = ByteBuffer.wrap(reply); in.hasRemaining(); ) {
            StreamLoad load = new StreamLoad(in.getLong(), in.getLong(), in.getLong());
            loads.put(load.streamId, load);
        }
        return loads;
    }

    static byte[] writeAll(List<StreamLoad> loads) {
        ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES * loads.size());
        loads.forEach(load -> out.putLong(load.streamId).putLong(load.bytes).putLong(load.bytesPerSecond));
        return out.array();
    }
}
