package dev.stationmaster.metadata.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.StartsProcesses;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

@StartsProcesses
class FailedPollTest {
    @Test
    void callsFailWithoutAConnectionUntilAPollSucceeds() {
        try (Database database = new Database(TestDatabase.connection());
                Database other = new Database(TestDatabase.connection())) {
            Throwable lost = catchThrowable(() -> database.poll("select pg_terminate_backend(pg_backend_pid())"));
            assertThat(lost).isInstanceOf(MetadataException.class);

            // The failure does not expire while the next poll is in progress, which the lock ensures.
            String lock = "select pg_advisory_xact_lock(7801)";
            CompletableFuture<?> next = other.call(holder -> {
                holder.execute(lock);
                CompletableFuture<?> polling = CompletableFuture.runAsync(() -> database.poll(lock));
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> other.scalar("select 1 from pg_locks where objid = 7801 and not granted")
                                .isPresent());
                assertThat(catchThrowable(() -> database.scalar("select 1")))
                        .cause()
                        .isSameAs(lost);
                return polling;
            });

            next.join();
            assertThat(database.scalar("select 1")).contains("1");
        }
    }
}
