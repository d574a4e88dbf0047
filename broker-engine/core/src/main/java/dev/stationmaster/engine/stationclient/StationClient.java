package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.stationapi.StationOperations;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.metadata.ConsumerMember;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One connection's access to the stations, with its user's rights.
///
/// Confined to the executor that it was opened with. No call blocks. Callbacks run and futures complete on that
/// executor, never inside the call; futures fail with a [StationException]. Station names are exact.
/// Any thread may ask for rights, stations and topics, and use [#admin].
public final class StationClient {
    private static final Pattern UNUSUAL = Pattern.compile("[^a-z0-9_.-]");
    private static final int NAME_CHARS_MAX = 100;

    private final StationServices services;
    private final StationBackend backend;
    private final ClientIdentity identity;
    private final String name;
    private final ScheduledExecutorService scheduler;
    private final Executor executor;
    private final TopicRights topics;
    private final PublishPipeline publishes;
    private final DeliveryPump pump;
    private final StationAdministration admin;
    private final Set<Member> members = new HashSet<>();
    private final Set<TopicListener> listeners = new HashSet<>();
    private @Nullable Runnable stationWatcher;
    private int joinCount;
    private boolean isClosed;

    /// @param clientId present if the caller reads by topic
    StationClient(
            StationServices services,
            StationBackend backend,
            ClientIdentity identity,
            String name,
            Optional<String> clientId,
            ScheduledExecutorService scheduler) {
        this.services = services;
        this.backend = backend;
        this.identity = identity;
        String shortened = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
        this.name = UNUSUAL.matcher(shortened.toLowerCase(Locale.ROOT)).replaceAll("-");
        this.scheduler = scheduler;
        this.executor = StationServices.lenient(scheduler);
        this.topics = new TopicRights(backend.access(), identity, clientId.orElse(""));
        this.publishes = new PublishPipeline(services, backend, identity, topics, this.name, executor);
        this.pump = new DeliveryPump(executor);
        this.admin = new StationAdministration(backend, identity, topics, clientId.isPresent(), executor);
    }

    public ClientIdentity identity() {
        return identity;
    }

    /// Runs tasks on the client's thread, and drops them once the node has stopped.
    public Executor executor() {
        return executor;
    }

    public StationAdministration admin() {
        return admin;
    }

    public QueueAdministration queues() {
        return new QueueAdministration(backend);
    }

    Access access() {
        return backend.access();
    }

    public TopicRights topics() {
        return topics;
    }

    /// For a station as a whole.
    ///
    /// @param name of a station, or of anything else that roles name, such as an exchange
    public boolean mayRead(String name) {
        return backend.access().mayRead(identity, name);
    }

    public boolean mayWrite(String name) {
        return backend.access().mayWrite(identity, name);
    }

    public boolean mayPublish(String name) {
        return backend.access().mayPublish(identity, name);
    }

    /// Whether the user's role allows some name that begins with the prefix, which is in lower case.
    public boolean mayUseAnyUnder(String prefix) {
        return backend.access()
                .role(identity)
                .map(role -> role.hasAnyUnder(prefix))
                .orElse(true);
    }

    /// Whether the user's role allows some name that does not begin with the prefix.
    public boolean mayUseAnyOutside(String prefix) {
        return backend.access()
                .role(identity)
                .map(role -> role.hasAnyOutside(prefix))
                .orElse(true);
    }

    public boolean userExists(String user) {
        return backend.directory().users().isEmpty() || backend.directory().user(user) != null;
    }

    /// Whatever the user's rights.
    public Optional<Station> station(String stationName) {
        return Optional.ofNullable(backend.station(stationName)).map(Station::of);
    }

    /// The station into which the topics with this first level flow, whatever the user's rights. That of a queue
    /// takes none.
    public Optional<Station> topicStation(String firstLevel) {
        return Optional.ofNullable(backend.station(firstLevel))
                .filter(services::takesTopics)
                .map(Station::of);
    }

    /// The stations in which the user may read topics, by name.
    public List<Station> readableStations() {
        return backend.directory().stations().stream()
                .filter(station -> topics.mayReadSomeIn(station.name()) && services.takesTopics(station))
                .map(Station::of)
                .toList();
    }

    /// Sets what runs shortly after a station that takes topics was created or deleted.
    public void watchStations(Runnable onChange) {
        stopWatching();
        Runnable watcher = () -> executor.execute(onChange);
        stationWatcher = watcher;
        services.stationWatchers().add(watcher);
    }

    private void stopWatching() {
        if (stationWatcher != null) {
            services.stationWatchers().remove(stationWatcher);
        }
    }

    /// As [StationServices#queuesKnown].
    public CompletableFuture<?> queuesKnown() {
        return services.queuesKnown();
    }

    /// Where a topic is stored, by the stations that exist now. Wait for [StationServices#queuesKnown] first.
    public TopicAddress locate(String topic) {
        int slash = topic.indexOf('/');
        String first = slash < 0 ? topic : topic.substring(0, slash);
        StationRef station = backend.station(first);
        if (first.equals(TopicAddress.DEFAULT_STATION) || station == null || !services.takesTopics(station)) {
            return new TopicAddress(TopicAddress.DEFAULT_STATION, Optional.of(topic));
        }
        return new TopicAddress(first, slash < 0 ? Optional.empty() : Optional.of(topic.substring(slash + 1)));
    }

    /// Null unless the station is being deleted. A publish to one of its topics must then wait for the result, which
    /// completes on any thread, and call [#locate] again.
    public @Nullable CompletableFuture<Void> holdOn(String station) {
        return services.holdOn(station);
    }

    /// As [StationServices#upgradeProblem].
    public String upgradeProblem(String topic) {
        return services.upgradeProblem(topic);
    }

    /// Checks the right, the size and the schema, and stores the message. Results are reported in the order of the
    /// calls, also after [#close], and each within about 5 s. Creates no station.
    ///
    /// A message with a topic key counts as stored only when the copies of the node's [TopicRouter] are stored too.
    public void publish(Publication publication, Consumer<PublishResult> onResult) {
        publishes.publish(publication, onResult);
    }

    /// As [#publish] without checking the right: for a copy that another user, who may write to the station, has asked
    /// for with a binding.
    public void publishCopy(Publication publication, Consumer<PublishResult> onResult) {
        publishCopy(publication, true, onResult);
    }

    /// @param isRouted false if the client named the station itself
    public void publishCopy(Publication publication, boolean isRouted, Consumer<PublishResult> onResult) {
        publishes.publishCopy(publication, isRouted, onResult);
    }

    /// Counts a message that this client published to an AMQP exchange.
    public void countExchange(String exchange) {
        backend.ingest().publishers().countExchange(identity, exchange);
    }

    /// False while 1,024 publishes or 16 MiB are in flight, or the node is congested: stop reading the socket.
    public boolean isWritable() {
        return publishes.isWritable();
    }

    /// Whether the whole node applies backpressure.
    public boolean isCongested() {
        return backend.ingest().congested();
    }

    /// Runs once when [#isWritable] holds.
    public void whenWritable(Runnable resume) {
        publishes.whenWritable(resume);
    }

    public Credit newCredit(int limit) {
        return new Credit(pump, limit, Optional.empty());
    }

    /// Holds back the deliveries of all members, while the socket takes no more. That is what bounds their memory.
    public void setDeliveriesPaused(boolean paused) {
        pump.setPaused(paused);
    }

    /// Joins a group that exists. Call [Member#start] to receive messages.
    public CompletableFuture<Member> join(String station, String group, Credit credit, Member.Handler handler) {
        return join(station, group, credit, handler, false);
    }

    /// As [#join] for a group's only member, which at once gets again what its predecessor left unacknowledged.
    public CompletableFuture<Member> takeOver(String station, String group, Credit credit, Member.Handler handler) {
        return join(station, group, credit, handler, true);
    }

    private CompletableFuture<Member> join(
            String stationName, String group, Credit credit, Member.Handler handler, boolean reclaims) {
        record Joined(StationRef station, ConsumerConfig config, ConsumerMember row) {}
        StationOperations operations = backend.operations();
        if (joinCount++ == 0 && !isClosed) {
            operations.onConnected(identity);
        }
        String memberName = joinCount == 1 ? name : name + "-" + joinCount;
        return admin.call(() -> {
                    StationAdministration.requireName("Group", group);
                    StationRef station = admin.readable(stationName);
                    ConsumerConfig config = operations
                            .findGroup(station, group)
                            .orElseThrow(() -> new StationException(
                                    Kind.NOT_FOUND, "station " + stationName + " has no group " + group))
                            .config();
                    if (config.isPush()
                            || config.ackPolicy() != ConsumerConfig.AckPolicy.EXPLICIT
                            || config.priority().isEnabled()) {
                        throw new StationException(
                                Kind.INVALID, "group " + group + " is not a plain pull consumer with explicit acks");
                    }
                    return new Joined(
                            station, config, operations.addMember(station, group, config, memberName, identity));
                })
                .thenApply(joined -> {
                    if (isClosed) {
                        operations.removeMember(joined.row());
                        throw closed();
                    }
                    Member member = new Member(this, joined.station(), joined.config(), joined.row(), credit, handler);
                    members.add(member);
                    member.open(reclaims);
                    return member;
                });
    }

    /// Listens to what is stored after this call completes. Not for ack-based stations.
    ///
    /// @param onAvailable runs when [TopicListener#poll] has a message: at first, and after each empty result
    public CompletableFuture<TopicListener> listen(String station, List<KeyFilter> filters, Runnable onAvailable) {
        return listen(station, filters, onAvailable, false);
    }

    /// As [#listen], from the station's first message.
    public CompletableFuture<TopicListener> listenFromStart(
            String station, List<KeyFilter> filters, Runnable onAvailable) {
        return listen(station, filters, onAvailable, true);
    }

    private CompletableFuture<TopicListener> listen(
            String stationName, List<KeyFilter> filters, Runnable onAvailable, boolean fromStart) {
        return readable(stationName).thenCompose(station -> {
            if (Station.isAckBased(station)) {
                throw new StationException(
                        Kind.INVALID, "station " + stationName + " is ack-based and can only be read through a group");
            }
            return lastSequences(station).thenApply(last -> {
                if (isClosed) {
                    throw closed();
                }
                TopicListener listener = new TopicListener(this, station, onAvailable);
                listeners.add(listener);
                services.listeners().add(listener);
                listener.open(filters, fromStart ? Collections.nCopies(last.size(), 0L) : last, last);
                return listener;
            });
        });
    }

    /// The last sequence of each partition, in order.
    public CompletableFuture<List<Long>> lastSequences(String station) {
        return readable(station).thenCompose(this::lastSequences);
    }

    private CompletableFuture<List<Long>> lastSequences(StationRef station) {
        List<CompletableFuture<ReadPage>> pages = station.partitions().stream()
                .map(partition ->
                        services.reader().read(partition.id(), new ReadRequest(ReadRequest.END, List.of(), 1, 0)))
                .toList();
        return onExecutor(CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> pages.stream().map(page -> page.join().last()).toList()));
    }

    private CompletableFuture<StationRef> readable(String station) {
        return CompletableFuture.supplyAsync(() -> admin.readable(station), executor);
    }

    CompletableFuture<Optional<StationMessage>> read(StationRef station, StreamRef partition, long sequence) {
        return onExecutor(services.reader()
                .read(partition.id(), new ReadRequest(sequence, List.of(), 1, 0))
                .thenApply(page -> page.messages().stream()
                        .filter(message -> message.sequence() == sequence)
                        .findFirst()
                        .map(message -> messageOf(station, partition, message))));
    }

    /// The same result, or failure, on the client's executor: for the futures of a [RecordTable].
    public <T> CompletableFuture<T> onExecutor(CompletableFuture<T> future) {
        return future.whenCompleteAsync((_, _) -> {}, executor);
    }

    /// Leaves all groups and closes all listeners. Publishing and administration still work.
    ///
    /// @return completes like [Member#flush]
    public CompletableFuture<Void> close() {
        isClosed = true;
        stopWatching();
        List.copyOf(listeners).forEach(TopicListener::close);
        CompletableFuture<?>[] left =
                List.copyOf(members).stream().map(Member::leave).toArray(CompletableFuture<?>[]::new);
        if (joinCount > 0) {
            backend.operations().onDisconnected(identity);
        }
        return CompletableFuture.allOf(left);
    }

    private static StationException closed() {
        return new StationException(Kind.UNAVAILABLE, "the connection is closed");
    }

    static StationMessage messageOf(StationRef station, StreamRef partition, StoredMessage stored) {
        return new StationMessage(
                station.name(),
                partition.partition(),
                stored.sequence(),
                stored.timeNanos(),
                stored.subject(),
                stored.headers(),
                stored.payload());
    }

    void onLeft(Member member) {
        members.remove(member);
    }

    void onClosed(TopicListener listener) {
        listeners.remove(listener);
        services.listeners().remove(listener);
    }

    StationServices services() {
        return services;
    }

    StationBackend backend() {
        return backend;
    }

    ScheduledExecutorService scheduler() {
        return scheduler;
    }

    DeliveryPump pump() {
        return pump;
    }

    boolean hasFeatureLevel(int level) {
        return services.hasFeatureLevel(level);
    }
}
