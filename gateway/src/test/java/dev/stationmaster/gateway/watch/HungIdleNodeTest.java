package dev.stationmaster.gateway.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.contract.ActivityRequest;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.testing.IntegrationTest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class HungIdleNodeTest {
    private static final String CLUSTER = """
            {"node": 1, "metaLeader": 1, "nodes": [{"id": 1, "up": true, "leads": 0, "holds": 0}]}""";

    /// When the gateway stopped polling the node.
    private final CompletableFuture<Instant> quietSince = new CompletableFuture<>();

    private final BlockingQueue<String> activityResponses = new LinkedBlockingQueue<>();
    private volatile boolean hangsWhenQuiet;
    private History history;
    private Events events;
    private Watch watch;

    private final BrokerLink link = (BrokerLink) Proxy.newProxyInstance(
            BrokerLink.class.getClassLoader(),
            new Class<?>[] {BrokerLink.class},
            (_, method, arguments) -> method.getName().equals("request") ? respond((String) arguments[0]) : true);

    @BeforeEach
    void open(@TempDir Path directory) {
        history = History.open(directory.resolve("history"));
        events = Events.open(directory.resolve("events"), System.currentTimeMillis());
        watch = new Watch(link, history, events, OptionalLong::empty, directory);
    }

    @AfterEach
    void close() {
        watch.close();
        events.close();
        history.close();
    }

    @Test
    void theHistoryHasNoFiguresForTheTimeInWhichTheNodeHung() throws Exception {
        hangsWhenQuiet = true;
        long hungSecond = stayQuiet();

        watch.lookAnew();

        assertThat(history.newestSecond()).isPositive().isLessThanOrEqualTo(hungSecond);
    }

    @Test
    void aHangThatHasEndedIsReported() throws Exception {
        stayQuiet();

        activityResponses.add(ActivityRequest.PAUSED);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> !events.newest(1, event -> event.kind() == EventKind.UNWATCHED)
                        .isEmpty());
    }

    @Test
    void aGatewayThatStopsRecordsItsQuietPeriod() throws Exception {
        long quietSecond = stayQuiet();

        watch.close();

        assertThat(history.newestSecond()).isGreaterThan(quietSecond);
    }

    /// @return the second in which the quiet period began
    private long stayQuiet() throws Exception {
        watch.start();
        long second = quietSince.get(2, TimeUnit.MINUTES).getEpochSecond();
        TimeUnit.SECONDS.sleep(5);
        return second;
    }

    private byte[] respond(String subject) {
        if (subject.equals(ActivityRequest.subject(1))) {
            quietSince.complete(Instant.now());
            try {
                return activityResponses.take().getBytes(UTF_8);
            } catch (InterruptedException _) {
                throw new BrokerException(BrokerException.Kind.TIMEOUT, "interrupted");
            }
        }
        if (hangsWhenQuiet && quietSince.isDone()) {
            throw new BrokerException(BrokerException.Kind.TIMEOUT, "timed out");
        }
        return (subject.equals(StationsRequest.SUBJECT) ? "{\"stations\": []}" : CLUSTER).getBytes(UTF_8);
    }
}
