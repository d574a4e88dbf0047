package dev.stationmaster.gateway;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The reverse proxies whose forwarding headers are believed. Immutable.
public final class TrustedProxies {
    /// IPv4 needs all four numbers, without leading zeros: Java would read `10.1` as 10.0.0.1.
    private static final Pattern ENTRY = Pattern.compile(
            "((?:(?:0|[1-9][0-9]{0,2})\\.){3}(?:0|[1-9][0-9]{0,2})|[0-9a-fA-F]*:[0-9a-fA-F:.]+)(?:/([0-9]{1,3}))?");

    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    private record Range(InetAddress network, int prefixBits) {
        boolean contains(InetAddress address) {
            byte[] expected = network.getAddress();
            byte[] actual = address.getAddress();
            if (expected.length != actual.length) {
                return false;
            }
            for (int bit = 0; bit < prefixBits; bit++) {
                if (((expected[bit / 8] ^ actual[bit / 8]) & (0x80 >> (bit % 8))) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    private final List<Range> ranges;

    private TrustedProxies(List<Range> ranges) {
        this.ranges = ranges;
    }

    /// @param entries IP addresses and CIDR ranges; host names are not resolved
    /// @throws IllegalArgumentException naming the invalid entry
    public static TrustedProxies of(List<String> entries) {
        return new TrustedProxies(entries.stream().map(TrustedProxies::range).toList());
    }

    private static Range range(String entry) {
        Matcher parts = ENTRY.matcher(entry.strip());
        if (!parts.matches()) {
            throw invalid(entry);
        }
        InetAddress network;
        try {
            network = InetAddress.ofLiteral(parts.group(1));
        } catch (IllegalArgumentException _) {
            throw invalid(entry);
        }
        int bitsMax = network instanceof Inet4Address ? 32 : 128;
        int bits = parts.group(2) == null ? bitsMax : Integer.parseInt(parts.group(2));
        if (bits > bitsMax) {
            throw new IllegalArgumentException(
                    "Invalid trusted proxy '" + entry + "': the prefix length must be between 0 and " + bitsMax);
        }
        return new Range(network, bits);
    }

    private static IllegalArgumentException invalid(String entry) {
        return new IllegalArgumentException("Invalid trusted proxy '" + entry
                + "': expected an IP address or a CIDR range, such as 127.0.0.1 or 10.0.0.0/8");
    }

    public boolean contains(InetAddress address) {
        for (Range range : ranges) {
            if (range.contains(address)) {
                return true;
            }
        }
        return false;
    }
}
