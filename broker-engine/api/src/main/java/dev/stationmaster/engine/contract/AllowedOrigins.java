package dev.stationmaster.engine.contract;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Which web pages may use a cluster: those of this machine, and those that the configuration names. One rule for
/// the HTTP ports and the WebSocket. Immutable.
///
/// Browsers let every page send requests to every address, this machine's loopback included. They say in `Origin`
/// whose page it is, whenever a request may change something. A page can also have its own name point at our
/// address: then `Host` has that name.
///
/// @param isLocal whether only this machine can reach us, so that any other name in `Host` is such a trick
/// @param configured origins as `https://shop.example` or `http://10.0.0.7:8080`
public record AllowedOrigins(boolean isLocal, List<String> configured) {
    /// Addresses, and names without a dot: nobody can register those for a page of his.
    private static final Pattern NEAR = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.%]+]|[a-z0-9_-]+");

    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|[a-z0-9.-]+\\.localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

    /// @throws IllegalArgumentException naming the entry that is no origin
    public AllowedOrigins {
        configured = configured.stream().map(AllowedOrigins::normalised).toList();
    }

    /// @param host address that is listened on
    public static AllowedOrigins of(String host, List<String> configured) {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return new AllowedOrigins(LOOPBACK.matcher(name).matches(), configured);
    }

    private static String normalised(String origin) {
        try {
            URI uri = new URI(origin.strip().toLowerCase(Locale.ROOT));
            String scheme = uri.getScheme();
            boolean isBare = uri.getUserInfo() == null && uri.getQuery() == null && uri.getFragment() == null;
            boolean hasPath = uri.getPath() != null && uri.getPath().length() > 1;
            if (("http".equals(scheme) || "https".equals(scheme)) && uri.getHost() != null && isBare && !hasPath) {
                int usual = scheme.equals("http") ? 80 : 443;
                return scheme + "://" + uri.getHost()
                        + (uri.getPort() < 0 || uri.getPort() == usual ? "" : ":" + uri.getPort());
            }
        } catch (URISyntaxException _) {
            // Answered below like every other text that is none.
        }
        throw new IllegalArgumentException("invalid allowed origin " + origin
                + ": expected http://HOST[:PORT] or https://HOST[:PORT], without the default port");
    }

    /// Whether a page may call, and read what it is answered.
    ///
    /// @param origin the header's value, `""` where there is none: then it is no page
    /// @param host the header's value, `""` where there is none
    public boolean allows(String origin, String host) {
        String called = host.strip().toLowerCase(Locale.ROOT);
        return (!isLocal || called.isEmpty() || isOurs(nameOf(called)))
                && (origin.isEmpty() || allowsPage(origin, called));
    }

    private boolean allowsPage(String origin, String called) {
        String page;
        try {
            page = normalised(origin);
        } catch (IllegalArgumentException _) {
            return false;
        }
        String authority = authorityOf(page);
        boolean isOwn = nameOf(authority).equals(nameOf(called))
                && NEAR.matcher(nameOf(called)).matches();
        return isOwn || LOOPBACK.matcher(nameOf(authority)).matches() || configured.contains(page);
    }

    private boolean isOurs(String name) {
        return NEAR.matcher(name).matches()
                || LOOPBACK.matcher(name).matches()
                || configured.stream()
                        .anyMatch(origin -> nameOf(authorityOf(origin)).equals(name));
    }

    private static String authorityOf(String origin) {
        return origin.substring(origin.indexOf("//") + 2);
    }

    private static String nameOf(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon > authority.lastIndexOf(']') ? authority.substring(0, colon) : authority;
    }
}
