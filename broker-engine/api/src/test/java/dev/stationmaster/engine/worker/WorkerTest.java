package dev.stationmaster.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WorkerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicLong now = new AtomicLong(1);

    private Worker worker() {
        return Worker.of("test", now::get, work::take, Runnable::run).start();
    }

    @Test
    void goesOnAfterWhateverATurnThrows() {
        try (Worker worker = worker()) {
            work.add(() -> {
                throw new IllegalStateException("unforeseen");
            });
            work.add(WorkerTest::recurse);
            work.add(() -> {
                throw new OutOfMemoryError("as if");
            });
            work.add(() -> Thread.currentThread().interrupt());
            work.add(done::incrementAndGet);
            await().atMost(PATIENCE).until(() -> done.get() == 1);
            assertThat(worker.failures()).isEqualTo(3);
            assertThat(worker.problem()).isEmpty();
        }
    }

    private static void recurse() {
        recurse();
    }

    @Test
    void tellsThatATurnHangsAndThatItIsOver() {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch begun = new CountDownLatch(1);
        try (Worker worker = worker()) {
            work.add(() -> {
                begun.countDown();
                awaitQuietly(held);
            });
            awaitQuietly(begun);
            assertThat(worker.problem()).isEmpty();
            now.addAndGet(TimeUnit.SECONDS.toNanos(90));
            assertThat(worker.problem()).contains("task 'test' has been stuck for 90 s");
            held.countDown();
            await().atMost(PATIENCE).until(() -> worker.problem().isEmpty());
        }
    }

    @Test
    void tellsThatEveryTurnFails() {
        try (Worker worker = worker()) {
            for (int i = 0; i < 3; i++) {
                work.add(() -> {
                    throw new IllegalStateException("no disk");
                });
            }
            await().atMost(PATIENCE)
                    .until(() -> worker.problem().orElse("").contains("keeps failing")
                            && worker.problem().orElse("").contains("no disk"));
            work.add(done::incrementAndGet);
            await().atMost(PATIENCE).until(() -> worker.problem().isEmpty());
        }
    }

    @Test
    void closingEndsItsWaitButNotItsTurn() {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch begun = new CountDownLatch(1);
        Worker worker = worker();
        work.add(() -> {
            begun.countDown();
            awaitQuietly(held);
            done.incrementAndGet();
        });
        awaitQuietly(begun);
        worker.close();
        assertThat(worker.awaitEnd(Duration.ofMillis(50))).isFalse();
        held.countDown();
        assertThat(worker.awaitEnd(PATIENCE)).isTrue();
        assertThat(done).as("the turn was not interrupted").hasValue(1);

        Worker idle = worker();
        idle.close();
        assertThat(idle.awaitEnd(PATIENCE)).isTrue();
        assertThat(idle.problem()).isEmpty();
    }

    @Test
    void repeatsTheSameWithPauses() {
        try (Worker worker = Worker.every("every", Duration.ZERO, Duration.ofMillis(1), () -> {
                    done.incrementAndGet();
                    throw new IllegalStateException("each time");
                })
                .start()) {
            await().atMost(PATIENCE).until(() -> done.get() > 3);
            assertThat(worker.failures()).isPositive();
        }
    }

    @Test
    void aRepeatedFailureIsToldOnceAMinute() {
        ch.qos.logback.core.read.ListAppender<ch.qos.logback.classic.spi.ILoggingEvent> lines =
                new ch.qos.logback.core.read.ListAppender<>();
        var log = (ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger(FailureReport.class);
        lines.start();
        log.addAppender(lines);
        try {
            FailureReport report = new FailureReport("flooding", now::get);
            for (int i = 0; i < 10_000; i++) {
                report.onFailure(new IllegalStateException("number " + i));
            }
            assertThat(lines.list).hasSize(1);
            now.addAndGet(TimeUnit.SECONDS.toNanos(61));
            report.onFailure(new IllegalStateException("the last"));
            assertThat(lines.list).hasSize(2);
            assertThat(report.count()).isEqualTo(10_001);
        } finally {
            log.detachAppender(lines);
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted in a turn", e);
        }
    }
}
