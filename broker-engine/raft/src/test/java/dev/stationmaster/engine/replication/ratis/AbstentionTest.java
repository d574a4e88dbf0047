package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ratis.Abstention.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Node 1 has entries up to 10 in term 3, and knows that 15 was committed.
class AbstentionTest {
    private static final Report OWN = report(3, 10);
    private static final Set<Integer> OTHERS = Set.of(2, 3);

    @TempDir
    Path directory;

    private HighWaterMark mark;

    @AfterEach
    void close() throws IOException {
        mark.close();
    }

    @Test
    void withoutALeaderItVotesOnlyForTheBestLogOfAllMembers() throws IOException {
        Abstention abstention = open(0);
        abstention.onPoll(OWN, OTHERS, Map.of(2, report(3, 17)), 0);
        assertThat(abstention.permits(candidate(4, 17))).isFalse();
        assertThat(abstention.problem().orElseThrow().text()).endsWith("waiting for node 3");

        abstention.onPoll(OWN, OTHERS, Map.of(2, report(3, 17), 3, report(3, 20)), 0);
        assertThat(abstention.permits(candidate(4, 17))).isFalse();
        assertThat(abstention.permits(candidate(4, 20))).isTrue();
    }

    @Test
    void aLeaderRefillsItWhileAMemberIsAbsent() throws IOException {
        Abstention abstention = open(0);
        abstention.onPoll(OWN, OTHERS, Map.of(2, report(3, 20)), 2);

        assertThat(abstention.tryFinish(TermIndex.valueOf(3, 19))).isFalse();
        assertThat(abstention.tryFinish(TermIndex.valueOf(3, 20))).isTrue();
        assertThat(abstention.problem()).isEmpty();
    }

    @Test
    void aLostVoteIsBoundedByTheTermsOfEveryPossibleQuorum() throws IOException {
        Abstention abstention = open(MarkRecord.VOTE_LOST);
        Set<Integer> four = Set.of(2, 3, 4, 5);
        abstention.onPoll(OWN, four, Map.of(2, report(3, 20), 3, report(3, 20)), 0);
        assertThat(abstention.acceptsLeader(3)).isFalse();

        abstention.onPoll(OWN, four, Map.of(2, report(3, 20), 3, report(3, 20), 4, report(7, 20)), 0);
        assertThat(abstention.acceptsLeader(6)).isFalse();
        assertThat(abstention.acceptsLeader(7)).isTrue();

        mark.onRefilled(20);
        assertThat(abstention.permits(candidate(7, 20))).isFalse();
        assertThat(abstention.permits(candidate(8, 20))).isTrue();
    }

    @Test
    void committedEntriesThatNoMemberHasAreReportedAndNotGivenUp() throws IOException {
        Abstention abstention = open(0);
        abstention.onPoll(OWN, OTHERS, Map.of(2, report(3, 12), 3, report(3, 9)), 0);

        assertThat(abstention.permits(candidate(4, 12))).isFalse();
        assertThat(abstention.problem().orElseThrow().text()).contains("entries 13 to 15", "stationmaster recover");
    }

    private Abstention open(int flags) throws IOException {
        mark = HighWaterMark.open(
                directory,
                MarkRecord.EMPTY.withFlags(MarkRecord.ENTRIES_LOST | flags).withIndexes(10, 15));
        return new Abstention(GroupId.META, mark, "its log is damaged");
    }

    private static Report report(long term, long lastIndex) {
        return new Report(term, TermIndex.valueOf(3, lastIndex));
    }

    private static RequestVoteRequestProto candidate(long term, long lastIndex) {
        return RequestVoteRequestProto.newBuilder()
                .setCandidateTerm(term)
                .setCandidateLastEntry(TermIndex.valueOf(3, lastIndex).toProto())
                .build();
    }
}
