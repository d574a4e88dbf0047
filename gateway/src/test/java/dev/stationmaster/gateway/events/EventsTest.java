package dev.stationmaster.gateway.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Events with their numbers, over restarts, and readers that come and go.
class EventsTest {
    private static final long FILE_BYTES = 4000;
    private static final int HELD = 50;

    @TempDir
    private Path directory;

    private long clock = 1_800_000_000_000L;
    private int told;

    /// A gateway that starts; the one before it was killed, so nothing of it is closed.
    private Events start() {
        clock += 1000;
        return new Events(new EventFiles(directory, FILE_BYTES), HELD, clock);
    }

    private void tell(Events events, int count) {
        for (int i = 0; i < count; i++) {
            events.tell(new NewEvent(clock, EventKind.LEADER, "event " + told++, EventView.About.raftGroup("g")));
        }
    }

    /// A client: what he was sent, and the last id he saw.
    private static final class Client {
        private final List<String> seen = new ArrayList<>();
        private Optional<Long> last = Optional.empty();

        void take(String text) {
            for (String block : text.split("\n\n")) {
                String kind = "";
                for (String line : block.split("\n")) {
                    if (line.startsWith("id: ")) {
                        last = Optional.of(Long.parseLong(line.substring(4)));
                    } else if (line.startsWith("event: ")) {
                        kind = line.substring(7);
                    } else if (line.startsWith("data: ")) {
                        seen.add(kind.equals("gap") ? "gap" : line.replaceAll(".*\"event (\\d+)\".*", "$1"));
                    }
                }
            }
        }

        void connect(Events events) {
            EventReader reader = events.reader(last);
            take(new String(reader.greeting(), StandardCharsets.UTF_8));
        }

        /// Reads on from where he is until there is nothing more.
        void read(Events events) {
            while (last.orElseThrow() != events.newestNumber()) {
                try {
                    take(new String(events.reader(last).next(), StandardCharsets.UTF_8));
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    @Test
    void aReaderGetsEachEventOnceThoughTheGatewayIsKilledMeanwhile() {
        Events events = start();
        tell(events, 3);
        Client client = new Client();
        client.connect(events);
        tell(events, 2);
        client.read(events);
        assertThat(client.seen).containsExactly("3", "4");
        tell(events, 2);
        Events next = start();
        tell(next, 1);
        client.connect(next);
        client.read(next);
        assertThat(client.seen).containsExactly("3", "4", "5", "6", "7");
    }

    @Test
    void whoWasAwayTooLongIsToldSoAndGoesOnWithTheOldest() {
        Events events = start();
        Client client = new Client();
        client.connect(events);
        tell(events, HELD + 3);
        client.read(events);
        assertThat(client.seen).startsWith("gap", "3", "4").hasSize(HELD + 1);
        tell(events, HELD);
        client.read(events);
        assertThat(client.seen).as("exactly as many as are held").hasSize(2 * HELD + 1);
    }

    @Test
    void aPositionThatNobodyGaveIsAGap() {
        Events events = start();
        tell(events, 2);
        Client client = new Client();
        client.last = Optional.of(Long.MAX_VALUE);
        client.read(events);
        assertThat(client.seen).containsExactly("gap");
        tell(events, 1);
        client.read(events);
        assertThat(client.seen).containsExactly("gap", "2");
    }

    @Test
    void eventsOfAThreadThatIsBeingStoppedAreStored() {
        Events events = start();
        tell(events, 1);
        Thread.currentThread().interrupt();
        try {
            tell(events, 1);
        } finally {
            Thread.interrupted();
        }
        events.close();
        tell(events, 1);

        assertThat(start().newest(HELD, _ -> true))
                .extracting(EventView::text)
                .containsExactly("event 0", "event 1", "event 2");
    }

    @Test
    void aTornLineAtTheEndIsForgottenAndTheRestStays() throws IOException {
        tell(start(), 3);
        Path file = files().getLast();
        Files.write(file, "{\"number\":18".getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
        Events next = start();
        tell(next, 1);
        assertThat(start().newest(10, event -> true))
                .extracting(EventView::text)
                .containsExactly("event 0", "event 1", "event 2", "event 3");
    }

    @Test
    void whatStandsBeforeAnUnreadableLineCannotBeSentWithoutAGap() throws IOException {
        Events events = start();
        Client client = new Client();
        client.connect(events);
        tell(events, 4);
        Path file = files().getLast();
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.set(1, "x".repeat(20));
        Files.write(file, lines);
        Events next = start();
        client.connect(next);
        client.read(next);
        assertThat(client.seen).containsExactly("gap", "2", "3");
    }

    @Test
    void withoutRoomOnTheDiskEventsAreToldAndNoNumberComesTwice() throws IOException {
        Events events = start();
        Client client = new Client();
        tell(events, 1);
        client.connect(events);
        for (Path file : files()) {
            Files.delete(file);
        }
        Files.delete(directory);
        Files.writeString(directory, "no folder");
        Events broken = start();
        client.connect(broken);
        tell(broken, 2);
        client.read(broken);
        assertThat(client.seen).containsExactly("gap", "1", "2");
        Files.delete(directory);
        Events next = start();
        tell(next, 2);
        client.connect(next);
        client.read(next);
        assertThat(client.seen).containsExactly("gap", "1", "2", "gap", "3", "4");
    }

    private List<Path> files() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static LongStream seeds() {
        return new Random(TestRun.seed()).longs(TestRun.repetitions(1, 30));
    }

    /// Events, readers and kills in any order: a reader has every event once and in order, or a gap where one is
    /// missing.
    @ParameterizedTest
    @MethodSource("seeds")
    void everyEventOnceOrAGap(long seed) {
        Random random = new Random(seed);
        Events events = start();
        List<Client> clients = List.of(new Client(), new Client(), new Client());
        for (Client client : clients) {
            client.connect(events);
        }
        for (int step = 0; step < 400; step++) {
            Client client = clients.get(random.nextInt(clients.size()));
            switch (random.nextInt(8)) {
                case 0 -> {
                    events = start();
                    client.connect(events);
                }
                case 1, 2 -> client.read(events);
                default -> tell(events, random.nextInt(12));
            }
        }
        for (Client client : clients) {
            client.read(events);
            int next = 0;
            boolean gap = true;
            for (String seen : client.seen) {
                if (seen.equals("gap")) {
                    gap = true;
                } else {
                    int number = Integer.parseInt(seen);
                    assertThat(number).as("seed %d", seed).isGreaterThanOrEqualTo(next);
                    assertThat(gap || number == next)
                            .as("seed %d: %d after %d", seed, number, next)
                            .isTrue();
                    next = number + 1;
                    gap = false;
                }
            }
            assertThat(next).as("seed %d", seed).isEqualTo(told);
        }
        assertThat(files().stream().mapToLong(file -> file.toFile().length()).sum())
                .isLessThan(2 * FILE_BYTES + 4000);
    }
}
