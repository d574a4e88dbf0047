package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicationException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/// Names that nodes and groups have in Raft. A peer is a node with its disk; a group's id can be made only by who
/// knows the cluster's secret. Thread-safe.
final class RaftNames {
    private final String clusterName;
    private final String secret;
    private volatile Map<Integer, RaftPeer> peers = Map.of();

    RaftNames(NodeConfig config) {
        this.clusterName = config.clusterName();
        this.secret = config.secret();
        setNodes(config.members());
    }

    void setNodes(List<NodeConfig.Member> nodes) {
        Map<Integer, RaftPeer> next = new HashMap<>();
        for (NodeConfig.Member member : nodes) {
            RaftPeer peer = RaftPeer.newBuilder()
                    .setId(id(member.node(), member.diskId()))
                    .setAddress(hostAndPort(member.host(), member.clusterPort()))
                    .build();
            next.put(member.node(), peer);
        }
        peers = next;
    }

    /// The node with the disk that it had when this node started.
    RaftPeer peer(int node) {
        RaftPeer peer = peers.get(node);
        if (peer == null) {
            throw new IllegalArgumentException("node " + node + " is not one of the members " + peers.keySet());
        }
        return peer;
    }

    /// The node with the given disk, at its configured address.
    RaftPeer peer(int node, String diskId) {
        return RaftPeer.newBuilder(peer(node)).setId(id(node, diskId)).build();
    }

    List<RaftPeer> peers() {
        return List.copyOf(peers.values());
    }

    /// Number of the node, whichever disk the peer stands for; 0 if it is not a member of the cluster.
    int node(@Nullable RaftPeerId id) {
        String name = id == null ? "" : id.toString();
        int dash = name.indexOf('-');
        int node = dash < 2 ? 0 : Integer.parseInt(name, 1, dash, 10);
        return peers.containsKey(node) ? node : 0;
    }

    RaftGroup group(GroupId group, List<Integer> members) {
        return RaftGroup.valueOf(
                groupId(group), members.stream().map(this::peer).toList());
    }

    RaftGroupId groupId(GroupId group) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String part : List.of("stationmaster group", clusterName, secret, group.name())) {
                byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
                digest.update(ByteBuffer.allocate(4).putInt(bytes.length).flip());
                digest.update(bytes);
            }
            ByteBuffer hash = ByteBuffer.wrap(digest.digest());
            return RaftGroupId.valueOf(new UUID(hash.getLong(), hash.getLong()));
        } catch (NoSuchAlgorithmException e) {
            throw new ReplicationException("this JDK has no SHA-256", e);
        }
    }

    private static RaftPeerId id(int node, String diskId) {
        return RaftPeerId.valueOf("n" + node + "-" + diskId);
    }

    private static String hostAndPort(String host, int port) {
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }
}
