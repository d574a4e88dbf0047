package dev.stationmaster.engine.replication.ratis;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.ProtoUtils;

/// Names a heartbeat that a leader has sent to a follower.
///
/// Layout: `group:u128 | term:i64 | call ID:i64`, big-endian.
record HeartbeatId(UUID group, long term, long callId) {
    private static final int BYTES = 4 * Long.BYTES;

    static HeartbeatId of(AppendEntriesRequestProto request) {
        return new HeartbeatId(
                ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())
                        .getUuid(),
                request.getLeaderTerm(),
                request.getServerRequest().getCallId());
    }

    static byte[] encode(List<HeartbeatId> ids) {
        ByteBuffer out = ByteBuffer.allocate(ids.size() * BYTES);
        for (HeartbeatId id : ids) {
            out.putLong(id.group.getMostSignificantBits())
                    .putLong(id.group.getLeastSignificantBits())
                    .putLong(id.term)
                    .putLong(id.callId);
        }
        return out.array();
    }

    static List<HeartbeatId> decode(byte[] bytes) {
        if (bytes.length % BYTES != 0) {
            throw new IllegalArgumentException(
                    "merged heartbeats have " + bytes.length + " bytes, which is not a multiple of " + BYTES);
        }
        List<HeartbeatId> ids = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
            ids.add(new HeartbeatId(new UUID(in.getLong(), in.getLong()), in.getLong(), in.getLong()));
        }
        return ids;
    }
}
