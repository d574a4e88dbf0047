package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
@Timeout(120)
class DatabaseStartupTest {
    private static final Duration FOREVER = Duration.ofDays(1);

    @TempDir
    Path directory;

    @Test
    void aQueryWaitsForTheEndOfTheStartupAndThenReportsAnOutage() throws Exception {
        DatabaseStartup supervisor = new DatabaseStartup(directory);
        supervisor.begin();
        MetadataConfig config = new MetadataConfig("jdbc:postgresql://127.0.0.1:" + TestPorts.next() + "/x", "u", "p");
        try (MetadataStores stores = MetadataStores.openAfter(new DatabaseStartup(directory, FOREVER), config)) {
            FutureTask<MetadataStatus> status = new FutureTask<>(stores::status);
            Thread query = Thread.ofPlatform().daemon().start(status);
            while (!status.isDone() && !isWaiting(query)) {
                Thread.sleep(10);
            }
            assertThat(status).isNotDone();

            supervisor.end();
            assertThat(status.get()).isInstanceOf(MetadataStatus.Unavailable.class);
        }
    }

    @Test
    void aStartupThatNeverEndsIsNotAwaitedForever() {
        new DatabaseStartup(directory).begin();
        new DatabaseStartup(directory, Duration.ofMillis(50)).await();
        assertThat(directory).isNotEmptyDirectory();
    }

    @Test
    void onlyTheFirstStartupIsAwaited() {
        DatabaseStartup node = new DatabaseStartup(directory, FOREVER);
        node.await();
        new DatabaseStartup(directory).begin();
        node.await();
        assertThat(directory).isNotEmptyDirectory();
    }

    private static boolean isWaiting(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        return Arrays.stream(stack).anyMatch(frame -> frame.getMethodName().equals("sleep"))
                && Arrays.stream(stack).anyMatch(frame -> frame.getClassName().equals(DatabaseStartup.class.getName()));
    }
}
