package dev.stationmaster.engine.stationapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.NewDeadLetter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResentAcksTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final StationWorld world = new StationWorld();
    private final DeadLetterStore letters = world.stores.deadLetters();
    private int sequence;

    @AfterEach
    void close() {
        world.close();
    }

    private static ClientIdentity client(String connection, String user) {
        return new ClientIdentity(9, 1, user, connection + "::" + user, "nats.js", true, false);
    }

    private static String member(String connection, String station, String group) {
        return "{\"name\":\"" + connection + "\",\"station_name\":\"" + station + "\",\"connection_id\":\"" + connection
                + "\",\"consumer_type\":\"application\",\"consumers_group\":\"" + group
                + "\",\"start_consume_from_sequence\":1,\"last_messages\":-1,\"req_version\":4,\"username\":\"root\"}";
    }

    private void join(String connection, String station, String group) {
        assertThat(world.json("$memphis_consumer_creations", member(connection, station, group))
                        .path("error")
                        .asString())
                .isEmpty();
    }

    private long letter(String station, String group) {
        return letters.add(new NewDeadLetter(
                station,
                1,
                7,
                ++sequence,
                DeadLetter.Kind.POISON,
                group,
                "",
                1,
                "p",
                Map.of(),
                new byte[0],
                Instant.EPOCH,
                Instant.EPOCH));
    }

    private static Message ack(long id, String group) {
        return Message.of("$memphis_pm_acks", ("{\"id\":" + id + ",\"cg_name\":\"" + group + "\"}").getBytes());
    }

    private void acknowledge(long id, String group, ClientIdentity from) {
        world.router.publish(ack(id, group), from);
    }

    /// One after the other, so that those before this one have had their turn.
    private void awaitGone(long id) {
        await().atMost(PATIENCE).until(() -> letters.byId(id).isEmpty());
    }

    @Test
    void onlyAMemberOfTheGroupSettlesALetter() {
        join("one", "orders", "my.group");
        join("two", "orders", "another");
        join("three", "bills", "my.group");
        long kept = letter("orders", "my.group");
        long settled = letter("orders", "my.group");
        acknowledge(kept, "my.group", client("two", "root"));
        acknowledge(kept, "my.group", client("three", "root"));
        acknowledge(kept, "my.group", new ClientIdentity(9, 1, "root", "", "go", true, false));
        acknowledge(settled, "My#Group", client("one", "root"));
        awaitGone(settled);
        assertThat(letters.byId(kept)).isPresent();
        acknowledge(kept, "my.group", ClientIdentity.ofNode(1));
        awaitGone(kept);
    }

    @Test
    void whoHasLeftMaySettleWhatHeGotBefore() {
        join("one", "orders", "g");
        join("two", "orders", "g");
        long id = letter("orders", "g");
        assertThat(world.ask("$memphis_consumer_destructions", member("one", "orders", "g")))
                .isEmpty();
        acknowledge(id, "g", client("one", "root"));
        awaitGone(id);
    }

    @Test
    void aMemberWhoseRowIsNotWrittenYetSettlesALetter() {
        join("one", "orders", "g");
        world.stores.consumers().remove("orders", "one", "one");
        long first = letter("orders", "g");
        long second = letter("orders", "g");

        acknowledge(first, "g", client("one", "root"));
        acknowledge(second, "g", ClientIdentity.ofNode(1));

        awaitGone(second);
        assertThat(letters.byId(first)).isEmpty();
    }

    @Test
    void whoMayNotReadTheStationSettlesNothingUnderAMembersName() {
        world.users.put(
                "guest",
                new UserRef("guest", "application", "", true, List.of("other"), List.of(), List.of(), List.of()));
        join("one", "orders", "g");
        long kept = letter("orders", "g");
        long settled = letter("orders", "g");
        acknowledge(kept, "g", client("one", "guest"));
        acknowledge(settled, "g", client("one", "root"));
        awaitGone(settled);
        assertThat(letters.byId(kept)).isPresent();
    }

    @Test
    void allOfThemWaitForTheMetadata() {
        join("one", "orders", "g");
        AtomicInteger calls = new AtomicInteger();
        DeadLetterStore away = (DeadLetterStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DeadLetterStore.class}, (proxy, method, arguments) -> {
                    if (calls.incrementAndGet() < 5) {
                        throw new MetadataException(
                                MetadataException.Kind.UNAVAILABLE,
                                "as the test wants it",
                                new IllegalStateException());
                    }
                    try {
                        return method.invoke(letters, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        try (ResentAcks acks = new ResentAcks(world, away, world.stores.consumers())) {
            acks.start();
            for (int i = 1; i <= 3000; i++) {
                acks.accept(ack(letter("orders", "g"), "g"), client("one", "root"));
            }
            await().atMost(PATIENCE).until(() -> letters.countByStation().isEmpty());
        }
    }
}
