package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.events.EventReader;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// `GET /api/console/events`: what happens, as server-sent events without an end.
///
/// `Last-Event-ID`, or `after=…` where a caller cannot set headers, goes on from the last event that he has.
public final class EventRoutes {
    /// Then the answer ends and the caller comes back with a login that still counts.
    private static final Duration LENGTH_MAX = Duration.ofMinutes(30);

    private final Events events;

    private final Function<Request, Rights> rightsOf;

    /// @param rightsOf what the caller may do now; throws a [Refusal] when his token counts no longer
    public EventRoutes(Events events, Function<Request, Rights> rightsOf) {
        this.rightsOf = rightsOf;
        this.events = events;
    }

    public void addTo(ApiRouter router) {
        router.addRaw(ClusterEndpoints.STREAM_EVENTS, this::follow);
    }

    private Response follow(ApiRequest<Void> request) {
        Rights rights = rightsOf.apply(request.http());
        EventReader reader = events.reader(position(request)).showing(rights::maySee);
        return Response.stream(200, "text/event-stream", out -> write(reader, () -> stillHas(request, rights), out))
                .with("Cache-Control", "no-store");
    }

    private boolean stillHas(ApiRequest<?> request, Rights rights) {
        try {
            return rightsOf.apply(request.http()).equals(rights);
        } catch (Refusal _) {
            return false;
        }
    }

    /// `out` throws when the caller left, or does not read.
    private static void write(EventReader reader, BooleanSupplier mayRead, OutputStream out)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + LENGTH_MAX.toNanos();
        out.write(reader.greeting());
        out.flush();
        while (System.nanoTime() - end < 0) {
            Optional<byte[]> next = reader.next(mayRead);
            if (next.isEmpty()) {
                return;
            }
            out.write(next.get());
            out.flush();
        }
    }

    private static Optional<Long> position(ApiRequest<?> request) {
        Optional<String> text = request.http()
                .headers()
                .first("Last-Event-ID")
                .filter(id -> !id.isEmpty())
                .or(() -> ClusterEndpoints.AFTER.maybeOf(request));
        try {
            return text.map(Long::valueOf);
        } catch (NumberFormatException _) {
            throw Refusal.invalid("Last-Event-ID " + text.orElse("")
                    + " is not a valid event ID; omit it to receive only new events");
        }
    }
}
