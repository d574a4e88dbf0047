package dev.stationmaster.desktop.feature.exchanges;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ExchangesLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Where the message that the user describes would go.
final class RouteModel extends LiveModel<ExchangeRoute> {
    private final Supplier<ConsoleLink> link;
    private @Nullable ExchangeMessage message;

    RouteModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    /// While only the key or the headers change, the last route stays until the next is known, so that typing does
    /// not flicker.
    void trace(ExchangeMessage next) {
        ExchangeMessage before = message;
        message = next;
        if (before == null
                || !Objects.equals(before.exchange(), next.exchange())
                || !Objects.equals(before.vhost(), next.vhost())) {
            restart();
        } else if (!before.equals(next)) {
            askAgain();
        }
    }

    void stop() {
        message = null;
    }

    boolean isTracing() {
        return message != null;
    }

    /// Empty unless it is traced and the latest request succeeded.
    Optional<ExchangeRoute> current() {
        return isTracing() && state() instanceof ViewState.Fresh<ExchangeRoute> fresh
                ? Optional.of(fresh.value())
                : Optional.empty();
    }

    @Override
    protected BackgroundTask.Work<ExchangeRoute> request() {
        ExchangesLink exchanges = link.get().exchanges();
        ExchangeMessage asked = message;
        ExchangeRoute last = state().best().orElse(null);
        // A repeated request may follow the end of the tracing.
        return _ -> asked == null ? Objects.requireNonNull(last, "No route is traced") : exchanges.route(asked);
    }
}
