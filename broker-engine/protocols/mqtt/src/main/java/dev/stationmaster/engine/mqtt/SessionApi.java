package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.contract.MqttSessionRequests.Listing;
import dev.stationmaster.engine.contract.MqttSessionRequests.SavedCopies;
import dev.stationmaster.engine.protocolserver.NodePoll;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves [MqttSessionRequests]. Thread-safe; the handlers block.
final class SessionApi {
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final Supplier<MqttServices> services;
    private final BooleanSupplier isUsed;
    private final NodePoll<String, Boolean> disconnections;
    // Guarded by `this`.
    private @Nullable SessionInspector inspector;

    /// @param services starts this node's server if necessary
    /// @param isUsed whether the cluster has ever stored a session
    SessionApi(ProtocolApi api, Supplier<MqttServices> services, BooleanSupplier isUsed) {
        this.services = services;
        this.isUsed = isUsed;
        this.disconnections = api.poll("mqtt-disconnect", String.class, Boolean.class, this::disconnect);
    }

    void serve(ProtocolApi api) {
        api.serve(
                MqttSessionRequests.LIST,
                MqttSessionRequests.ListRequest.class,
                ApiErrors.withKind(
                        request -> isUsed.getAsBoolean() ? inspector().list(request) : Listing.NONE));
        api.serve(
                MqttSessionRequests.SAVED,
                Object.class,
                _ -> isUsed.getAsBoolean() ? inspector().savedCopies() : SavedCopies.NONE);
        api.serve(MqttSessionRequests.GET, MqttSessionRequests.Query.class, ApiErrors.withKind(this::details));
        api.serve(MqttSessionRequests.DELETE, MqttSessionRequests.Target.class, ApiErrors.withKind(this::delete));
    }

    private MqttSessionDetails details(MqttSessionRequests.Query query) {
        requireUsed(query.clientId());
        return inspector().details(query);
    }

    private MqttSessionRequests.Deleted delete(MqttSessionRequests.Target target) {
        String clientId = Objects.requireNonNull(target.clientId());
        requireUsed(clientId);
        return new SessionRemover(services.get().sessions(), inspector(), disconnections::ask).delete(clientId);
    }

    private void requireUsed(String clientId) {
        if (!isUsed.getAsBoolean()) {
            throw SessionInspector.unknown(clientId);
        }
    }

    /// @return whether this node had the session's connection
    private boolean disconnect(String name) {
        Optional<ClientIdRegistry.Holder> holder = services.get().clients().holder(name);
        holder.ifPresent(connection -> await(connection
                .disconnect("an administrator has deleted the session")
                .thenApply(_ -> true)
                .completeOnTimeout(false, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)));
        return holder.isPresent();
    }

    private synchronized SessionInspector inspector() {
        if (inspector == null) {
            inspector = new SessionInspector(services.get());
        }
        return inspector;
    }
}
