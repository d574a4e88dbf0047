package dev.stationmaster.gateway.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupQueryTest {
    private static final GroupsView.Row AT_LIMIT = new GroupsView.Row(
            "orders",
            "billing",
            2,
            110,
            10,
            100,
            null,
            null,
            null,
            null,
            null,
            null,
            Diagnosis.of(Diagnosis.Kind.ALL_IN_HAND).messages(100),
            List.of());

    @Test
    void onlyAConnectedMemberWithMostUnacknowledgedMessagesIsNamed() {
        assertThat(holder(member("b-1", true, 30), member("b-2", true, 70))).isEqualTo("b-2");
        assertThat(holder(member("b-1", true, 50), member("b-2", true, 50))).isNull();
        assertThat(holder(member("b-1", true, 30), member("b-2", false, 70))).isNull();
    }

    private static String holder(GroupView.Member... members) {
        return GroupQuery.withHolder(AT_LIMIT, List.of(members)).diagnosis().member();
    }

    private static GroupView.Member member(String name, boolean isConnected, long unacknowledged) {
        return new GroupView.Member(name, "go", 1, isConnected, null, null, unacknowledged, null, 0, 0);
    }
}
