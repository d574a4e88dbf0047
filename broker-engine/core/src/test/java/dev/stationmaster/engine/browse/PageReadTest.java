package dev.stationmaster.engine.browse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowsePage.Header;
import dev.stationmaster.engine.contract.BrowsePage.Message;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.contract.BrowseRequest.Start;
import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.TestRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pages of a stream against a plain map of its messages.
class PageReadTest {
    private static final byte[] NONE = new byte[0];

    @TempDir
    private Path directory;

    private Partition stream;
    private final TreeMap<Long, Integer> sizes = new TreeMap<>();
    private int turns;

    @BeforeEach
    void create() {
        stream = Partition.create(9, StreamConfig.of("s", List.of("s.>")), 0, directory.resolve("s"));
    }

    @AfterEach
    void close() {
        stream.close();
    }

    /// Message n is stored at time 10 n.
    private void store(int size) {
        long sequence = stream.lastSequence() + 1;
        stream.append("s.a", NONE, new byte[size], 10 * sequence);
        sizes.put(sequence, size);
    }

    private void remove(long sequence) {
        stream.deleteMessage(sequence);
        sizes.remove(sequence);
    }

    private BrowsePage read(BrowseRequest request) {
        PageRead read = new PageRead(request);
        turns = 1;
        while (!read.turn(FakeGroup.readerOf(stream), MessageTap.NONE, true)) {
            turns++;
        }
        return read.page();
    }

    private static BrowseRequest from(Direction direction, Start start, long at, int messages) {
        return new BrowseRequest(direction, start, at, messages, BrowseRequest.BYTES_MAX, 100);
    }

    private static List<Long> sequences(BrowsePage page) {
        return page.messages().stream().map(Message::sequence).toList();
    }

    @Test
    void pagesInBothDirectionsHoldEveryMessageOnce() {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        for (int i = 0; i < 700; i++) {
            store(random.nextInt(300));
        }
        for (int hole = 0; hole < 12; hole++) {
            long first = 1 + random.nextInt(700);
            for (long at = first; at < first + 40 && at <= 700; at++) {
                remove(at);
            }
        }
        for (Direction direction : Direction.values()) {
            List<Long> expected = new ArrayList<>(sizes.keySet());
            if (direction == Direction.DOWN) {
                Collections.reverse(expected);
            }
            List<Long> found = new ArrayList<>();
            BrowseRequest request = from(direction, Start.END, 0, 1);
            BrowsePage page;
            do {
                page = read(request);
                found.addAll(sequences(page));
                request = new BrowseRequest(
                        direction,
                        Start.SEQUENCE,
                        page.next(),
                        1 + random.nextInt(120),
                        1 + random.nextInt(9_000),
                        random.nextInt(400));
                assertThat(page.more()).as("seed %d", seed).isEqualTo(found.size() < expected.size());
            } while (page.more());
            assertThat(found).as("seed %d, %s", seed, direction).isEqualTo(expected);
        }
    }

    @Test
    void aHoleInFrontTakesNoTurnOfItsOwn() {
        for (int i = 0; i < 5_000; i++) {
            store(1);
        }
        for (long at = 101; at <= 5_000; at++) {
            remove(at);
        }
        BrowsePage newest = read(from(Direction.DOWN, Start.END, 0, 10));
        assertThat(sequences(newest)).hasSize(10).startsWith(100L, 99L);
        assertThat(turns).isEqualTo(1);
    }

    @Test
    void beginsAtASequenceOrATimeThatBelongsToThePage() {
        for (int i = 0; i < 20; i++) {
            store(1);
        }
        remove(10);
        assertThat(sequences(read(from(Direction.UP, Start.SEQUENCE, 9, 2)))).containsExactly(9L, 11L);
        assertThat(sequences(read(from(Direction.DOWN, Start.SEQUENCE, 10, 2)))).containsExactly(9L, 8L);
        assertThat(sequences(read(from(Direction.UP, Start.TIME, 110, 2)))).containsExactly(11L, 12L);
        assertThat(sequences(read(from(Direction.DOWN, Start.TIME, 110, 2)))).containsExactly(11L, 9L);
        assertThat(sequences(read(from(Direction.DOWN, Start.TIME, 119, 1)))).containsExactly(11L);
        assertThat(sequences(read(from(Direction.DOWN, Start.TIME, Long.MAX_VALUE, 1))))
                .containsExactly(20L);
        assertThat(sequences(read(from(Direction.DOWN, Start.TIME, 9, 1)))).isEmpty();
        assertThat(sequences(read(from(Direction.UP, Start.SEQUENCE, 500, 1)))).isEmpty();
    }

    @Test
    void upwardsThePageAfterTheLastBeginsWithWhatComesNext() {
        store(1);
        BrowsePage all = read(from(Direction.UP, Start.END, 0, 10));
        assertThat(all.more()).isFalse();
        store(1);
        assertThat(sequences(read(from(Direction.UP, Start.SEQUENCE, all.next(), 10))))
                .containsExactly(2L);
    }

    @Test
    void largeMessagesAreReadInTurnsAndOneComesWhateverItsSize() {
        for (int i = 0; i < 20; i++) {
            store(200_000);
        }
        BrowsePage whole =
                read(new BrowseRequest(Direction.UP, Start.END, 0, 1000, BrowseRequest.BYTES_MAX, Integer.MAX_VALUE));
        assertThat(whole.messages()).hasSize(20);
        assertThat(turns).isGreaterThan(5);
        BrowsePage one = read(new BrowseRequest(Direction.UP, Start.END, 0, 1000, 1, Integer.MAX_VALUE));
        assertThat(sequences(one)).containsExactly(1L);
        assertThat(one.next()).isEqualTo(2);
        assertThat(one.more()).isTrue();
    }

    @Test
    void headersAreAsStoredAndOfThePayloadItsBeginning() {
        byte[] headers = "NATS/1.0\r\ntrace: one\r\nB: 2\r\ntrace: two\r\n\r\n".getBytes(StandardCharsets.UTF_8);
        stream.append("s.a", headers, "payload".getBytes(StandardCharsets.UTF_8), 5);
        BrowsePage page = read(new BrowseRequest(Direction.DOWN, Start.END, 0, 1, 1000, 3));
        Message message = page.messages().getFirst();
        assertThat(message.headers())
                .containsExactly(new Header("trace", "one"), new Header("B", "2"), new Header("trace", "two"));
        assertThat(message.headerBytes()).isEqualTo(headers.length);
        assertThat(message.payload()).asString().isEqualTo("pay");
        assertThat(message.payloadBytes()).isEqualTo(7);
        assertThat(message.storedNanos()).isEqualTo(5);
    }

    @Test
    void anEmptyStreamHasAnEmptyPage() {
        for (Direction direction : Direction.values()) {
            BrowsePage page = read(from(direction, Start.END, 0, 10));
            assertThat(page.messages()).isEmpty();
            assertThat(page.more()).isFalse();
        }
    }
}
