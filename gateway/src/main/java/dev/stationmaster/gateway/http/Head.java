package dev.stationmaster.gateway.http;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// What is known of a request before any of its body came. Immutable.
public record Head(String method, Target target, Headers headers, Client client) {
    private static final Pattern PREFIX = Pattern.compile("(?:/[\\w~-][\\w.~-]{0,99}){1,10}/?");

    /// The client's address, also behind a trusted proxy.
    public InetAddress address() {
        return client.address();
    }

    /// The path that a reverse proxy removed from the request, such as `/broker`. Any sender may set it, because it
    /// changes only the links and cookies in that sender's own response.
    public Optional<String> pathPrefix() {
        return headers.first("X-Forwarded-Prefix")
                .filter(prefix -> PREFIX.matcher(prefix).matches())
                .map(prefix -> prefix.replaceFirst("/$", ""));
    }

    /// First value of a query parameter; an empty one counts as absent.
    public Optional<String> query(String name) {
        var values = target.query().get(name);
        return values == null || values.getFirst().isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }
}
