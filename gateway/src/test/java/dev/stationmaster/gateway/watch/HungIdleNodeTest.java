package dev.stationmaster.gateway.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ActivityRequest;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.testing.IntegrationTest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class HungIdleNodeTest {
    private static final String CLUSTER = """
            {"node": 1, "metaLeader": 1, "nodes": [{"id": 1, "up": true, "leads": 0, "holds": 0}]}""";

    /// The node hangs from the moment that the gateway stops polling it.
    private final CompletableFuture<Instant> hungSince = new CompletableFuture<>();

    private final BrokerLink link = (BrokerLink) Proxy.newProxyInstance(
            BrokerLink.class.getClassLoader(),
            new Class<?>[] {BrokerLink.class},
            (_, method, arguments) -> method.getName().equals("request") ? respond((String) arguments[0]) : true);

    @Test
    void theHistoryHasNoFiguresForTheTimeInWhichTheNodeHung(@TempDir Path directory) throws Exception {
        try (History history = History.open(directory.resolve("history"));
                Events events = Events.open(directory.resolve("events"), System.currentTimeMillis());
                Watch watch = new Watch(link, history, events, OptionalLong::empty, directory).start()) {
            long hungSecond = hungSince.get(2, TimeUnit.MINUTES).getEpochSecond();
            TimeUnit.SECONDS.sleep(4);

            watch.lookAnew();

            assertThat(history.newestSecond()).isPositive().isLessThanOrEqualTo(hungSecond);
        }
    }

    private byte[] respond(String subject) {
        if (subject.equals(ActivityRequest.subject(1))) {
            hungSince.complete(Instant.now());
            try {
                TimeUnit.MINUTES.sleep(1);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        if (hungSince.isDone()) {
            throw new BrokerException(BrokerException.Kind.TIMEOUT, "timed out");
        }
        return (subject.equals(StationsRequest.SUBJECT) ? "{\"stations\": []}" : CLUSTER).getBytes(UTF_8);
    }
}
