package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Producer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rows of producers and consumers, written in order by one thread so that a slow or absent database holds nobody
/// up:
/// changes wait in a bounded queue and are tried again until they are written; when the queue is full the newest is
/// dropped with a log line, and the row is missing from lists. Thread-safe.
public final class ClientRoster implements ClientPresence, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientRoster.class);
    private static final int QUEUE_MAX = 10_000;
    private static final long WRITTEN_MILLIS = 2_000;
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    private final MetadataStores stores;
    private final int node;
    private final BlockingQueue<Change> queue = new ArrayBlockingQueue<>(QUEUE_MAX);

    /// How many sockets stand for each connection id. Guarded by `this`, as is the next: changes are queued in the
    /// order
    /// in which they are counted.
    private final Map<String, Integer> connections = new HashMap<>();

    /// The ids that each open socket stands for, by its number: that of its name, and those of its requests.
    private final Map<Long, Set<String>> sockets = new HashMap<>();

    private final Worker worker;
    /// Why the change at the head of the queue waits; null if it does not. Written by the worker.
    private volatile @Nullable MetadataException obstacle;

    /// @param lasting whether to try again while the database is unavailable or cannot be written
    private record Change(String what, Consumer<MetadataStores> work, boolean lasting) {}

    public ClientRoster(MetadataStores stores, int node) {
        this.stores = stores;
        this.node = node;
        this.worker = Worker.of("client roster", queue::take, this::write);
    }

    /// Marks what this node held before it stopped as inactive, and begins to write.
    public void start() {
        enqueue("the clients of node " + node, all -> {
            all.producers().deactivateNode(node);
            all.consumers().deactivateNode(node);
        });
        worker.start();
    }

    void add(Producer producer) {
        enqueue("producer " + producer.client().name(), all -> all.producers().add(producer));
    }

    /// Returns when the row is written, so that other nodes know the member; while the database is unavailable or slow,
    /// it
    /// follows later.
    void add(ConsumerMember member) {
        CountDownLatch written = new CountDownLatch(1);
        enqueue("consumer " + member.client().name(), all -> {
            all.consumers().add(member);
            written.countDown();
        });
        try {
            if (obstacle == null && !written.await(WRITTEN_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.debug(
                        "Consumer {} joined before it was recorded in the database",
                        member.client().name());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void removeProducer(String station, String name, String connection) {
        enqueue("producer " + name, all -> all.producers().remove(station, name, connection));
    }

    void removeConsumer(String station, String name, String connection) {
        enqueue("consumer " + name, all -> all.consumers().remove(station, name, connection));
    }

    void removeGroup(String station, String group) {
        enqueue("group " + group, all -> {
            all.consumers().ofGroup(station, group).stream()
                    .map(ConsumerMember::client)
                    .forEach(client -> all.consumers().remove(station, client.name(), client.connectionId()));
        });
    }

    void removeStation(String station) {
        enqueue("station " + station, all -> all.removeStation(station));
    }

    @Override
    public synchronized void onConnected(ClientIdentity client) {
        String connection = client.connectionId();
        Set<String> ids = sockets.computeIfAbsent(client.clientId(), _ -> new HashSet<>());
        if (!connection.isEmpty() && ids.add(connection)) {
            connections.merge(connection, 1, Integer::sum);
            enqueue("connection " + connection, all -> {
                all.producers().activateConnection(connection, node);
                all.consumers().activateConnection(connection, node);
            });
        }
    }

    @Override
    public synchronized void onDisconnected(ClientIdentity client) {
        for (String connection : Objects.requireNonNullElse(sockets.remove(client.clientId()), Set.<String>of())) {
            if (connections.computeIfPresent(connection, ClientRoster::oneLess) == null) {
                deactivate(connection);
            }
        }
    }

    /// After a row was added: it is active as long as the socket that asked for it, which may be gone already.
    synchronized void tie(String connection, ClientIdentity from) {
        Set<String> ids = sockets.get(from.clientId());
        if (ids != null && ids.add(connection)) {
            connections.merge(connection, 1, Integer::sum);
        } else if (!connections.containsKey(connection)) {
            deactivate(connection);
        }
    }

    private void deactivate(String connection) {
        enqueue("connection " + connection, all -> {
            all.producers().deactivateConnection(connection, node);
            all.consumers().deactivateConnection(connection, node);
        });
    }

    /// Says again who is connected here, in case that this node was taken for gone ([LostNodes]). To be called every
    /// few seconds; does nothing while changes wait.
    public synchronized void confirm() {
        if (connections.isEmpty() || !queue.isEmpty()) {
            return;
        }
        Set<String> open = Set.copyOf(connections.keySet());
        enqueue("the clients of node " + node, all -> {
            try {
                all.producers().confirm(open, node);
                all.consumers().confirm(open, node);
            } catch (MetadataException e) {
                LOG.debug("Failed to refresh client records; will retry: {}", e.getMessage());
            }
        });
    }

    private static @Nullable Integer oneLess(String connection, Integer count) {
        return count == 1 ? null : count - 1;
    }

    /// Asks something after everything queued so far is written.
    ///
    /// @throws MetadataException when the database is unavailable or does not answer in time
    <T> T call(String what, Duration patience, Function<MetadataStores, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Consumer<MetadataStores> work = all -> {
            try {
                answer.complete(question.apply(all));
            } catch (MetadataException e) {
                answer.completeExceptionally(e);
            } catch (RuntimeException | Error unforeseen) {
                answer.completeExceptionally(unforeseen);
                throw unforeseen;
            }
        };
        MetadataException known = obstacle;
        if (known != null && known.fault().isPresent()) {
            throw new MetadataException(known.fault().get());
        }
        if (known != null || !queue.offer(new Change(what, work, false))) {
            throw unavailable(what, new IllegalStateException("the database is unavailable"));
        }
        try {
            return answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(what, e);
        } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
            if (e.getCause() instanceof MetadataException refused
                    && refused.fault().isPresent()) {
                throw refused;
            }
            throw unavailable(what, e);
        }
    }

    private static MetadataException unavailable(String what, Exception cause) {
        return new MetadataException(
                MetadataException.Kind.UNAVAILABLE, "the database is unavailable (while updating " + what + ")", cause);
    }

    private void enqueue(String what, Consumer<MetadataStores> work) {
        if (!queue.offer(new Change(what, work, true))) {
            LOG.warn("Dropped the database update for {}: the write queue is full ({} entries)", what, QUEUE_MAX);
        }
    }

    public Worker worker() {
        return worker;
    }

    private void write(Change change) throws InterruptedException {
        for (Duration pause = Duration.ofMillis(100); ; pause = longer(pause)) {
            try {
                change.work().accept(stores);
                obstacle = null;
                return;
            } catch (MetadataException e) {
                if (!e.isTemporary() || !change.lasting()) {
                    obstacle = null;
                    LOG.warn("Dropped the database update for {}: {}", change.what(), e.getMessage());
                    return;
                }
                if (obstacle == null) {
                    LOG.warn("Failed to update client records; will retry: {}", e.getMessage());
                }
                obstacle = e;
                worker.rest(pause);
            }
        }
    }

    private static Duration longer(Duration pause) {
        Duration doubled = pause.multipliedBy(2);
        return doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
    }

    /// What is not written is left: rows of this node are marked inactive at its next start.
    @Override
    public void close() {
        worker.close();
    }
}
