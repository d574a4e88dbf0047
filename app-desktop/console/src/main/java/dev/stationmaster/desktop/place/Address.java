package dev.stationmaster.desktop.place;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An address as it is copied and typed: `stations/orders/messages?partition=2&from=seq:1812`.
///
/// @param path at least one part
record Address(List<String> path, Map<String, String> parameters) {

    static Address of(String... path) {
        return new Address(List.of(path), Map.of());
    }

    /// The same with one more parameter.
    Address with(String name, Object value) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.put(name, value.toString());
        return new Address(path, all);
    }

    /// Empty for what is no address, such as one with a broken `%`.
    static Optional<Address> parse(String typed) {
        String[] halves = typed.strip().split("\\?", 2);
        try {
            List<String> path =
                    Stream.of(halves[0].split("/")).map(Address::decoded).toList();
            Map<String, String> parameters = new LinkedHashMap<>();
            for (String pair : halves.length < 2 ? new String[0] : halves[1].split("&")) {
                String[] both = pair.split("=", 2);
                parameters.put(decoded(both[0]), both.length < 2 ? "" : decoded(both[1]));
            }
            return path.isEmpty() ? Optional.empty() : Optional.of(new Address(path, parameters));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        String where = path.stream().map(Address::encoded).collect(Collectors.joining("/"));
        return parameters.isEmpty()
                ? where
                : parameters.entrySet().stream()
                        .map(pair -> encoded(pair.getKey()) + "=" + encoded(pair.getValue()))
                        .collect(Collectors.joining("&", where + "?", ""));
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%3A", ":");
    }

    private static String decoded(String part) {
        return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
