package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts an election as soon as the minimum election timeout has passed after the link to the leader broke.
/// Thread-safe.
///
/// A Ratis follower checks its timeout only at the end of a random sleep, so it notices a dead leader after up to twice
/// the maximum. That timer remains the fallback. The conditions are the same as for it: a silent leader and a pre-vote
/// quorum. A broken link alone therefore deposes no leader. Followers take turns, so that they do not split the vote.
final class EarlyElection {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    private final GroupId group;
    private final RaftNames names;
    private final RaftServer.Division division;
    private final GroupMembers members;

    EarlyElection(GroupId group, RaftNames names, RaftServer.Division division, GroupMembers members) {
        this.group = group;
        this.names = names;
        this.division = division;
        this.members = members;
    }

    /// Does not block.
    void onLinkDown(int node) {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        RaftPeerId leader = info.getLeaderId();
        if (leader != null && names.node(leader) == node) {
            Thread.ofVirtual().name("early election " + group).start(() -> run(leader, term));
        }
    }

    /// Waits for this follower's turn.
    ///
    /// @return whether it has become a candidate
    boolean run(RaftPeerId leader, long term) {
        List<RaftPeerId> followers = followers(leader);
        int turn = followers.indexOf(division.getId());
        if (turn < 0) {
            return false;
        }
        try {
            Thread.sleep(delay(turn));
            TermIndex last = division.getRaftLog().getLastEntryTermIndex();
            return last != null
                    && last.getTerm() == term
                    && isSilent(leader, term)
                    && winsPreVote(followers, term, last)
                    && isSilent(leader, term)
                    && campaign(leader, last);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.debug("[group {}] Leaving the election to the timer", group, e);
        }
        return false;
    }

    /// The order is the same on all nodes. It differs between groups, which spreads the leaderships.
    private List<RaftPeerId> followers(RaftPeerId leader) {
        List<RaftPeerId> followers = new ArrayList<>(division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(leader))
                .sorted(Comparator.comparingInt(names::node))
                .toList());
        Collections.rotate(followers, group.toString().hashCode());
        return followers;
    }

    /// The first turn leaves a margin for the leader's last entries, whose fsync restarts the timeout.
    private Duration delay(int turn) {
        Duration timeout = timeout();
        return timeout.plus(timeout.dividedBy(10)).plus(timeout.dividedBy(3).multipliedBy(turn));
    }

    private Duration timeout() {
        return Duration.ofMillis(division.properties().minRpcTimeoutMs());
    }

    /// Granting a pre-vote also ends the silence, so a follower yields to one whose turn came before.
    private boolean isSilent(RaftPeerId leader, long term) {
        DivisionInfo info = division.getInfo();
        long silentMillis =
                info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
        return !GroupStateMachine.of(division).isClosing()
                && info.isFollower()
                && info.getCurrentTerm() == term
                && leader.equals(info.getLeaderId())
                && silentMillis >= timeout().toMillis();
    }

    private boolean winsPreVote(List<RaftPeerId> followers, long term, TermIndex last) {
        Set<RaftPeerId> granted = new HashSet<>();
        for (RaftPeerId peer : followers) {
            if (!peer.equals(division.getId()) && !members.isQuorumWith(granted) && grants(peer, term, last)) {
                granted.add(peer);
            }
        }
        return members.isQuorumWith(granted);
    }

    private boolean grants(RaftPeerId peer, long term, TermIndex last) {
        try {
            RequestVoteReplyProto reply = division.getRaftServer()
                    .getServerRpc()
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header(division.getId(), peer))
                            .setCandidateTerm(term)
                            .setCandidateLastEntry(last.toProto())
                            .setPreVote(true)
                            .build());
            return reply.getServerReply().getSuccess() && reply.getTerm() <= term;
        } catch (IOException _) {
            return false;
        }
    }

    /// Sends the request of a leadership transfer. Ratis refuses it unless the last entry is of the current term.
    private boolean campaign(RaftPeerId leader, TermIndex last) throws IOException {
        GroupStateMachine.of(division).guard().checkTransfer();
        return division.getRaftServer()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(header(leader, division.getId()))
                        .setLeaderLastEntry(last.toProto())
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private RaftRpcRequestProto.Builder header(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()));
    }
}
