package dev.stationmaster.desktop.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.GroupView.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupDamageTest {
    @Test
    void namesSkippedSequencesAndTheMessageThatAwaitsRepair() {
        assertThat(GroupWords.damage(List.of())).isEmpty();
        assertThat(GroupWords.damage(List.of(new Damage(2, 2, List.of(17L, 1800L), 0), new Damage(3, 0, List.of(), 9))))
                .isEqualTo("Partition 2: 2 messages were skipped because no replica has an intact copy (17, 1800)."
                        + " Partition 3: delivery is waiting for message 9 to be repaired.");
    }
}
