package dev.stationmaster.engine.input;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// Checks host names and IP addresses without looking them up.
public final class HostNames {
    private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(" + LABEL + "\\.){0,126}(?![0-9]+$)" + LABEL);

    private HostNames() {}

    /// @param field what the host was given as, for the error
    /// @throws InvalidInputException unless it is a host name or an IP address
    public static void check(String field, String host) {
        boolean isAddress = host.matches("\\d+(\\.\\d+){3}|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+")
                && address(host).isPresent();
        if (!isAddress && !NAME.matcher(host).matches()) {
            throw new InvalidInputException(
                    field + " must be a host name or an IP address without a port, but is '" + host + "'");
        }
    }

    public static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost")
                || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /// `host:port`, with an IPv6 address in brackets.
    public static String withPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    private static Optional<InetAddress> address(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }
}
