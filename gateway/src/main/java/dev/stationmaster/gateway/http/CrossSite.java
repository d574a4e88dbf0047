package dev.stationmaster.gateway.http;

import dev.stationmaster.engine.contract.AllowedOrigins;
import java.util.Optional;
import java.util.Set;

/// Keeps pages of other sites from using the login of whoever looks at them, and lets allowed ones read their
/// answers. Immutable.
public final class CrossSite {
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final String ORIGIN = "Origin";

    private final AllowedOrigins allowed;
    private final boolean withCredentials;

    /// @param withCredentials whether allowed pages may send cookies
    public CrossSite(AllowedOrigins allowed, boolean withCredentials) {
        this.allowed = allowed;
        this.withCredentials = withCredentials;
    }

    /// Why a request that may change something is refused; empty when it is not. Whoever only reads is let
    /// through: a page that is not allowed gets no answer from its browser.
    public Optional<String> refusal(Head head) {
        if (READING.contains(head.method()) || isAllowed(head)) {
            return Optional.empty();
        }
        String refused = head.headers()
                .first(ORIGIN)
                .map(origin -> "Origin " + origin)
                .orElseGet(() -> "Host " + header(head, "Host"));
        return Optional.of(
                refused + " is not allowed. To allow it, start the cluster with `stationmaster up --allow-origin URL`");
    }

    private boolean isAllowed(Head head) {
        return isSameOriginBehindProxy(head) || allowed.allows(header(head, ORIGIN), header(head, "Host"));
    }

    /// Only over TLS: a page that points its own name at the proxy (DNS rebinding) fails the certificate check, whereas
    /// over plain HTTP it would pass as same-origin.
    private static boolean isSameOriginBehindProxy(Head head) {
        String origin = header(head, ORIGIN);
        return head.client()
                .httpsOrigin()
                .filter(own -> origin.isEmpty() || own.equalsIgnoreCase(origin))
                .isPresent();
    }

    private static String header(Head head, String name) {
        return head.headers().first(name).orElse("");
    }

    /// The same with what a browser must see to hand it to an allowed page.
    public Response open(Response response, Head head) {
        Response open = response.with("Vary", ORIGIN);
        Optional<String> page = head.headers().first(ORIGIN);
        if (page.isEmpty() || !isAllowed(head)) {
            return open;
        }
        open = open.with("Access-Control-Allow-Origin", page.get());
        return withCredentials ? open.with("Access-Control-Allow-Credentials", "true") : open;
    }

    /// Answers a browser that asks before it sends.
    ///
    /// @param methods that there are
    public Response preflight(Head head, String methods) {
        Response answer = open(Response.empty(204), head).with("Access-Control-Allow-Methods", methods);
        return head.headers()
                .first("Access-Control-Request-Headers")
                .map(names -> answer.with("Access-Control-Allow-Headers", names))
                .orElse(answer);
    }
}
