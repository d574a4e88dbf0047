package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a replica that may have forgotten entries or votes from electing a leader that lacks committed entries.
/// Thread-safe.
///
/// It polls the other members for their term and last entry, and passes three stages:
///
/// 1. **Term unknown**, only if its vote was lost. It accepts nothing until a member of every quorum that it can have
///    been part of has reported its term. From then on it rejects votes up to that term, and leaders below it.
/// 2. **Target unknown.** It accepts entries, but neither votes nor campaigns. The target is the last entry of its
///    leader or, if *all* members respond, the most recent of their last entries: that log has every committed entry
///    that still exists.
/// 3. **Refilling.** It votes as if its log ended at the target, until it does.
final class Abstention {
    private static final Logger LOG = LoggerFactory.getLogger(Abstention.class);

    private final GroupId group;
    private final HighWaterMark mark;
    private final String reason;

    private volatile @Nullable TermIndex target;
    private volatile String awaited = "it votes again when a leader has refilled it or all members are running";

    /// The response of one member.
    record Report(long term, TermIndex last) {}

    Abstention(GroupId group, HighWaterMark mark, String reason) {
        this.group = group;
        this.mark = mark;
        this.reason = reason;
    }

    boolean isActive() {
        return mark.current().has(MarkRecord.ENTRIES_LOST);
    }

    Optional<LogProblem> problem() {
        return isActive()
                ? Optional.of(
                        new LogProblem(LogProblem.Kind.RECOVERING, "does not vote because " + reason + "; " + awaited))
                : Optional.empty();
    }

    /// The lowest term that a leader must have.
    long termMin() {
        return mark.current().votedUpToTerm();
    }

    boolean acceptsLeader(long term) {
        MarkRecord state = mark.current();
        return !state.has(MarkRecord.VOTE_LOST) && term >= state.votedUpToTerm();
    }

    /// Whether the replica may support this candidacy, be it its own or that of another member.
    boolean permits(RequestVoteRequestProto request) {
        MarkRecord state = mark.current();
        if (!request.getPreVote() && request.getCandidateTerm() <= state.votedUpToTerm()) {
            return false;
        }
        TermIndex required = target;
        return !state.has(MarkRecord.ENTRIES_LOST)
                || (required != null
                        && TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(required) >= 0);
    }

    /// Called by one thread at a time.
    ///
    /// @param others the other members
    /// @param reports of those that responded, by node
    /// @param leader the node that this replica followed throughout the poll, or 0
    void onPoll(Report own, Set<Integer> others, Map<Integer, Report> reports, int leader) throws IOException {
        List<Report> all =
                Stream.concat(Stream.of(own), reports.values().stream()).toList();
        List<Integer> absent = others.stream()
                .filter(node -> !reports.containsKey(node))
                .sorted()
                .toList();
        if (!absent.isEmpty()) {
            awaited = "it is waiting for node "
                    + absent.stream().map(String::valueOf).collect(Collectors.joining(" and node "));
        }
        if (mark.current().has(MarkRecord.VOTE_LOST)) {
            int quorum = (others.size() + 1) / 2 + 1;
            if (!absent.isEmpty() && absent.size() + 1 >= quorum) {
                return;
            }
            mark.onTermLearned(all.stream().mapToLong(Report::term).max().orElseThrow());
        }
        Report ofLeader = reports.get(leader);
        if (ofLeader != null && ofLeader.term() == own.term()) {
            setTarget(ofLeader.last());
        } else if (absent.isEmpty()) {
            TermIndex best = all.stream()
                    .map(Report::last)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            if (best.getIndex() >= mark.current().committed()) {
                setTarget(best);
            } else {
                onUnrecoverable(best);
            }
        }
    }

    /// Every target is sufficient, so the lowest one counts.
    private void setTarget(TermIndex candidate) {
        TermIndex known = target;
        if (known == null || candidate.compareTo(known) < 0) {
            target = candidate;
        }
        awaited = "it is being refilled";
    }

    private void onUnrecoverable(TermIndex best) {
        String loss = "no member has the committed entries " + (best.getIndex() + 1) + " to "
                + mark.current().committed() + "; restore a backup, or accept the loss with `stationmaster recover`";
        if (!loss.equals(awaited)) {
            LOG.error("[group {}] The group cannot continue: {}", group, loss);
        }
        awaited = loss;
    }

    /// Ends the abstention if the log has reached the target.
    ///
    /// @param durable the last fsynced entry
    boolean tryFinish(TermIndex durable) throws IOException {
        TermIndex required = target;
        if (required == null || durable.compareTo(required) < 0) {
            return false;
        }
        if (durable.getIndex() < mark.current().committed()) {
            LOG.error(
                    "[group {}] Entries up to {} had been committed, but the group continues from {}; the rest is lost",
                    group,
                    mark.current().committed(),
                    durable.getIndex());
        }
        mark.onRefilled(durable.getIndex());
        LOG.info("[group {}] This replica is complete up to entry {} and votes again", group, durable.getIndex());
        return true;
    }
}
