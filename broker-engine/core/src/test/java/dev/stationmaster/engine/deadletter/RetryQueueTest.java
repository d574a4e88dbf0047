package dev.stationmaster.engine.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryQueueTest {
    @Test
    void anItemIsUnfinishedUntilItsStepHasSucceeded() throws InterruptedException {
        Semaphore started = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        AtomicInteger runs = new AtomicInteger();
        try (RetryQueue<String> queue = new RetryQueue<>("test", 10, String::length, batch -> {
            started.release();
            mayEnd.acquire();
            return runs.incrementAndGet() == 1 ? List.of("retried") : List.of();
        })) {
            queue.add("stored");
            queue.add("retried");
            queue.start();
            started.acquire();
            assertThat(queue.unfinished()).isEqualTo(2);

            mayEnd.release();
            started.acquire();
            assertThat(queue.unfinished()).isEqualTo(1);

            mayEnd.release();
            await().atMost(Duration.ofSeconds(60)).until(() -> queue.unfinished() == 0);
        }
    }

    @Test
    void whatAnErrorOfTheJvmKeptFromBeingDoneIsTriedAgain() {
        AtomicInteger runs = new AtomicInteger();
        List<String> done = new CopyOnWriteArrayList<>();
        try (RetryQueue<String> queue = new RetryQueue<>("test", 10, String::length, batch -> {
            if (runs.incrementAndGet() == 1) {
                throw new StackOverflowError("as if");
            }
            done.addAll(batch);
            return List.of();
        })) {
            queue.start();
            queue.add("letter");
            await().atMost(Duration.ofSeconds(60)).until(() -> done.contains("letter"));
        }
    }
}
