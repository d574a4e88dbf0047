package dev.stationmaster.engine.deadletter;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryQueueTest {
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
