package dev.stationmaster.engine.browse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowsePage.Message;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.contract.BrowseRequest.Start;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.TestRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches against a plain map of what a stream holds.
class SearchReadTest {
    private static final byte[] HEADERS = "NATS/1.0\r\nregion: eu\r\n\r\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    private Partition stream;
    private final TreeMap<Long, Integer> amounts = new TreeMap<>();

    @BeforeEach
    void create() {
        stream = Partition.create(9, StreamConfig.of("s", List.of("s.>")), 0, directory.resolve("s"));
    }

    @AfterEach
    void close() {
        stream.close();
    }

    /// Message n is stored at time 10 n.
    private void store(int amount, int filling) {
        long sequence = stream.lastSequence() + 1;
        String payload = "{\"filling\":\"" + "x".repeat(filling) + "\",\"amount\":" + amount + "}";
        stream.append("s.a", HEADERS, payload.getBytes(StandardCharsets.UTF_8), 10 * sequence);
        amounts.put(sequence, amount);
    }

    private BrowsePage search(BrowseRequest request) {
        SearchRead search = new SearchRead(request, (_, _, _, _) -> Optional.empty());
        do {
            search.turn(FakeGroup.readerOf(stream), MessageTap.NONE, true);
        } while (!search.sift());
        return search.page();
    }

    @Test
    void findsEachMatchOnceAndCountsWhatItLookedAt() {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        for (int i = 0; i < 3_000; i++) {
            store(random.nextInt(100), random.nextInt(400));
        }
        for (int hole = 0; hole < 12; hole++) {
            long first = 1 + random.nextInt(3_000);
            for (long at = first; at < first + 90 && at <= 3_000; at++) {
                stream.deleteMessage(at);
                amounts.remove(at);
            }
        }
        for (Direction direction : Direction.values()) {
            List<Long> expected = new ArrayList<>();
            (direction == Direction.UP ? amounts : amounts.descendingMap()).forEach((sequence, amount) -> {
                if (amount >= 90) {
                    expected.add(sequence);
                }
            });
            List<Long> found = new ArrayList<>();
            int looked = 0;
            BrowseRequest request = new BrowseRequest(
                    direction, Start.END, 0, 7, 1 + random.nextInt(5_000), 20, "amount >= 90 and headers.region = eu");
            BrowsePage page;
            do {
                page = search(request);
                page.messages().stream().map(Message::sequence).forEach(found::add);
                assertThat(page.messages()).allSatisfy(message -> {
                    assertThat(message.payload()).hasSize(20);
                    assertThat(message.payloadBytes()).isGreaterThan(20);
                });
                assertThat(page.looked().at()).hasSameSizeAs(page.messages()).isSorted();
                looked += page.looked().all();
                request = request.from(page.next());
            } while (page.more());
            assertThat(found).as("seed %d, %s", seed, direction).isEqualTo(expected);
            assertThat(looked).as("seed %d, %s", seed, direction).isEqualTo(amounts.size());
        }
    }

    @Test
    void findsBySubjectAndSaysHowFarTheStreamWas() {
        for (String subject : List.of("s.a", "s.b", "s.a.b")) {
            stream.append(subject, HEADERS, new byte[0], 10);
        }
        BrowsePage page = search(new BrowseRequest(Direction.UP, Start.END, 0, 9, 100, 0, "subject = s.*"));
        assertThat(page.messages()).extracting(Message::subject).containsExactly("s.a", "s.b");
        assertThat(page.last()).isEqualTo(3);
    }

    @Test
    void aWrongFilterIsRefused() {
        assertThatThrownBy(() -> new SearchRead(
                        new BrowseRequest(Direction.UP, Start.END, 0, 1, 1, 1, "amount => 3"),
                        (_, _, _, _) -> Optional.empty()))
                .isInstanceOf(FilterSyntaxException.class);
    }
}
