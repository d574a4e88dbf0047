package dev.stationmaster.engine.browse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.contract.BrowseRequest.Start;
import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScheduleFilterTest {
    private static final int RUN = 2 * ScheduleFilter.TURN_SKIPS_MAX + 7;
    private static final byte[] NONE = new byte[0];

    @TempDir
    private Path directory;

    private Partition stream;

    @AfterEach
    void close() {
        stream.close();
    }

    @ParameterizedTest
    @EnumSource
    void pagesAndSearchesOfAStationLeaveOutItsSchedules(Direction direction) {
        fill("orders$1");
        List<Long> messages = List.of(2L, RUN + 3L);
        List<Long> expected = direction == Direction.UP ? messages : messages.reversed();

        BrowsePage page = read(direction);
        assertThat(page.messages()).extracting(BrowsePage.Message::sequence).isEqualTo(expected);
        assertThat(page.more()).isFalse();
        assertThat(page.looked().at()).containsExactly(2, RUN + 3);
        assertThat(page.looked().all()).isEqualTo(RUN + 4);

        SearchRead search = new SearchRead(
                new BrowseRequest(direction, Start.END, 0, 10, 1000, 0, "sequence > 0"),
                (_, _, _, _) -> Optional.empty());
        do {
            search.turn(FakeGroup.readerOf(stream), MessageTap.NONE, true);
            search.sift();
        } while (search.page().more());
        assertThat(search.page().messages())
                .extracting(BrowsePage.Message::sequence)
                .isEqualTo(expected);
    }

    @Test
    void aNatsStreamShowsEverySubject() {
        fill("jobs");
        assertThat(read(Direction.UP).messages().getFirst().subject()).isEqualTo("jobs.scheduled");
    }

    /// A schedule, a message, a run of schedules, a message and a schedule.
    private void fill(String name) {
        stream = Partition.create(9, StreamConfig.of(name, List.of(name + ".>")), 0, directory.resolve("s"));
        for (int sequence = 1; sequence <= RUN + 4; sequence++) {
            stream.append(
                    name + (sequence == 2 || sequence == RUN + 3 ? ".final" : ".scheduled"), NONE, NONE, sequence);
        }
    }

    private BrowsePage read(Direction direction) {
        PageRead read = new PageRead(new BrowseRequest(direction, Start.END, 0, 10, 1000, 0));
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = read.turn(FakeGroup.readerOf(stream), MessageTap.NONE, true);
        }
        return read.page();
    }
}
