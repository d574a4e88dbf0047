package dev.stationmaster.gateway.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Quorum.State;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
    @ParameterizedTest
    @CsvSource({
        "IN_SYNC,                                     IN_SYNC,     NOT_VOTING,  false",
        "IN_SYNC IN_SYNC IN_SYNC,                     IN_SYNC,     IN_SYNC,     true",
        "IN_SYNC IN_SYNC CATCHING_UP,                 IN_SYNC,     CATCHING_UP, false",
        "IN_SYNC IN_SYNC UNKNOWN,                     IN_SYNC,     UNKNOWN,     false",
        "IN_SYNC UNKNOWN NOT_VOTING,                  UNKNOWN,     NOT_VOTING,  false",
        "NOT_VOTING IN_SYNC IN_SYNC,                  IN_SYNC,     IN_SYNC,     false",
        "IN_SYNC IN_SYNC IN_SYNC NOT_VOTING,          IN_SYNC,     NOT_VOTING,  false",
        "IN_SYNC IN_SYNC IN_SYNC IN_SYNC NOT_VOTING,  IN_SYNC,     IN_SYNC,     true"
    })
    void aGroupHasTheStateOfItsMajority(String replicas, State now, State withoutFirst, boolean toleratesFailure) {
        List<String> states = List.of(replicas.split(" "));
        Quorum quorum = Quorum.of(
                IntStream.range(0, states.size()).boxed().toList(), i -> i + 1, i -> State.valueOf(states.get(i)));

        assertThat(quorum.state()).isEqualTo(now);
        assertThat(quorum.without(1).state()).isEqualTo(withoutFirst);
        assertThat(quorum.without(9)).isEqualTo(quorum);
        assertThat(quorum.toleratesFailure()).isEqualTo(toleratesFailure);
    }

    @Test
    void aGroupWithoutKnownReplicasIsUnknown() {
        assertThat(new Quorum(Map.of()).state()).isEqualTo(State.UNKNOWN);
    }
}
