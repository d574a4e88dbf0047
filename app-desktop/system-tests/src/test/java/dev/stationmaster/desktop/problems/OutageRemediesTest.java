package dev.stationmaster.desktop.problems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Rights;
import org.junit.jupiter.api.Test;

class OutageRemediesTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @Test
    void theRemedyForALostQuorumFollowsItsCause() {
        cluster.hasQuorum = false;
        assertThat(remedy(AttentionView.QUORUM_LOST)).isEqualTo("Run the doctor for the next step.");

        cluster.nodeProblems.add(new NodeHealth.Finding(NodeHealth.Finding.DISK_FULL, "its disk is full"));
        assertThat(remedy(AttentionView.QUORUM_LOST)).contains("Free space").doesNotContain("down");

        cluster.thirdNode = "killed";
        assertThat(remedy(AttentionView.QUORUM_LOST)).contains("Free space", "nodes that are down");

        cluster.nodeProblems.clear();
        assertThat(remedy(AttentionView.QUORUM_LOST)).isEqualTo("Bring back the nodes that are down.");
    }

    @Test
    void aNodeThatCannotStartNeedsItsCauseFixed() {
        cluster.thirdNode = "killed";
        assertThat(remedy(AttentionView.NODE_DOWN)).isEqualTo("Start the node.");

        cluster.reason = "node-3 failed to start: the volume has 0 bytes free";
        assertThat(remedy(AttentionView.NODE_DOWN)).isEqualTo("Fix the cause, then start the node.");
    }

    @Test
    void aNodeThatIsRestartingNeedsNoStart() {
        cluster.thirdNode = "restarting";
        cluster.reason = "node-3 failed to start: the volume has 0 bytes free";

        assertThat(remedy(AttentionView.NODE_DOWN))
                .startsWith("The supervisor starts it automatically.")
                .doesNotContain("log");
    }

    private String remedy(String kind) {
        return cluster.checks().stream()
                .filter(check -> check.kinds().contains(kind))
                .flatMap(check -> check.run(cluster.picture(), Rights.ROOT).items().stream())
                .findFirst()
                .orElseThrow()
                .details()
                .remedy();
    }
}
