package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.Refusal;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The URL of a webhook and the headers sent to it. Both may hold credentials, so only [#toString] is fit for display.
/// Immutable.
///
/// @param url may contain `user:password@`, which is sent as Basic authentication
record Endpoint(URI url, Map<String, String> headers) {
    private static final int HEADERS_MAX = 10;
    private static final int VALUE_LENGTH_MAX = 4_096;
    private static final int SECRET_LENGTH_MIN = 6;
    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,100}");
    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]+");
    private static final Set<String> RESERVED =
            Set.of("connection", "content-length", "content-type", "expect", "host", "transfer-encoding", "upgrade");
    private static final String AUTHORIZATION = "Authorization";

    /// @throws Refusal `INVALID`, without repeating a value
    Endpoint {
        if (headers.size() > HEADERS_MAX) {
            throw Refusal.invalid(headers.size() + " headers exceed the limit of " + HEADERS_MAX);
        }
        Map<String, String> checked = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.forEach((name, value) -> {
            String stripped = value == null ? "" : value.strip();
            check(name, stripped);
            if (checked.put(name, stripped) != null) {
                throw Refusal.invalid("Header " + name + " is given twice");
            }
        });
        if (url.getRawUserInfo() != null && checked.containsKey(AUTHORIZATION)) {
            throw Refusal.invalid("Use either user:password in the URL or an Authorization header, not both");
        }
        headers = Map.copyOf(checked);
    }

    private static void check(String name, String value) {
        if (!HEADER_NAME.matcher(name).matches()) {
            throw Refusal.invalid(
                    "Invalid header name (expected: 1 to 100 letters, digits and dashes, such as X-Api-Key)");
        }
        if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
            throw Refusal.invalid("Header " + name + " is reserved and cannot be set");
        }
        if (value.length() > VALUE_LENGTH_MAX) {
            throw Refusal.invalid("Header " + name + " has " + value.length()
                    + " characters, which exceeds the limit of " + VALUE_LENGTH_MAX);
        }
        if (!HEADER_VALUE.matcher(value).matches()) {
            throw Refusal.invalid("Header " + name + " must contain only printable ASCII characters");
        }
    }

    /// The headers to keep when the URL changes: none if it now points to another server, which must not receive this
    /// one's credentials.
    Map<String, String> headersFor(URI next) {
        return origin(url).equalsIgnoreCase(origin(next)) ? headers : Map.of();
    }

    List<String> headerNames() {
        return headers.keySet().stream().sorted(String.CASE_INSENSITIVE_ORDER).toList();
    }

    /// The URL without user and password.
    URI requestUrl() {
        return URI.create(origin(url) + url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    Map<String, String> requestHeaders() {
        Map<String, String> all = new TreeMap<>(headers);
        userAndPassword()
                .ifPresent(pair -> all.put(
                        AUTHORIZATION,
                        "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))));
        return all;
    }

    private Optional<String> userAndPassword() {
        return Optional.ofNullable(url.getRawUserInfo())
                .map(raw -> raw.contains(":") ? raw : raw + ":")
                .map(raw -> URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    /// Removes the credentials that a receiver may echo in its response. Short parts of the URL and of header values,
    /// such as `hooks`, are kept.
    String redact(String text) {
        List<String> secrets = new ArrayList<>();
        // Without the scheme, as in `Bearer TOKEN`, because a receiver may echo only the token.
        requestHeaders().values().forEach(value -> secrets.add(value.substring(value.indexOf(' ') + 1)));
        userAndPassword().ifPresent(pair -> secrets.addAll(List.of(pair.split(":", 2))));
        String parts = url.getRawPath() + "/" + url.getRawQuery() + "/"
                + String.join("/", requestHeaders().values());
        Pattern.compile("[/&=? ]")
                .splitAsStream(parts)
                .filter(part -> part.length() >= SECRET_LENGTH_MIN)
                .forEach(secrets::add);
        secrets.removeIf(String::isEmpty);
        secrets.sort(Comparator.comparingInt(String::length).reversed());
        String redacted = text;
        for (String secret : secrets) {
            redacted = redacted.replace(secret, "…");
        }
        return redacted;
    }

    String hostAndPort() {
        return hostAndPort(url);
    }

    private static String hostAndPort(URI url) {
        return url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    private static String origin(URI url) {
        return url.getScheme() + "://" + hostAndPort(url);
    }

    /// Scheme, host and port. Many services use the rest of the URL as a password.
    @Override
    public String toString() {
        boolean isShort = url.getRawQuery() == null && url.getRawPath().length() <= 1;
        return origin(url) + (isShort ? "" : "/…");
    }
}
