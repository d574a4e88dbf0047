package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.http.Head;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.http.Site;
import dev.stationmaster.gateway.http.Verdict;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.MetadataStores;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything on port 7777: `/metrics`.
public final class ExporterSite implements Site {
    private static final Logger log = LoggerFactory.getLogger(ExporterSite.class);
    private static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(2);

    /// `gzip` without a weight of 0.
    private static final Pattern ACCEPTS_GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

    private static final int BUFFER_BYTES = 64 * 1024;

    private final OwnMetrics own;
    private final ClusterReader reader;
    private final MetricsCollector collector;
    private final Router router = new Router()
            .add(Route.get("/", _ -> Response.text(200, "Stationmaster exporter: see /metrics"))
                    .open())
            .add(Route.get("/metrics", this::metrics).open());

    /// @param monitors `host:port` of every node's monitoring port
    public ExporterSite(
            Watch watch, MetadataStores metadata, Supplier<List<String>> monitors, OwnMetrics own, Clock clock) {
        this.own = own;
        this.reader = new ClusterReader(
                watch, new DatabaseProbe(metadata, own.databaseLatency(), clock, DATABASE_TIMEOUT), monitors);
        this.collector = new MetricsCollector(own.registry(), own.settings(), own.labels());
        own.registry().beforePush(() -> collector.updateMeters(read()));
    }

    private ClusterReading read() {
        ClusterReading reading = reader.read();
        reading.picture()
                .lastCluster()
                .map(ClusterReply::clusterName)
                .filter(name -> !name.isEmpty())
                .ifPresent(own::onClusterName);
        return reading;
    }

    /// Sets the list that `memphis_problems` counts.
    public void setProblemList(AttentionList list) {
        reader.setProblemList(list);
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

    private Response metrics(Request request) throws IOException {
        ClusterReading reading = read();
        boolean gzip = ACCEPTS_GZIP
                .matcher(request.head().headers().list("Accept-Encoding"))
                .find();
        ByteArrayOutputStream body = new ByteArrayOutputStream(BUFFER_BYTES);
        try (OutputStream out = new BufferedOutputStream(gzip ? new FastGzip(body) : body, BUFFER_BYTES)) {
            collector.writePage(reading, out);
        }
        Response response = Response.bytes(200, MetricsRegistry.CONTENT_TYPE, body.toByteArray())
                .with("Vary", "Accept-Encoding");
        return gzip ? response.with("Content-Encoding", "gzip") : response;
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    @Override
    public Response refusal(int status, String text) {
        return Response.text(status, text);
    }
}
