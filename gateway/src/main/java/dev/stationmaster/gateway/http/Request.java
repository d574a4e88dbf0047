package dev.stationmaster.gateway.http;

import dev.stationmaster.gateway.endpoint.ParameterSource;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One admitted request. Belongs to the virtual thread that answers it.
public final class Request implements ParameterSource {
    private final Head head;
    private final Verdict.Admitted admitted;
    private final byte[] body;
    private final InputStream stream;
    private final Presence presence;
    private final Map<String, List<String>> attributes = new HashMap<>();

    Request(Head head, Verdict.Admitted admitted, byte[] body, InputStream stream, Presence presence) {
        this.head = head;
        this.admitted = admitted;
        this.body = body;
        this.stream = stream;
        this.presence = presence;
    }

    /// A GET request that the gateway makes to itself; empty if the target is malformed or has no route.
    ///
    /// @param target path and query
    public static Optional<Request> internalGet(Router router, String target, Object caller) {
        Head head;
        try {
            head = new Head(
                    "GET",
                    Target.of(target),
                    Headers.NONE,
                    new Client(InetAddress.getLoopbackAddress(), Optional.empty()));
        } catch (Target.MalformedTargetException _) {
            return Optional.empty();
        }
        return router.match(head) instanceof Router.Match.Found(Route route, Map<String, String> values)
                ? Optional.of(new Request(
                        head,
                        new Verdict.Admitted(route, values, Optional.of(caller)),
                        new byte[0],
                        InputStream.nullInputStream(),
                        new Presence()))
                : Optional.empty();
    }

    /// Values that the handler passes to its site. Mutable.
    public Map<String, List<String>> attributes() {
        return attributes;
    }

    public Head head() {
        return head;
    }

    public String method() {
        return head.method();
    }

    /// Path as sent, for texts and logs.
    public String path() {
        return head.target().path();
    }

    public Headers headers() {
        return head.headers();
    }

    /// First value of a query parameter; an empty one counts as absent.
    public Optional<String> query(String name) {
        return head.query(name);
    }

    /// Whether the query names a parameter, even with an empty value.
    public boolean hasQuery(String name) {
        return head.target().query().containsKey(name);
    }

    @Override
    public Optional<String> parameter(String name) {
        return route().names(name) ? Optional.of(pathValue(name)) : query(name);
    }

    public Route route() {
        return admitted.route();
    }

    /// Value of a `{name}` of the route.
    public String pathValue(String name) {
        String value = admitted.pathValues().get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no path parameter {" + name + "}");
        }
        return value;
    }

    /// Who is calling, as the site's [Site#judge] found out; on routes that need a token there is always one.
    public <T> T caller(Class<T> type) {
        return type.cast(admitted.caller()
                .orElseThrow(
                        () -> new IllegalStateException(path() + " is an unauthenticated route and has no caller")));
    }

    /// The whole body, unpacked; empty when there was none, and on routes that stream it.
    public byte[] body() {
        return body;
    }

    /// The body while it comes, on routes that stream it. Reading waits for the caller; nothing is taken from
    /// him that is not read.
    public InputStream stream() {
        return stream;
    }

    /// Whether the caller closed his connection, or was told that his answer took too long.
    public boolean isCallerGone() {
        return presence.isGone();
    }

    /// Runs `listener` on a thread of its own when the caller is gone, at once if he is already; at most once.
    public void onCallerGone(Runnable listener) {
        presence.onGone(listener);
    }
}
