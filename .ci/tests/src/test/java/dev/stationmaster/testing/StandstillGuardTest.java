package dev.stationmaster.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@StartsProcesses
class StandstillGuardTest {
    @TempDir
    Path directory;

    @Test
    void aRunThatStandsStillEndsAndTellsWhatItsThreadsDo() throws Exception {
        Path told = directory.resolve("told.txt");
        Process run = run(Standing.class, told);
        assertThat(run.waitFor(120, TimeUnit.SECONDS)).as("ended by itself").isTrue();
        assertThat(run.exitValue()).isEqualTo(StandstillGuard.EXIT_CODE);
        assertThat(Files.readString(told))
                .contains("in " + Standing.class.getName() + ".waitsForNothing")
                .contains("\"main\"")
                .contains("CountDownLatch.await");
    }

    @Test
    void aTestThatSaysThatItTakesLongerIsLeftToItsEnd() throws Exception {
        Path told = directory.resolve("told.txt");
        Process run = run(Slow.class, told);
        assertThat(run.waitFor(120, TimeUnit.SECONDS)).as("ended by itself").isTrue();
        assertThat(run.exitValue()).as(Files.readString(told)).isZero();
    }

    private static Process run(Class<?> tests, Path told) throws Exception {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-D" + StandstillGuard.PATIENCE_SECONDS + "=2",
                        Run.class.getName(),
                        tests.getName())
                .redirectErrorStream(true)
                .redirectOutput(told.toFile())
                .start();
    }

    /// A run of tests as a build starts it.
    static final class Run {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(arguments[0]))
                            .build());
        }
    }

    static class Standing {
        @Test
        void waitsForNothing() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    static class Slow {
        @Test
        @Timeout(60)
        void takesLongerThanOthersMay() throws InterruptedException {
            Thread.sleep(4_000);
        }
    }
}
