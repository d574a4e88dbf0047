package dev.stationmaster.engine.config;

import dev.stationmaster.engine.net.WebPages;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// nats-server's rule for web pages: every one may open a WebSocket, unless the file says whose. Immutable.
///
/// @param secured whether the listener has TLS: tells the port of a host that is called without one
/// @param same whether a page must come from the host and port that it calls
/// @param allowed whose pages may; empty: everybody's
record PageOrigins(boolean secured, boolean same, List<Origin> allowed) implements WebPages {

    /// @param port the scheme's own where none is named
    record Origin(String scheme, String host, int port) {
        /// Empty where the text is none.
        static Optional<Origin> of(String text) {
            try {
                URI uri = new URI(text.strip().toLowerCase(Locale.ROOT));
                String scheme = uri.getScheme();
                if (uri.getHost() != null && ("http".equals(scheme) || "https".equals(scheme))) {
                    int usual = scheme.equals("http") ? 80 : 443;
                    return Optional.of(new Origin(scheme, uri.getHost(), uri.getPort() < 0 ? usual : uri.getPort()));
                }
            } catch (URISyntaxException none) {
                // Answered below like every other text that is none.
            }
            return Optional.empty();
        }

        boolean isAt(Origin other) {
            return host.equals(other.host) && port == other.port;
        }
    }

    PageOrigins {
        allowed = List.copyOf(allowed);
    }

    @Override
    public boolean allows(String origin, String host) {
        if (origin.isEmpty() || (!same && allowed.isEmpty())) {
            return true;
        }
        return Origin.of(origin)
                .filter(page -> !same || isOwn(page, host))
                .filter(page -> allowed.isEmpty() || allowed.contains(page))
                .isPresent();
    }

    private boolean isOwn(Origin page, String host) {
        return Origin.of((secured ? "https://" : "http://") + host)
                .filter(page::isAt)
                .isPresent();
    }
}
