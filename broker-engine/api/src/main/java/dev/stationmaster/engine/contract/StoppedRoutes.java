package dev.stationmaster.engine.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The AMQP routes that pass no messages because none of the users who declared them has the right any more: bindings
/// on `amq.topic`, and dead-letter exchanges. Any node responds for the whole cluster.
///
/// @param routes the first [#ROUTES_MAX], by destination
public record StoppedRoutes(List<Route> routes, int total) {
    /// Returns the routes that are stopped now.
    public static final String CURRENT = "$SM.API.AMQP.STOPPED_ROUTES";

    /// Takes a [Change], and returns the routes that it may stop, for some or all of their messages.
    public static final String PREVIEW = "$SM.API.AMQP.STOPPED_ROUTES_PREVIEW";

    public static final int ROUTES_MAX = 200;

    public static final StoppedRoutes NONE = new StoppedRoutes(List.of(), 0);

    /// The new role of a user. Empty lists stand for the user's deletion too.
    public record Change(
            String user,
            List<String> allowRead,
            List<String> allowWrite,
            List<String> denyRead,
            List<String> denyWrite) {}

    /// @param station of the queue; `""` for a binding to an exchange
    /// @param name of the bound queue or exchange, or of the queue with the dead-letter exchange
    /// @param bindingKey null for a dead-letter exchange
    /// @param users who declared it
    public record Route(
            String station, String name, @Nullable String bindingKey, List<String> users) {
        /// In English, as the subject of a sentence.
        public String describe() {
            String destination = (station.isEmpty() ? "exchange " : "queue ") + name;
            return bindingKey == null
                    ? "The dead-letter exchange of " + destination
                    : "The binding of " + destination + " to amq.topic with key " + bindingKey;
        }
    }
}
