package dev.stationmaster.gateway.consume;

import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.gateway.broker.Pull;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.OpenConsumer;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.gateway.sdk.ResentLetters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches a batch for a consumer group and settles it before it is handed out.
///
/// Dead letters that were sent again come first, alone. Else every partition is asked for what it has, in
/// turns that begin at another partition each call. Only when all are empty does the call wait: on one
/// partition for the whole time, on several in short rounds of one message each. A caller who goes away takes
/// nothing with him: the pull that waits is given up, and what it still delivers is given back.
public final class Consume {
    private static final Logger log = LoggerFactory.getLogger(Consume.class);
    private static final Duration ACK_WAIT = Duration.ofSeconds(10);
    /// A caller who went away gives back what he did not get; with a single delivery that would be a dead letter.
    private static final int DELIVERIES_MAX = 10;
    private static final Duration ROUND = Duration.ofMillis(300);
    private static final Duration REST = Duration.ofMillis(50);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);
    /// Bound of one answer, beside its count and unless a single message is larger: several callers' answers
    /// are in
    /// memory at once.
    private static final long BYTES_MAX = 8L * 1024 * 1024;

    private final BrokerLink own;

    /// @param own the product's own connection: a user's may be another one by the time that he settles a dead letter
    public Consume(BrokerLink own) {
        this.own = own;
    }

    /// Who says that a message is done.
    public enum Settling {
        /// The gateway, before it hands the message out.
        AT_ONCE,
        /// The caller, by [Consume#settle]; what he says nothing of comes again.
        BY_CALLER
    }

    /// @param choice the partition to read, [PartitionChoice.RoundRobin] for all of them
    /// @param batchSize messages at most
    /// @param patience how long to wait for the first message
    public record Order(
            Name station,
            Name consumer,
            Name group,
            PartitionChoice choice,
            int batchSize,
            Duration patience,
            Settling settling) {}

    /// A delivery that nobody confirmed to be settled.
    public record Unsettled(String ackSubject, BrokerException why) {}

    /// @param isCallerGone asked before anything is settled: a caller who went away gets nothing, so it is
    ///     given back
    /// @throws BrokerException when the group cannot be opened or read
    public List<Delivery> batch(Session session, Order order, BooleanSupplier isCallerGone)
            throws InterruptedException {
        List<Delivery> got = fetch(session, order, isCallerGone);
        boolean gone = isCallerGone.getAsBoolean();
        if (gone && !got.isEmpty()) {
            log.info(
                    "HTTP consumer of station {} disconnected; {} messages will be redelivered",
                    order.station().external(),
                    got.size());
        }
        if (gone) {
            open(session, order)
                    .resent()
                    .giveBack(got.stream()
                            .filter(one -> ResentLetters.isLetter(one.ackSubject()))
                            .toList());
        }
        if (gone || order.settling == Settling.AT_ONCE) {
            List<String> subjects = got.stream().map(Delivery::ackSubject).toList();
            settle(session, subjects, !gone)
                    .forEach(one -> log.warn("Failed to ack or nack {}: {}", one.ackSubject, one.why.text()));
        }
        return gone ? List.of() : got;
    }

    /// Tells the brokers what became of deliveries, each a second time where the first was not confirmed.
    ///
    /// @param isDone false to give them back, so that they come again at once
    /// @return what nobody confirmed
    public List<Unsettled> settle(Session session, List<String> ackSubjects, boolean isDone) {
        List<String> again = settleOnce(session, ackSubjects, isDone).stream()
                .map(Unsettled::ackSubject)
                .toList();
        return again.isEmpty() ? List.of() : settleOnce(session, again, isDone);
    }

    private List<Unsettled> settleOnce(Session session, List<String> ackSubjects, boolean isDone) {
        List<CompletableFuture<Void>> settled = ackSubjects.stream()
                .map(subject -> settleOne(session, subject, isDone))
                .toList();
        List<Unsettled> left = new ArrayList<>();
        for (int i = 0; i < settled.size(); i++) {
            try {
                settled.get(i).join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof BrokerException why)) {
                    throw e;
                }
                left.add(new Unsettled(ackSubjects.get(i), why));
            }
        }
        return left;
    }

    private CompletableFuture<Void> settleOne(Session session, String ackSubject, boolean isDone) {
        if (!ResentLetters.isLetter(ackSubject)) {
            return session.link().settle(ackSubject, isDone ? "+ACK" : "-NAK", SETTLE_TIMEOUT);
        }
        try {
            if (isDone) {
                own.send(ResentLetters.ack(ackSubject));
            }
            return CompletableFuture.completedFuture(null);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static List<Delivery> fetch(Session session, Order order, BooleanSupplier isCallerGone)
            throws InterruptedException {
        long end = System.nanoTime() + order.patience().toNanos();
        boolean mayReopen = true;
        while (true) {
            try {
                return new Fetch(session, order, open(session, order), end, isCallerGone).run();
            } catch (BrokerException e) {
                // The group went with its station, or its partition has no leader just now.
                boolean hopeful = e.kind() == Kind.NO_RESPONDERS || e.kind() == Kind.UNAVAILABLE;
                if (!hopeful || (!mayReopen && System.nanoTime() > end)) {
                    throw e;
                }
                mayReopen = false;
                session.stations().forget(order.station());
                Thread.sleep(250);
            }
        }
    }

    private static OpenConsumer open(Session session, Order order) {
        return session.stations().consumer(order.station(), order.consumer(), order.group(), ACK_WAIT, DELIVERIES_MAX);
    }

    /// One call's way over the partitions.
    private static final class Fetch {
        private final Session session;
        private final Order order;
        private final OpenConsumer consumer;
        private final long end;
        private final BooleanSupplier isCallerGone;
        private final List<Delivery> got = new ArrayList<>();
        private long bytes;

        Fetch(Session session, Order order, OpenConsumer consumer, long end, BooleanSupplier isCallerGone) {
            this.session = session;
            this.order = order;
            this.consumer = consumer;
            this.end = end;
            this.isCallerGone = isCallerGone;
        }

        List<Delivery> run() throws InterruptedException {
            take(consumer.resent().take(order.batchSize()));
            if (!got.isEmpty()) {
                return got;
            }
            List<Integer> partitions = new ArrayList<>(
                    order.choice instanceof PartitionChoice.RoundRobin
                            ? consumer.partitions()
                            : List.of(order.choice.of(consumer.partitions(), consumer.turn())));
            Collections.rotate(partitions, -Math.floorMod(consumer.turn().getAndIncrement(), partitions.size()));
            if (partitions.size() == 1) {
                do {
                    long asked = System.nanoTime();
                    take(pull(partitions.getFirst(), order.batchSize(), left()));
                    restIfEarly(asked);
                } while (!isOver());
                return got;
            }
            drain(partitions);
            while (!isOver()) {
                long asked = System.nanoTime();
                waitForOne(partitions);
                restIfEarly(asked);
            }
            if (!got.isEmpty() && got.size() < order.batchSize()) {
                drain(partitions);
            }
            return got;
        }

        private boolean isOver() {
            return !got.isEmpty() || left().isZero() || isCallerGone.getAsBoolean();
        }

        /// A pull that waits ends early when its leader changes, or when others will take what is there. It is
        /// made again, but not without end.
        private void restIfEarly(long askedNanos) throws InterruptedException {
            if (!isOver() && System.nanoTime() - askedNanos < REST.toNanos()) {
                Thread.sleep(REST);
            }
        }

        private void drain(List<Integer> partitions) throws InterruptedException {
            Optional<BrokerException> failure = Optional.empty();
            for (int partition : partitions) {
                if (got.size() < order.batchSize() && bytes < BYTES_MAX) {
                    try {
                        take(pull(partition, order.batchSize() - got.size(), Duration.ZERO));
                    } catch (BrokerException e) {
                        failure = Optional.of(e);
                    }
                }
            }
            throwIfNothing(failure);
        }

        private void waitForOne(List<Integer> partitions) throws InterruptedException {
            Duration wait = left().compareTo(ROUND) < 0 ? left() : ROUND;
            List<Integer> asked = partitions.subList(0, Math.min(partitions.size(), order.batchSize()));
            List<Future<List<Delivery>>> pulls = new ArrayList<>();
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                asked.forEach(partition -> pulls.add(threads.submit(() -> pull(partition, 1, wait))));
            }
            Collections.rotate(partitions, -asked.size());
            Optional<BrokerException> failure = Optional.empty();
            for (Future<List<Delivery>> pull : pulls) {
                try {
                    take(pull.get());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof BrokerException cause)) {
                        throw new IllegalStateException("Pull request failed unexpectedly", e);
                    }
                    failure = Optional.of(cause);
                }
            }
            throwIfNothing(failure);
        }

        /// A partition that fails spoils nothing that others delivered.
        private void throwIfNothing(Optional<BrokerException> failure) {
            if (got.isEmpty() && failure.isPresent()) {
                throw failure.get();
            }
        }

        private List<Delivery> pull(int partition, int batch, Duration wait) throws InterruptedException {
            long bytesMax = Math.max(BYTES_MAX - bytes, session.link().maxPayload() + 64 * 1024L);
            return session.link()
                    .pull(new Pull(
                            order.station().stream(partition),
                            order.group().internal(),
                            batch,
                            bytesMax,
                            wait,
                            isCallerGone));
        }

        private void take(List<Delivery> deliveries) {
            deliveries.forEach(delivery -> bytes += delivery.payload().length);
            got.addAll(deliveries);
        }

        private Duration left() {
            return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
        }
    }
}
