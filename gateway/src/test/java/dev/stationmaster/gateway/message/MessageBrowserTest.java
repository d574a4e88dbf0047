package dev.stationmaster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowsePage.Header;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BareBroker;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.NatsBrokers;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.testing.StartsProcesses;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pages of messages from a broker of ours: what the gateway asks is what a leader answers.
@StartsProcesses
class MessageBrowserTest {
    private static final SchemaShelf SCHEMAS =
            new SchemaShelf(MetadataStores.inMemory().schemas());

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private static Path directory;

    private static BareBroker broker;
    private static NatsBrokers brokers;
    private static BrokerLink link;
    private static MessageBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        Path config = directory.resolve("broker.json");
        Files.writeString(config, "{\"users\":[{\"user\":\"root\",\"password\":\"x\"}]}");
        broker = new BareBroker(directory.resolve("store"), "--config", config.toString());
        brokers = new NatsBrokers(List.of(broker.url()), "root", "x").start();
        link = brokers.internal();
        Awaitility.await().atMost(PATIENCE).until(link::isConnected);
        browser = new MessageBrowser(link, SCHEMAS);
    }

    @AfterAll
    static void stop() throws Exception {
        brokers.close();
        broker.close();
    }

    private static StationsReply.Station station(String name, int partitions) {
        List<StationsReply.Partition> list = new ArrayList<>();
        for (int p = 1; p <= partitions; p++) {
            String stream = name + "-" + p;
            list.add(new StationsReply.Partition(p, stream, "1", "r1-1"));
            ask(
                    "$JS.API.STREAM.CREATE." + stream,
                    Map.of("name", stream, "subjects", List.of(stream + ".final"), "storage", "file"));
        }
        return new StationsReply.Station(
                name,
                name,
                "root",
                "2026-01-01T00:00:00Z",
                "messages",
                0,
                "file",
                1,
                0,
                true,
                true,
                "",
                "",
                false,
                list,
                List.of());
    }

    private static void ask(String subject, Map<String, ?> body) {
        assertThat(new String(link.request(subject, Json.bytes(body), PATIENCE), StandardCharsets.UTF_8))
                .doesNotContain("\"error\"");
    }

    private static CompletableFuture<PubAck> publish(String stream, byte[] payload, Header... headers) {
        return link.publish(
                new Outgoing(
                        stream + ".final",
                        List.of(headers).stream()
                                .map(header -> Map.entry(header.name(), header.value()))
                                .toList(),
                        payload),
                PATIENCE);
    }

    private static List<String> texts(List<StoredMessage> messages) {
        return messages.stream()
                .map(message -> new String(message.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    private static List<String> all(StationsReply.Station station, String from, int limit) throws InterruptedException {
        List<String> found = new ArrayList<>();
        Optional<String> next = Optional.of(from);
        while (next.isPresent()) {
            MessageBrowser.Page page = browser.page(station, 0, BrowsePosition.parse(next.get()), limit, 100);
            assertThat(page.messages()).hasSizeBetween(next.get().startsWith("up:") ? 0 : 1, limit);
            found.addAll(texts(page.messages()));
            next = page.next();
        }
        return found;
    }

    @Test
    void filtersHereWhatALeaderOfAnEarlierReleaseCannotParse() throws InterruptedException {
        StationsReply.Station station = station("upgrading", 1);
        publish("upgrading-1", "wanted".getBytes(StandardCharsets.UTF_8), new Header("order", "4711"))
                .join();
        publish("upgrading-1", "14711".getBytes(StandardCharsets.UTF_8)).join();
        BrokerLink earlier = (BrokerLink) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BrokerLink.class},
                (_, method, arguments) -> new String((byte[]) arguments[1], StandardCharsets.UTF_8).contains("id(")
                        ? Json.bytes(BrowsePage.without(BrowsePage.Result.INVALID))
                        : method.invoke(link, arguments));

        MessageBrowser.Page page = new MessageBrowser(earlier, SCHEMAS)
                .search(station, 0, BrowsePosition.parse("newest"), 10, 100, "id(4711)");

        assertThat(texts(page.messages())).containsExactly("wanted");
    }

    /// In each direction, by stored time, whatever the partitions have; a page tells how far it got.
    @Test
    void searchesAllPartitionsInOrderAndSaysHowFarItIs() throws InterruptedException {
        StationsReply.Station amounts = station("amounts", 3);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            String payload = "{\"amount\":" + i + "}";
            // Some partitions have many matches, some few.
            int partition = i % 7 == 0 ? 1 : i % 2 + 2;
            publish("amounts-" + partition, payload.getBytes(StandardCharsets.UTF_8))
                    .join();
            if (i % 2 == 0 && i > 100 || i == 3) {
                expected.add(payload);
            }
        }
        String where = "(amount > 100 and amount matches \"[02468]$\") or amount = 3";
        for (String from : List.of("oldest", "newest")) {
            List<String> found = new ArrayList<>();
            long looked = 0;
            Optional<String> next = Optional.of(from);
            while (next.isPresent()) {
                MessageBrowser.Page page = browser.search(amounts, 0, BrowsePosition.parse(next.get()), 20, 100, where);
                found.addAll(texts(page.messages()));
                looked += page.looked();
                next = page.next();
                assertThat(page.reachedMillis().isPresent()).isEqualTo(next.isPresent());
            }
            assertThat(found).as(from).isEqualTo(expected);
            assertThat(looked).as(from).isEqualTo(600);
            Collections.reverse(expected);
        }
    }

    /// Newest first and oldest first hold across partitions.
    @Test
    void mergesPartitionsByTimeInBothDirectionsAndPassesOverHoles() throws InterruptedException {
        StationsReply.Station orders = station("orders", 3);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            // Most are in the third partition, so that its first piece is not enough.
            int partition = i % 10 == 0 ? 1 + i / 10 % 2 : 3;
            long sequence = publish("orders-" + partition, ("m" + i).getBytes(StandardCharsets.UTF_8))
                    .join()
                    .sequence();
            if (i >= 100 && i < 280) {
                ask("$JS.API.STREAM.MSG.DELETE.orders-" + partition, Map.of("seq", sequence, "no_erase", true));
            } else {
                expected.add("m" + i);
            }
        }
        assertThat(all(orders, "oldest", 7)).isEqualTo(expected);
        assertThat(all(orders, "oldest", 1000)).isEqualTo(expected);
        Collections.reverse(expected);
        assertThat(all(orders, "newest", 33)).isEqualTo(expected);
    }

    /// So that whoever follows can go on from there, and count what came meanwhile.
    @Test
    void saysHowFarEachPartitionWasWhenThePageWasBegun() throws InterruptedException {
        StationsReply.Station ends = station("ends", 3);
        for (int i = 0; i < 5; i++) {
            publish("ends-" + (1 + i % 2), new byte[] {1}).join();
        }
        for (String from : List.of("newest", "oldest")) {
            for (String where : List.of("", "size > 100")) {
                assertThat(browser.search(ends, 0, BrowsePosition.parse(from), 1, 10, where)
                                .ends())
                        .as("%s %s", from, where)
                        .isEqualTo(Map.of(1, 3L, 2, 2L, 3, 0L));
            }
        }
        String later = new MessagesView(List.of(), null, null, Map.of(1, 3L, 2, 2L, 3, 0L)).later();
        assertThat(all(ends, later, 10)).isEmpty();
        publish("ends-3", "new".getBytes(StandardCharsets.UTF_8)).join();
        assertThat(all(ends, later, 10)).containsExactly("new");
    }

    @Test
    void aPageOfLargeMessagesHoldsTheirBeginningsAndOneIsLoadedWhole() throws InterruptedException {
        StationsReply.Station large = station("large", 1);
        byte[] payload = new byte[900 * 1024];
        payload[payload.length - 1] = 7;
        for (int i = 0; i < 40; i++) {
            publish("large-1", payload).join();
        }
        MessageBrowser.Page page = browser.page(large, 0, BrowsePosition.parse("newest"), 40, 4096);
        assertThat(page.messages()).hasSize(40).allSatisfy(message -> {
            assertThat(message.payload()).hasSize(4096);
            assertThat(message.isWhole()).isFalse();
            assertThat(message.size()).isEqualTo(payload.length);
        });
        assertThat(browser.message(large, 1, 17).payload()).isEqualTo(payload);
    }

    @Test
    void pagesAreReadWhileALargeMessageIs() throws Exception {
        StationsReply.Station shared = station("shared", 1);
        publish("shared-1", new byte[900 * 1024]).join();
        CountDownLatch asked = new CountDownLatch(1);
        CountDownLatch answered = new CountDownLatch(1);
        MessageBrowser slow = new MessageBrowser(wholeMessagesWait(asked, answered), SCHEMAS);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<StoredMessage> whole = threads.submit(() -> slow.message(shared, 1, 1));
            assertThat(asked.await(60, TimeUnit.SECONDS)).isTrue();
            Future<MessageBrowser.Page> page =
                    threads.submit(() -> slow.page(shared, 0, BrowsePosition.parse("newest"), 10, 10));
            try {
                assertThat(page.get(60, TimeUnit.SECONDS).messages()).hasSize(1);
            } finally {
                answered.countDown();
            }
            assertThat(whole.get(60, TimeUnit.SECONDS).isWhole()).isTrue();
        }
    }

    /// The link, but for requests of a whole large message: these are sent after `answered`.
    private static BrokerLink wholeMessagesWait(CountDownLatch asked, CountDownLatch answered) {
        return (BrokerLink) Proxy.newProxyInstance(
                BrokerLink.class.getClassLoader(), new Class<?>[] {BrokerLink.class}, (_, method, arguments) -> {
                    if (method.getName().equals("request")
                            && Json.read((byte[]) arguments[1], BrowseRequest.class)
                                            .payloadBytesMax()
                                    == Integer.MAX_VALUE) {
                        asked.countDown();
                        answered.await();
                    }
                    return method.invoke(link, arguments);
                });
    }

    @Test
    void aPartitionThatTimesOutFailsThePageUnlessItMayBeSkipped() throws InterruptedException {
        StationsReply.Station gap = station("gap", 3);
        for (String text : List.of("1a", "2a", "3a", "1b", "2b", "3b")) {
            publish("gap-" + text.charAt(0), text.getBytes(StandardCharsets.UTF_8))
                    .join();
        }
        MessageBrowser partial = new MessageBrowser(timingOut("gap-2"), SCHEMAS);
        BrowsePosition newest = BrowsePosition.parse("newest");
        assertThatThrownBy(() -> partial.search(gap, 0, newest, 3, 10, ""))
                .hasMessageStartingWith("Partition 2 of station gap has no reachable leader");

        MessageBrowser.Page all = partial.searchAvailable(gap, 0, newest, 10, 10, "", Set.of());
        assertThat(texts(all.messages())).containsExactlyInAnyOrder("1a", "3a", "1b", "3b");
        assertThat(all.missing()).containsExactly(2);
        assertThat(all.ends()).containsOnlyKeys(1, 3);

        MessageBrowser.Page first =
                partial.searchAvailable(gap, 0, BrowsePosition.parse("oldest"), 1, 10, "", Set.of());
        assertThat(BrowsePosition.parse(first.next().orElseThrow()).next()).containsOnlyKeys(1, 3);

        MessageBrowser.Page only = partial.searchAvailable(gap, 2, newest, 10, 10, "", Set.of(2));
        assertThat(only.messages()).isEmpty();
        assertThat(only.next()).isEmpty();
        assertThat(only.missing()).containsExactly(2);
    }

    private static BrokerLink timingOut(String stream) {
        return (BrokerLink) Proxy.newProxyInstance(
                BrokerLink.class.getClassLoader(), new Class<?>[] {BrokerLink.class}, (_, method, arguments) -> {
                    if (method.getName().equals("request") && arguments[0].equals(BrowseRequest.SUBJECTS + stream)) {
                        throw new BrokerException(BrokerException.Kind.TIMEOUT, "timeout");
                    }
                    return method.invoke(link, arguments);
                });
    }

    @Test
    void keepsBothValuesOfAHeader() throws InterruptedException {
        StationsReply.Station heads = station("heads", 1);
        Header[] headers = {new Header("trace", "one"), new Header("trace", "two")};
        publish("heads-1", new byte[0], headers).join();
        assertThat(browser.message(heads, 1, 1).shownHeaders()).containsExactly(headers);
    }

    private static ExportQuery export() {
        return new ExportQuery(new StationAdmin(link), browser);
    }

    /// All pages, each asked for with what the one before says; `between` is run behind the first.
    private static List<ExportView.Message> exported(
            StationsReply.Station station, String from, String until, String where, Runnable between)
            throws InterruptedException {
        List<ExportView.Message> found = new ArrayList<>();
        ExportView page = export().page(station, 0, from, until, where);
        found.addAll(page.messages());
        between.run();
        while (page.next() != null) {
            long left = page.left();
            page = export().page(station, 0, page.next(), page.until(), where);
            assertThat(page.left()).isLessThan(left);
            found.addAll(page.messages());
        }
        assertThat(page.left()).isZero();
        return found;
    }

    @Test
    void anExportHasAllThatWasThereWhenItBegan() throws InterruptedException {
        StationsReply.Station taken = station("taken", 3);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            int size = i % 6 == 0 ? 300 * 1024 : 10;
            String text = ("m" + i + " ").repeat(size).substring(0, size);
            publish("taken-" + (i % 3 + 1), text.getBytes(StandardCharsets.UTF_8))
                    .join();
            expected.add(text);
        }
        Runnable goOn = () ->
                publish("taken-2", "late".getBytes(StandardCharsets.UTF_8)).join();
        assertThat(exported(taken, "oldest", "newest", "", goOn))
                .extracting(ExportView.Message::text)
                .isEqualTo(expected);
        assertThat(exported(taken, "seq:3", "seq:5", "text contains \"m1\"", () -> {}))
                .extracting(ExportView.Message::partition, ExportView.Message::sequence)
                .containsExactly(tuple(2, 4L), tuple(3, 4L), tuple(1, 5L), tuple(2, 5L), tuple(3, 5L));
        List<ExportView.Message> all = exported(taken, "oldest", "newest", "", () -> {});
        long middle = Instant.parse(all.get(30).stored()).toEpochMilli();
        assertThat(exported(taken, "oldest", "time:" + middle, "", () -> {}))
                .isEqualTo(all.stream()
                        .filter(message -> Instant.parse(message.stored()).toEpochMilli() <= middle)
                        .toList())
                .hasSizeGreaterThan(30);
    }

    @Test
    void timesBeyondTheRangeOfNanosecondsDoNotOverflow() throws InterruptedException {
        StationsReply.Station ages = station("ages", 1);
        publish("ages-1", new byte[1]).join();
        assertThat(exported(ages, "time:1400-01-01", "time:2400-01-01 12:00", "", () -> {}))
                .hasSize(1);
        assertThat(exported(ages, "time:" + Long.MIN_VALUE, "time:" + Long.MAX_VALUE, "", () -> {}))
                .hasSize(1);
        assertThat(exported(ages, "time:2400-01-01", "newest", "", () -> {})).isEmpty();
        assertThat(exported(ages, "oldest", "time:1400-01-01", "", () -> {})).isEmpty();
        assertThatThrownBy(() -> exported(ages, "time:1h", "time:2h", "", () -> {}))
                .hasMessage("The end of the export (until) is before its start (from)");
    }

    @Test
    void anExportLosesNothingOfAMessage() throws InterruptedException {
        StationsReply.Station odd = station("odd", 1);
        byte[] bytes = {(byte) 0xe4, 0, 'A'};
        publish("odd-1", bytes, new Header("$memphis_x", "y"), new Header("trace", "one"), new Header("trace", "two"))
                .join();
        publish("odd-1", "Grün\0".getBytes(StandardCharsets.UTF_8)).join();
        publish("odd-1", new byte[0]).join();
        List<ExportView.Message> messages = exported(odd, "oldest", "newest", "", () -> {});
        assertThat(messages.getFirst().headers())
                .extracting(MessagesView.Header::name, MessagesView.Header::value)
                .hasSize(3)
                .contains(tuple("$memphis_x", "y"))
                .containsSubsequence(tuple("trace", "one"), tuple("trace", "two"));
        assertThat(messages.getFirst().subject()).isEqualTo("odd-1.final");
        assertThat(messages.getFirst().text()).isNull();
        assertThat(Base64.getDecoder().decode(messages.getFirst().payload())).isEqualTo(bytes);
        assertThat(messages.get(1).text()).isEqualTo("Grün\0");
        assertThat(messages.get(2).text()).isEmpty();
        long nanos = browser.message(odd, 1, 2).stored().storedNanos();
        assertThat(Instant.parse(messages.get(1).stored())).isEqualTo(Instant.ofEpochSecond(0, nanos));
    }

    @Test
    void deletesWhatIsNamedAndSaysWhatWasGone() throws InterruptedException {
        StationsReply.Station cut = station("cut", 2);
        for (int i = 0; i < 6; i++) {
            publish("cut-" + (i % 2 + 1), ("m" + i).getBytes(StandardCharsets.UTF_8))
                    .join();
        }
        MessageRemoval removal = new MessageRemoval(link, new StationAdmin(link));
        List<MessagePlace> named =
                List.of(new MessagePlace(1, 1), new MessagePlace(2, 3), new MessagePlace(2, 3), new MessagePlace(1, 9));
        assertThat(removal.delete(cut, named))
                .isEqualTo(new DeleteMessages.Done(2, List.of(new MessagePlace(1, 9)), List.of()));
        assertThat(removal.delete(cut, named).deleted()).isZero();
        assertThat(all(cut, "oldest", 10)).containsExactly("m1", "m2", "m3", "m4");

        update("cut-1", "deny_delete");
        assertThatThrownBy(() -> removal.delete(cut, List.of(new MessagePlace(1, 2))))
                .hasMessage("Station cut does not allow deleting individual messages (deny_delete)");
        update("cut-1", "sealed");
        assertThatThrownBy(() -> removal.delete(cut, List.of(new MessagePlace(1, 2))))
                .hasMessage("Station cut is sealed; its messages cannot be deleted");
        assertThatThrownBy(() -> removal.delete(cut, List.of(new MessagePlace(7, 2))))
                .hasMessage("Partition 7 does not exist; valid partitions are [1, 2]");
        assertThat(all(cut, "oldest", 10)).hasSize(4);
    }

    private static void update(String stream, String forbids) {
        ask(
                "$JS.API.STREAM.UPDATE." + stream,
                Map.of("name", stream, "subjects", List.of(stream + ".final"), "storage", "file", forbids, true));
    }

    @Test
    void saysWhatIsNotThere() {
        StationsReply.Station empty = station("empty", 1);
        assertThatThrownBy(() -> browser.message(empty, 1, 5))
                .isInstanceOf(Refusal.class)
                .hasMessageStartingWith("Message 5 of partition 1 of station empty does not exist");
        assertThatThrownBy(() -> browser.page(empty, 2, BrowsePosition.parse("newest"), 10, 10))
                .hasMessage("Station empty has no partition 2");
        ask("$JS.API.STREAM.DELETE.empty-1", Map.of());
        assertThatThrownBy(() -> browser.page(empty, 0, BrowsePosition.parse("newest"), 10, 10))
                .hasMessage("Station empty does not exist");
    }
}
