package dev.stationmaster.gateway.boot;

import dev.stationmaster.gateway.export.OwnMetrics;
import dev.stationmaster.gateway.http.Head;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.http.Site;
import dev.stationmaster.gateway.http.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts and times the requests of another site, by route, and writes them down where that is wanted: never
/// what was sent, nor the query, which may hold a token.
final class MeasuredSite implements Site {
    private static final Logger access = LoggerFactory.getLogger("access");

    private final String api;
    private final Site site;
    private final Router routes;
    private final OwnMetrics metrics;
    private final boolean isLogged;
    private final Set<String> methods = new HashSet<>(Set.of("HEAD", "OPTIONS"));

    /// @param routes of the site: anything else is one series
    MeasuredSite(String api, Site site, Router routes, OwnMetrics metrics, boolean isLogged) {
        this.api = api;
        this.site = site;
        this.routes = routes;
        this.metrics = metrics;
        this.isLogged = isLogged;
        routes.routes().forEach(route -> methods.add(route.method()));
    }

    @Override
    public Verdict judge(Head head) {
        long start = System.nanoTime();
        Verdict verdict = site.judge(head);
        if (verdict instanceof Verdict.Answered(Response response)) {
            String path = routes.match(head) instanceof Router.Match.Found found
                    ? found.route().path()
                    : "other";
            record(path, head, response, start);
        }
        return verdict;
    }

    @Override
    public Response answer(Request request) {
        long start = System.nanoTime();
        Response response = site.answer(request);
        record(request.route().path(), request.head(), response, start);
        return response;
    }

    private void record(String path, Head head, Response response, long start) {
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        String method = head.method();
        metrics.request(api, path, methods.contains(method) ? method : "other", response.status(), took);
        if (isLogged) {
            access.info(
                    "{} - {} ms {} {}",
                    response.status(),
                    took.toMillis(),
                    method,
                    head.target().path());
        }
    }

    @Override
    public Response refusal(int status, String text) {
        return site.refusal(status, text);
    }
}
