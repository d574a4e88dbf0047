package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.SchedulesView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleCommandTest {
    @Test
    void aHeldScheduleIsListedWithItsReasonInPlaceOfItsNextTime() {
        SchedulesView.Schedule held = SchedulesView.Schedule.builder()
                .partition(1)
                .sequence(5)
                .schedule("@daily")
                .nextMillis(1L)
                .holdReason("its author, user ann, does not exist")
                .build();

        List<String> lines = ScheduleCommand.lines(new SchedulesView(List.of(held), 1, List.of()), 0, false);

        assertThat(lines.get(1)).matches("1/5 +held .*@daily");
        assertThat(lines.getLast()).isEqualTo("Schedule 1/5 is held: its author, user ann, does not exist");
    }
}
