package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.stationclient.StationClient;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A logged-in connection's hold on its session: it claims the client ID, opens the session, routes packets to the
/// session's parts, and hands the session back. Confined to the event loop, except as a holder of its ID.
final class MqttSession implements ClientIdRegistry.Holder {
    private final SessionScope scope;
    private final MqttServices services;
    private final MqttConnection connection;
    private final StationClient client;
    private final ConnectRequest request;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private CompletableFuture<Void> opened = CompletableFuture.completedFuture(null);

    /// Null until the CONNACK.
    private @Nullable Parts parts;

    private long expirySeconds;
    private boolean mayHaveRecord;
    private boolean isPersistent;
    private boolean keepsWill;

    /// Written on the event loop, read by other connections that claim the ID.
    private volatile boolean isClosing;

    private record Parts(
            IncomingPublishes incoming,
            MessageDispatcher dispatcher,
            SessionSubscriptions subscriptions,
            Qos2State qos2) {}

    MqttSession(
            MqttServices services,
            MqttConnection connection,
            ClientIdentity identity,
            ConnectRequest request,
            ScheduledExecutorService loop) {
        String name = MqttNames.session(request.clientId());
        this.services = services;
        this.connection = connection;
        this.client = services.stations().openForTopics(identity, name, request.clientId(), loop);
        this.scope = new SessionScope(services, connection, client, loop, name);
        this.request = request;
        this.expirySeconds = request.expirySeconds();
    }

    /// Writes the CONNACK, or fails.
    CompletableFuture<Void> open() {
        Will will = request.will();
        String topic = will == null ? "" : will.message().topic();
        String station = client.locate(topic).station();
        if (will != null && !client.topics().mayWrite(station, topic)) {
            String refusal = "will refused: " + client.topics().writeRefusal(station, topic);
            if (scope.writer().isV5()) {
                throw new MqttException(ReasonCode.NOT_AUTHORIZED, refusal);
            }
            // As Mosquitto does. The will is dropped when it is due.
            connection.counters().onPublishDenied(refusal);
        }
        String problem = client.upgradeProblem(topic);
        if (!problem.isEmpty()) {
            throw new MqttException(ReasonCode.TOPIC_NAME_INVALID, problem);
        }
        // The backlog of a stored session may be being copied.
        CompletableFuture<Void> mayOpen = services.orphans()
                .settleBefore(request, client.identity().user())
                .thenCompose(_ -> request.isCleanStart()
                        ? CompletableFuture.completedFuture(null)
                        : services.deletions().ended());
        opened = client.onExecutor(mayOpen.thenCompose(_ -> isClosing
                        ? CompletableFuture.completedFuture(true)
                        : services.clients().claim(scope.name(), this, request.isIdAssigned())))
                .thenCompose(isGranted -> {
                    if (!isGranted) {
                        throw SessionRecords.belongsToAnotherUser(request.clientId());
                    }
                    if (isClosing) {
                        return CompletableFuture.completedFuture(null);
                    }
                    mayHaveRecord = true;
                    return client.onExecutor(services.sessions().open(scope.name(), request, client.identity()))
                            .thenAccept(this::accept);
                });
        return opened;
    }

    private void accept(SessionRecords.Opened session) {
        mayHaveRecord = session.stored() != null;
        if (isClosing) {
            return;
        }
        SessionRecords.Revised persistent = session.isResumed() || expirySeconds > 0 ? session.stored() : null;
        Qos2State qos2 = new Qos2State(
                scope, persistent == null ? "" : persistent.record().id(), session.packets());
        MessageDispatcher dispatcher = new MessageDispatcher(
                scope, qos2, request.receiveMaximum(), persistent == null ? null : persistent.record());
        SessionSubscriptions subscriptions = new SessionSubscriptions(
                scope,
                dispatcher,
                persistent == null ? null : new StoredSubscriptions(scope, persistent, session.pages()));
        parts = new Parts(new IncomingPublishes(scope, qos2), dispatcher, subscriptions, qos2);
        isPersistent = persistent != null;
        keepsWill = true;
        scope.writer()
                .accept(
                        // Version 3.1 has no such flag.
                        session.isResumed() && request.level() != ConnectRequest.LEVEL_V31,
                        request.isIdAssigned() ? request.clientId() : "",
                        expirySeconds == request.requestedExpirySeconds() ? -1 : expirySeconds,
                        services.packetBytesMax());
        connection.onAccepted();
        subscriptions.start();
        dispatcher.resume();
    }

    /// Any packet but CONNECT, after the CONNACK.
    void handle(MqttMessage packet) {
        Parts open = Objects.requireNonNull(parts);
        OutgoingPublishes outgoing = open.dispatcher().outgoing();
        MqttMessageType type = packet.fixedHeader().messageType();
        switch (type) {
            case PUBLISH -> open.incoming().handlePublish((MqttPublishMessage) packet);
            case PUBREL -> open.incoming().handleRelease(packetId(packet));
            case PUBACK -> outgoing.handleAck(packetId(packet), reasonCode(packet));
            case PUBREC -> outgoing.handleReceived(packetId(packet), reasonCode(packet));
            case PUBCOMP -> outgoing.handleComplete(packetId(packet));
            case PINGREQ -> scope.writer().pingResponse();
            case SUBSCRIBE -> handleSubscribe(open, packet);
            case UNSUBSCRIBE -> {
                List<String> filters =
                        ((MqttUnsubscribeMessage) packet).payload().topics();
                SubscribeRequest.checkFilters(filters);
                connection.pauseUntil(open.subscriptions().unsubscribe(packetId(packet), filters));
            }
            case DISCONNECT -> handleDisconnect(packet);
            default -> throw MqttException.protocolError("a client cannot send " + type + " here");
        }
    }

    /// The SUBSCRIBE packets that wait behind this one share its requests to the cluster.
    private void handleSubscribe(Parts open, MqttMessage first) {
        List<SubscribeRequest> batch = new ArrayList<>(1);
        Set<String> filters = new HashSet<>();
        Predicate<MqttMessage> add = packet -> {
            if (!(packet instanceof MqttSubscribeMessage subscribe)) {
                return false;
            }
            SubscribeRequest next = SubscribeRequest.of(subscribe, request);
            List<String> texts =
                    next.entries().stream().map(SubscribeRequest.Entry::text).toList();
            // A repeated filter gets its retained messages again.
            if (texts.stream().anyMatch(filters::contains)) {
                return false;
            }
            filters.addAll(texts);
            return batch.add(next);
        };
        boolean _ = add.test(first);
        connection.takeQueued(add);
        // A subscription starts after what its client has published before.
        connection.pauseUntil(
                open.incoming().drained().thenCompose(_ -> open.subscriptions().subscribe(batch)));
    }

    private static int packetId(MqttMessage packet) {
        return ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
    }

    private int reasonCode(MqttMessage packet) {
        return scope.writer().isV5() && packet.variableHeader() instanceof MqttPubReplyMessageVariableHeader header
                ? Byte.toUnsignedInt(header.reasonCode())
                : 0;
    }

    private void handleDisconnect(MqttMessage packet) {
        boolean isNormal = true;
        if (scope.writer().isV5()
                && packet.variableHeader() instanceof MqttReasonCodeAndPropertiesVariableHeader header) {
            long expiry = PropertyIds.number(header.properties(), PropertyIds.SESSION_EXPIRY, expirySeconds);
            if (expirySeconds == 0 && expiry != 0) {
                throw MqttException.protocolError("DISCONNECT cannot set a session expiry if CONNECT set none");
            }
            expirySeconds = Math.min(expiry, MqttLimits.SESSION_EXPIRY_SECONDS);
            isNormal = header.reasonCode() == 0;
        }
        keepsWill = !isNormal;
        connection.end(ClosedReason.CLIENT_CLOSED);
    }

    void onWritable() {
        if (parts != null) {
            parts.dispatcher().wake();
        }
    }

    /// Lets what is running finish, returns unacknowledged deliveries, and records that the connection has ended.
    void close() {
        isClosing = true;
        Map<Long, Map<Integer, Long>> handedOver =
                parts == null ? Map.of() : parts.dispatcher().saved().handedOver();
        onWritable();
        opened.handleAsync((_, _) -> parts, client.executor())
                .thenCompose(this::finishRunning)
                .thenCompose(_ -> client.close())
                .handle((_, _) -> mayHaveRecord)
                .thenCompose(hasRecord -> hasRecord
                        ? services.sessions()
                                .release(scope.name(), connectionId(), expirySeconds, keepsWill, handedOver)
                        : CompletableFuture.completedFuture(null))
                .whenComplete((_, _) -> {
                    services.clients().remove(scope.name(), this);
                    released.complete(null);
                });
    }

    private CompletableFuture<Void> finishRunning(@Nullable Parts open) {
        if (open == null) {
            return CompletableFuture.completedFuture(null);
        }
        return open.incoming()
                .drained()
                .thenCompose(_ -> open.subscriptions().idle())
                .thenRun(open.subscriptions()::close)
                .thenCompose(_ -> open.dispatcher().suspend())
                .thenCompose(_ -> open.qos2().save())
                .exceptionally(_ -> null);
    }

    @Override
    public String user() {
        return client.identity().user();
    }

    @Override
    public String connectionId() {
        return client.identity().connectionId();
    }

    @Override
    public boolean isClosing() {
        return isClosing;
    }

    @Override
    public CompletableFuture<Void> evict() {
        client.executor().execute(() -> closeAsTakenOver("another connection has taken over the session"));
        return released;
    }

    @Override
    public CompletableFuture<Void> disconnect(String reason) {
        client.executor().execute(() -> connection.close(ClosedReason.KICKED, reason));
        return released;
    }

    @Override
    public void onRecordChanged() {
        client.executor().execute(() -> opened.thenRun(this::verifyRecord));
    }

    @Override
    public CompletableFuture<List<ShareMember>> onDeletionStep(DeletionSteps.Step step) {
        // A clean start has nothing to save, and may be waiting for the deletion to publish its predecessor's will.
        return CompletableFuture.supplyAsync(() -> opened, client.executor())
                .thenCompose(isOpen -> request.isCleanStart() ? CompletableFuture.completedFuture(null) : isOpen)
                .thenComposeAsync(
                        _ -> parts == null || isClosing ? CompletableFuture.completedFuture(null) : run(step, parts),
                        client.executor())
                .thenComposeAsync(
                        _ -> isClosing
                                ? released.thenApply(_ -> List.of())
                                : CompletableFuture.completedFuture(cleanShares(step)),
                        client.executor());
    }

    @Override
    public CompletableFuture<Boolean> subscribesTo(String station) {
        return CompletableFuture.supplyAsync(
                () -> parts != null && parts.subscriptions().concerns(station), client.executor());
    }

    private CompletableFuture<Void> run(DeletionSteps.Step step, Parts open) {
        if (step.phase() == DeletionSteps.Phase.HOLD) {
            return open.incoming().flushed();
        }
        if (!open.subscriptions().concerns(step.station())) {
            return CompletableFuture.completedFuture(null);
        }
        return step.phase() == DeletionSteps.Phase.DRAIN
                ? open.subscriptions().drain(step.stationId(), step.last())
                : open.subscriptions().onStationDeleted(step.stationId());
    }

    private List<ShareMember> cleanShares(DeletionSteps.Step step) {
        return parts == null || isPersistent || step.phase() != DeletionSteps.Phase.DRAIN
                ? List.of()
                : parts.subscriptions()
                        .sharesOn(step.station())
                        .map(share -> new ShareMember(
                                scope.name(),
                                connectionId(),
                                user(),
                                request.clientId(),
                                ShareMember.Kind.CLEAN,
                                share))
                        .toList();
    }

    private void verifyRecord() {
        if (isClosing || !mayHaveRecord) {
            return;
        }
        client.onExecutor(services.sessions().isHeldBy(scope.name(), connectionId()))
                .whenComplete((isHeld, failure) -> {
                    if (failure != null) {
                        connection.fail(failure);
                    } else if (!isHeld) {
                        closeAsTakenOver("the session was taken over by another connection, or has ended");
                    }
                });
    }

    private void closeAsTakenOver(String reason) {
        connection.fail(new MqttException(ReasonCode.SESSION_TAKEN_OVER, reason));
    }
}
