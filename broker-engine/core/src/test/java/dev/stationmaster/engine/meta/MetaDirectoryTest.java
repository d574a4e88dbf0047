package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.TestRun;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MetaDirectoryTest {
    private final MetaState state = new MetaState();
    private final MetaDirectory directory = new MetaDirectory();
    private long index;

    @Test
    void showsAStreamOnceItIsReadyAndUntilItIsBeingRemoved() {
        create("orders", "orders.>");
        assertThat(directory.stream("orders")).isNull();
        assertThat(directory.streamFor("orders.new")).isNull();
        apply(new MetaCommand.Ready(1));
        assertThat(directory.streamFor("orders.new")).isEqualTo(directory.stream("orders"));
        assertThat(directory.stream(1)).isEqualTo(directory.stream("orders"));
        apply(new MetaCommand.Delete("orders", false));
        assertThat(directory.streams()).isEmpty();
        assertThat(directory.streamFor("orders.new")).isNull();
        assertThat(directory.version()).isEqualTo(3);
    }

    @Test
    void aStreamIsBeingCreatedUntilItIsReadyDeletedOrMissingFromASnapshot() {
        List<String> names = List.of("ready", "deleted", "lost");
        names.forEach(name -> create(name, name));
        assertThat(names).allMatch(directory::isBeingCreated);

        apply(new MetaCommand.Ready(1));
        apply(new MetaCommand.Delete("deleted", false));
        assertThat(names).filteredOn(directory::isBeingCreated).containsExactly("lost");

        directory.onRestored(new MetaState(), 1);
        assertThat(names).noneMatch(directory::isBeingCreated);
    }

    @Test
    void hidesWhatASnapshotLacksButNotWhatAReplayWillBringBack() {
        create("orders", "orders.>");
        apply(new MetaCommand.Ready(1));
        MetaState restored = new MetaState();

        directory.onRestored(restored, 0);
        directory.show(restored, 0);
        assertThat(directory.stream("orders")).isNotNull();

        directory.onRestored(restored, 1);
        directory.show(restored, 9);
        assertThat(directory.streams()).isEmpty();
        assertThat(directory.streamFor("orders.new")).isNull();
    }

    @Test
    void leadsSubjectsToTheStreamThatHasThemNow() {
        create("orders", "a.>");
        apply(new MetaCommand.Ready(1));
        apply(new MetaCommand.UpdateSubjects("orders", List.of("a.>", "b.*")));
        assertThat(directory.streamFor("b.x")).isEqualTo(directory.stream("orders"));
        apply(new MetaCommand.UpdateSubjects("orders", List.of("b.*")));
        assertThat(directory.streamFor("a.x")).isNull();
        assertThat(directory.streamFor("b.x")).isEqualTo(directory.stream("orders"));
        create("others", "a.>");
        apply(new MetaCommand.Ready(2));
        assertThat(directory.streamFor("a.x")).isEqualTo(directory.stream("others"));
    }

    /// After any changes it shows what a directory shows that takes in the same state at once.
    @Test
    void showsTheSameAsADirectoryThatBeginsNow() {
        Random random = new Random(TestRun.seed());
        Map<String, Long> ids = new TreeMap<>();
        long nextId = 1;
        for (int i = 0; i < 2_000; i++) {
            String name = "s" + random.nextInt(30);
            Long id = ids.get(name);
            if (id == null) {
                create(name, name + ".a", name + ".b.*");
                ids.put(name, nextId++);
            } else {
                switch (random.nextInt(4)) {
                    case 0 -> apply(new MetaCommand.Ready(id));
                    case 1 -> apply(new MetaCommand.UpdateSubjects(name, List.of(name + ".c", name + ".a")));
                    case 2 -> apply(new MetaCommand.Delete(name, false));
                    default -> {
                        apply(new MetaCommand.Delete(name, false));
                        apply(new MetaCommand.Forget(id));
                        ids.remove(name);
                    }
                }
            }
        }
        MetaState copy = new MetaState();
        copy.restore(state.image(), 0);
        MetaDirectory fresh = new MetaDirectory();
        fresh.show(copy, index);
        assertThat(List.copyOf(directory.streams())).isNotEmpty().isEqualTo(List.copyOf(fresh.streams()));
        assertThat(directory.plainStreams("", 100)).isNotEmpty().isEqualTo(fresh.plainStreams("", 100));
        for (int i = 0; i < 30; i++) {
            for (String end : List.of(".a", ".b.x", ".c")) {
                assertThat(directory.streamFor("s" + i + end)).isEqualTo(fresh.streamFor("s" + i + end));
            }
        }
    }

    @Test
    void streamsOfNatsClientsAreToldInTheWordsOfStations() {
        create("b", "b.>");
        create("a", "a.>");
        assertThat(directory.plainStreams("", 10)).isEmpty();
        apply(new MetaCommand.Ready(1));
        apply(new MetaCommand.Ready(2));
        assertThat(directory.plainStreams("", 10)).extracting(StationRef::name).containsExactly("a", "b");
        assertThat(directory.plainStreams("a", 10)).extracting(StationRef::name).containsExactly("b");
        assertThat(directory.plainStream("a").partitions()).containsExactly(directory.stream("a"));
        assertThat(directory.plainStream("a").settings().retentionType()).isEmpty();
        apply(new MetaCommand.Delete("a", false));
        assertThat(directory.plainStream("a")).isNull();
        assertThat(directory.stations()).isEmpty();
    }

    private void create(String name, String... subjects) {
        StreamConfig config = StreamConfig.of(name, List.of(subjects));
        apply(new MetaCommand.CreateStream(config, List.of("r1-1")));
    }

    private void apply(MetaCommand command) {
        state.apply(command, ++index);
        directory.show(state, index);
    }
}
