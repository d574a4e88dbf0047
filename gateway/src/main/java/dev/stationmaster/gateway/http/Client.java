package dev.stationmaster.gateway.http;

import dev.stationmaster.gateway.TrustedProxies;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The sender of a request: the peer of the connection, or the client that a trusted proxy reports in
/// `X-Forwarded-*` or `Forwarded` (RFC 7239). Immutable.
///
/// @param httpsOrigin `https://host[:port]` when the client reached a trusted proxy over TLS
public record Client(InetAddress address, Optional<String> httpsOrigin) {
    private static final Pattern WITH_PORT = Pattern.compile("\\[([^]]+)](?::[^:]+)?|([^:]+):[^:]+");

    static Client of(InetAddress peer, Headers headers, TrustedProxies proxies) {
        if (!proxies.contains(peer)) {
            return new Client(peer, Optional.empty());
        }
        List<String> forwarded = elements(headers, "Forwarded");
        return new Client(address(peer, headers, forwarded, proxies), httpsOrigin(headers, forwarded));
    }

    /// A proxy maintains one of the two headers and passes the other on from the client. When they disagree, there is
    /// no way to know which one is forged.
    private static InetAddress address(
            InetAddress peer, Headers headers, List<String> forwarded, TrustedProxies proxies) {
        List<String> legacyHops = elements(headers, "X-Forwarded-For");
        List<String> hops = forwarded.stream()
                .map(element -> parameter(element, "for").orElse(""))
                .toList();
        InetAddress legacy = lastUntrusted(peer, legacyHops, proxies);
        if (hops.isEmpty()) {
            return legacy;
        }
        InetAddress standard = lastUntrusted(peer, hops, proxies);
        return legacyHops.isEmpty() || legacy.equals(standard) ? standard : peer;
    }

    /// Each proxy appends its own peer, so everything to the left of the last untrusted hop comes from the client.
    private static InetAddress lastUntrusted(InetAddress peer, List<String> hops, TrustedProxies proxies) {
        InetAddress sender = peer;
        for (String hop : hops.reversed()) {
            Optional<InetAddress> previous = proxies.contains(sender) ? literal(hop) : Optional.empty();
            if (previous.isEmpty()) {
                break;
            }
            sender = previous.get();
        }
        return sender;
    }

    /// Empty for `unknown`, obfuscated identifiers and host names.
    private static Optional<InetAddress> literal(String hop) {
        Matcher withPort = WITH_PORT.matcher(hop);
        String host = withPort.matches() ? withPort.group(withPort.group(1) == null ? 2 : 1) : hop;
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> httpsOrigin(Headers headers, List<String> forwarded) {
        if (!original(headers, "X-Forwarded-Proto", forwarded, "proto").equals(Optional.of("https"))) {
            return Optional.empty();
        }
        return original(headers, "X-Forwarded-Host", forwarded, "host")
                .or(() -> headers.first("Host"))
                .map(host -> "https://" + host.toLowerCase(Locale.ROOT).replaceFirst(":443$", ""));
    }

    /// The value that the outermost proxy reports.
    private static Optional<String> original(Headers headers, String header, List<String> forwarded, String name) {
        return elements(headers, header).stream()
                .findFirst()
                .or(() -> forwarded.stream().findFirst().flatMap(element -> parameter(element, name)))
                .map(value -> value.toLowerCase(Locale.ROOT));
    }

    /// Splits at every comma, also inside quotes: an unclosed quote from the client must not swallow what a proxy
    /// appended, and no valid value of these headers contains a comma.
    private static List<String> elements(Headers headers, String name) {
        List<String> elements = new ArrayList<>();
        for (String element : headers.list(name).split(",", -1)) {
            if (!element.isBlank()) {
                elements.add(element.strip());
            }
        }
        return elements;
    }

    private static Optional<String> parameter(String element, String name) {
        for (String pair : element.split(";", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && parts[0].strip().equalsIgnoreCase(name)) {
                return Optional.of(parts[1].strip().replace("\"", ""));
            }
        }
        return Optional.empty();
    }
}
