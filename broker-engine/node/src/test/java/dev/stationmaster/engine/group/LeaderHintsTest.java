package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.boot.GroupLogs;
import dev.stationmaster.engine.replication.GroupId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a node makes of leader announcements for groups of which it has no replica.
class LeaderHintsTest {
    private static final GroupId SINGLE = new GroupId("r1-3");

    private NodeGroups node;
    private GroupId replicated;
    private List<Integer> members;

    @BeforeEach
    void createNodeWithoutStartingIt(@TempDir Path base) {
        NodeConfig config = new TestCluster(base, 5).config(1);
        GroupMachine.Factory machines = (scope, _) -> new ListMachine(scope);
        node = new NodeGroups(
                config, GroupLogs.ofCluster(config), BatchTransport.NONE, machines, machines, (_, _) -> {});
        replicated = node.groups().stream()
                .filter(group ->
                        node.members(group).size() == 3 && !node.members(group).contains(1))
                .findFirst()
                .orElseThrow();
        members = node.members(replicated);
    }

    @Test
    void aReplacedNodeLeadsItsOwnGroupWithALowerTerm() {
        node.onLeaderHint(SINGLE, 7, 3);
        node.onLinkDown(3);
        // The incoming link is another connection, and may still deliver what the old process sent.
        node.onLeaderHint(SINGLE, 8, 0);
        node.onLeaderHint(SINGLE, 1, 3);

        assertThat(node.leader(SINGLE)).isEqualTo(3);
    }

    @Test
    void aGroupMayReturnWithALowerTermAfterItsMembersWereDown() {
        node.onLeaderHint(replicated, 7, members.get(0));
        members.forEach(node::onLinkDown);
        node.onLeaderHint(replicated, 2, members.get(1));

        assertThat(node.leader(replicated)).isEqualTo(members.get(1));
    }

    @Test
    void aStaleMemberDoesNotReplaceAConnectedLeader() {
        node.onLeaderHint(replicated, 7, members.get(0));
        node.onLinkDown(members.get(1));
        node.onLeaderHint(replicated, 6, members.get(1));

        assertThat(node.leader(replicated)).isEqualTo(members.get(0));
    }
}
