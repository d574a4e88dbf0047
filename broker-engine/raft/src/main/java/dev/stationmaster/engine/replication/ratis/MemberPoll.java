package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ratis.Abstention.Report;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/// Asks the other members of a group for their term and last entry, for an [Abstention].
///
/// The request is a pre-vote from a peer that is in no configuration. Ratis rejects it without any effect and puts
/// both values into the response, so nodes of every release can be asked.
final class MemberPoll {
    private static final String PROBE_DISK = "?";

    private final RaftNames names;
    private final RaftServer.Division division;
    private final GroupMembers members;

    MemberPoll(RaftNames names, RaftServer.Division division, GroupMembers members) {
        this.names = names;
        this.division = division;
        this.members = members;
    }

    static boolean isProbe(RequestVoteRequestProto request) {
        return request.getPreVote()
                && request.getServerRequest().getRequestorId().toStringUtf8().endsWith("-" + PROBE_DISK);
    }

    /// Blocks for up to the request timeout for each member.
    ///
    /// @return whether the abstention has ended
    boolean run(Abstention abstention) throws IOException {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        RaftPeerId leader = info.getLeaderId();
        Set<Integer> others = new HashSet<>(members.electorate());
        others.remove(names.node(division.getId()));
        Map<Integer, Report> reports = new HashMap<>();
        others.forEach(node -> ask(node).ifPresent(report -> reports.put(node, report)));
        boolean sameLeader = Objects.equals(leader, info.getLeaderId()) && term == info.getCurrentTerm();
        abstention.onPoll(new Report(term, lastDurable()), others, reports, sameLeader ? names.node(leader) : 0);
        return abstention.tryFinish(lastDurable());
    }

    /// An outdated configuration may name a disk that has been replaced, and so may the node's own.
    private Optional<Report> ask(int node) {
        Stream<RaftPeerId> configured =
                names.peers().stream().map(RaftPeer::getId).filter(id -> names.node(id) == node);
        return Stream.concat(members.voter(node).stream(), configured)
                .distinct()
                .flatMap(peer -> ask(peer).stream())
                .findFirst();
    }

    private Optional<Report> ask(RaftPeerId peer) {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(names.peer(names.node(division.getId()), PROBE_DISK)
                        .getId()
                        .toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()));
        try {
            RequestVoteReplyProto reply = division.getRaftServer()
                    .getServerRpc()
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setPreVote(true)
                            .build());
            return Optional.of(new Report(reply.getTerm(), TermIndex.valueOf(reply.getLastEntry())));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private TermIndex lastDurable() {
        RaftLog log = division.getRaftLog();
        // The flush index is too high while a truncation is queued.
        long index = Math.min(
                log.getFlushIndex(),
                GroupStateMachine.of(division).mark().current().acknowledged());
        TermIndex flushed = index < 0 ? null : log.getTermIndex(index);
        return flushed != null ? flushed : division.getStateMachine().getLastAppliedTermIndex();
    }
}
