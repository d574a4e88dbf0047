package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.http.Head;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.http.Site;
import dev.stationmaster.gateway.http.Verdict;
import dev.stationmaster.gateway.watch.Watch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything on port 7777: `/metrics`.
public final class ExporterSite implements Site {
    private static final Logger log = LoggerFactory.getLogger(ExporterSite.class);
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final CounterTotals counters = new CounterTotals();
    private final Watch watch;
    private final Supplier<Optional<Map<String, Long>>> deadLetters;
    private final MonitorScrape monitors;
    private final OwnMetrics own;
    private final List<String> prefixes;
    private final Router router = new Router()
            .add(Route.get("/", _ -> Response.text(200, "Stationmaster exporter: see /metrics"))
                    .open())
            .add(Route.get("/metrics", _ -> metrics()).open());

    /// @param deadLetters by station, empty while the database is away
    /// @param monitors `host:port` of every node's monitoring port
    /// @param prefixes of the cluster's metrics; `memphis` first, then aliases
    public ExporterSite(
            Watch watch,
            Supplier<Optional<Map<String, Long>>> deadLetters,
            List<String> monitors,
            OwnMetrics own,
            List<String> prefixes) {
        this.watch = watch;
        this.deadLetters = deadLetters;
        this.monitors = new MonitorScrape(monitors);
        this.own = own;
        this.prefixes = List.copyOf(prefixes);
    }

    @Override
    public Verdict judge(Head head) {
        return switch (router.match(head)) {
            case Router.Match.Found(Route route, Map<String, String> values) ->
                new Verdict.Admitted(route, values, Optional.empty());
            case Router.Match.WrongMethod wrong ->
                new Verdict.Answered(refusal(405, "Method Not Allowed").with("Allow", wrong.allow()));
            case Router.Match.NotFound _ -> new Verdict.Answered(refusal(404, "Not Found: see /metrics"));
        };
    }

    @Override
    public Response answer(Request request) {
        try {
            return request.route().handler().handle(request);
        } catch (Exception e) {
            log.error("Request for {} failed", request.path(), e);
            return refusal(500, "Internal server error");
        }
    }

    private Response metrics() {
        Exposition cluster = new Exposition();
        new ClusterMetrics(watch.look(), deadLetters.get(), counters, cluster).collect();
        try {
            monitors.collect(cluster);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Response.text(503, "The gateway is shutting down");
        }
        String page = cluster.text(prefixes) + own.text();
        return Response.bytes(200, CONTENT_TYPE, page.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Response refusal(int status, String text) {
        return Response.text(status, text);
    }
}
