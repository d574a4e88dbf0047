package dev.stationmaster.engine.stationclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StreamCreationTest {
    private static final StreamRef STREAM = new StreamRef(1, "$SM_test", List.of(), new GroupId("r3-1"), 3, "", 0);
    private static final Result<StreamRef> UNAVAILABLE =
            new Result.Failed<>(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);
    private static final Result<StreamRef> NAME_IN_USE =
            new Result.Failed<>(JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_CANNOT_RESTORE);

    private Duration elapsed = Duration.ZERO;
    private int requests;

    @Test
    void retriesWhileTheClusterHasNoLeader() {
        assertThat(create(() -> requests < 3 ? UNAVAILABLE : new Result.Done<>(STREAM), () -> requests == 3))
                .isEqualTo(STREAM);
    }

    @Test
    void failsWithTheCauseBeforeItsCallerTimesOut() {
        assertThatThrownBy(() -> create(() -> UNAVAILABLE, () -> false))
                .isInstanceOf(StationException.class)
                .hasMessageContainingAll("$SM_test", "temporarily unavailable");
        assertThat(elapsed).isBetween(Duration.ofSeconds(20), Duration.ofSeconds(BlockingCalls.TIMEOUT_SECONDS));
    }

    @Test
    void waitsForAStreamThatAnotherNodeCreatedWithoutRetrying() {
        assertThat(create(() -> NAME_IN_USE, () -> elapsed.toSeconds() >= 7)).isEqualTo(STREAM);
        assertThat(requests).isOne();
    }

    /// In simulated time, a request takes 4.5 s and a lookup 0.1 s.
    private StreamRef create(Supplier<Result<StreamRef>> response, BooleanSupplier exists) {
        Supplier<CompletableFuture<Result<StreamRef>>> request = () -> {
            requests++;
            elapsed = elapsed.plusMillis(4500);
            return CompletableFuture.completedFuture(response.get());
        };
        Supplier<Optional<StreamRef>> lookup = () -> {
            elapsed = elapsed.plusMillis(100);
            return exists.getAsBoolean() ? Optional.of(STREAM) : Optional.empty();
        };
        return new StreamCreation(STREAM.name(), request, lookup, () -> elapsed.toNanos()).run();
    }
}
