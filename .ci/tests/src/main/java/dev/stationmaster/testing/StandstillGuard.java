package dev.stationmaster.testing;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Ends a run of tests in which nothing moves any more: no test began or ended for almost five minutes. A run has
/// nobody who could look, so it prints first what every thread does, here and in the Java processes that the tests
/// started.
///
/// A test of many rounds tells of each ([#moved]); one that must take longer says so with JUnit's `@Timeout`, on itself
/// or its class.
///
/// JUnit finds this class as a service.
public final class StandstillGuard implements TestExecutionListener {
    /// For tests of this class: how long nothing may move, in seconds.
    static final String PATIENCE_SECONDS = "stationmaster.standstill.seconds";

    static final int EXIT_CODE = 70;

    private static final Duration GRACE = Duration.ofSeconds(20);

    /// In the long run, one test can make tens of thousands of repetitions.
    private final Duration patience =
            Duration.ofSeconds(Long.getLong(PATIENCE_SECONDS, TestRun.isLong() ? 1_800 : 285));

    /// Of the one run in this process.
    private static volatile Moment last = new Moment("before the first test", System.nanoTime(), Duration.ofDays(1));

    /// @param what the run does since then
    /// @param longest how long that may take
    private record Moment(String what, long sinceNanos, Duration longest) {
        boolean isOver() {
            return System.nanoTime() - sinceNanos > longest.toNanos();
        }
    }

    /// A test of many rounds got on to the next: each may take as long as a test.
    public static void moved(String round) {
        Moment before = last;
        last = new Moment(before.what().replaceFirst(", .*", "") + ", " + round, System.nanoTime(), before.longest());
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        move("before the first test", patience);
        Eventually.configureAwaitility();
        Thread.ofPlatform().daemon().name("standstill guard").start(this::watch);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        move("in " + name(test), longest(test));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        move("after " + name(test), patience);
    }

    private void move(String what, Duration longest) {
        last = new Moment(what, System.nanoTime(), longest);
    }

    private static String name(TestIdentifier test) {
        return test.getSource()
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast)
                .map(method -> method.getClassName() + "." + method.getMethodName())
                .orElse(test.getDisplayName());
    }

    private Duration longest(TestIdentifier test) {
        return test.getSource()
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast)
                .flatMap(StandstillGuard::timeout)
                .map(own -> Duration.of(own.value(), own.unit().toChronoUnit()).plus(GRACE))
                .filter(own -> own.compareTo(patience) > 0)
                .orElse(patience);
    }

    private static Optional<Timeout> timeout(MethodSource test) {
        return AnnotationSupport.findAnnotation(test.getJavaMethod(), Timeout.class)
                .or(() -> AnnotationSupport.findAnnotation(test.getJavaClass(), Timeout.class));
    }

    private void watch() {
        try {
            while (!last.isOver()) {
                Thread.sleep(500);
            }
            report(last);
        } catch (InterruptedException ended) {
            return;
        } catch (Throwable unreported) {
            unreported.printStackTrace();
        }
        // Not exit: its hooks would wait for what stands still.
        Runtime.getRuntime().halt(EXIT_CODE);
    }

    private static void report(Moment stopped) throws IOException, InterruptedException {
        // Surefire reads what goes through System.err later than this process ends.
        try (PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.err), true)) {
            out.printf(
                    "%nNOTHING MOVED FOR %s %s: ending the tests. What all threads do:%n%n",
                    stopped.longest(), stopped.what());
            Path threads = dumpThreads();
            Files.copy(threads, out);
            for (ProcessHandle child : ProcessHandle.current().descendants().toList()) {
                if (child.info().command().orElse("").endsWith("java")) {
                    out.printf(
                            "%nProcess %d, %s%n%n",
                            child.pid(), child.info().commandLine().orElse(""));
                    Files.copy(threadsOf(child, threads.resolveSibling(child.pid() + ".txt")), out);
                }
            }
        }
    }

    /// Writes the stack traces of this JVM's threads to a new temporary file.
    public static Path dumpThreads() throws IOException {
        Path file = Files.createTempDirectory("standstill").resolve("threads.txt");
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        return file;
    }

    private static Path threadsOf(ProcessHandle child, Path file) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process asking = new ProcessBuilder(jcmd.toString(), Long.toString(child.pid()), "Thread.print")
                .redirectErrorStream(true)
                .redirectOutput(file.toFile())
                .start();
        if (!asking.waitFor(10, TimeUnit.SECONDS)) {
            asking.destroyForcibly();
        }
        return file;
    }
}
