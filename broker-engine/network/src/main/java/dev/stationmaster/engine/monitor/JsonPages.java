package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.monitor.Page.Answer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The JSON pages by path, for both HTTP and `$SYS` requests. Thread-safe.
public final class JsonPages {
    private final MonitorSources sources;
    private final Map<String, Page> pages = new LinkedHashMap<>();
    private final Map<String, LongAdder> httpRequests = new TreeMap<>();

    public JsonPages(MonitorSources sources) {
        this.sources = sources;
        PeerPages peers = new PeerPages(sources);
        AccountPages accounts = new AccountPages(sources);
        pages.put("/varz", new VarzPage(sources, httpRequests));
        pages.put("/connz", new ConnzPage(sources));
        pages.put("/routez", peers::routez);
        pages.put("/gatewayz", _ -> peers.gatewayz());
        pages.put("/leafz", peers::leafz);
        pages.put("/subsz", new SubszPage(sources));
        pages.put("/subscriptionsz", new SubszPage(sources));
        pages.put("/accountz", accounts::accountz);
        pages.put("/accstatz", accounts::accstatz);
        pages.put("/jsz", this::jsz);
        pages.put("/raftz", this::raftz);
        pages.put("/healthz", new HealthzPage(sources));
        Stream.concat(pages.keySet().stream(), Stream.of("/", "/stacksz"))
                .forEach(path -> httpRequests.put(path, new LongAdder()));
    }

    MonitorSources sources() {
        return sources;
    }

    Set<String> paths() {
        return Collections.unmodifiableSet(pages.keySet());
    }

    Optional<Page> page(String path) {
        return Optional.ofNullable(pages.get(path));
    }

    /// Counts a request for `/varz`'s `http_req_stats`; unknown paths are not counted.
    void countHttpRequest(String path) {
        LongAdder count = httpRequests.get(path);
        if (count != null) {
            count.increment();
        }
    }

    private Answer jsz(Query query) {
        ObjectNode streams = sources.report()
                .streams(StreamsQuery.of(query, sources.accounts()))
                .orElseThrow(NotMetaLeader::new);
        return Answer.ok(sources.newPage().setAll(streams));
    }

    private Answer raftz(Query query) {
        return Answer.ok(
                sources.report().raftGroups(sources.accounts().resolve(query.text("acc")), query.text("group")));
    }

    /// Only the meta leader was asked to respond.
    static final class NotMetaLeader extends Query.BadParameter {
        private static final long serialVersionUID = 1L;

        NotMetaLeader() {
            super("leader-only", "true", "allowed on a node that is not the leader");
        }
    }
}
