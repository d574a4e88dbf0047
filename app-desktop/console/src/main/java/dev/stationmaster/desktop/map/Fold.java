package dev.stationmaster.desktop.map;

import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The vertices of one kind whose names have a prefix, or lie in an alphabetical range. Immutable.
///
/// @param first the prefix, or the first sort key of the range
/// @param last the last sort key of the range; `""` for a prefix
public record Fold(String kind, String first, String last) {
    private static final String SEPARATORS = ".-_/: ";
    private static final Pattern ID = Pattern.compile("fold:([^:]+):(\\d{1,6}):(.*)", Pattern.DOTALL);

    public static Optional<Fold> parse(String id) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String names = parts.group(3);
        int length = Math.min(Integer.parseInt(parts.group(2)), names.length());
        return Optional.of(new Fold(parts.group(1), names.substring(0, length), names.substring(length)));
    }

    String id() {
        return "fold:" + kind + ":" + first.length() + ":" + first + last;
    }

    public String label() {
        return last.isEmpty() ? first + "*" : nameOf(first) + " – " + nameOf(last);
    }

    boolean contains(Vertex vertex) {
        String key = sortKey(vertex);
        return vertex.kind().equals(kind)
                && (last.isEmpty() ? key.startsWith(first) : key.compareTo(first) >= 0 && key.compareTo(last) <= 0);
    }

    /// Divides two or more vertices of one kind into 2 to `countMax` folds: by the first part of their names that
    /// differs, or into ranges if that gives too many.
    static Map<Fold, List<Vertex>> divide(List<Vertex> vertices, int countMax) {
        List<Vertex> sorted =
                vertices.stream().sorted(Comparator.comparing(Fold::sortKey)).toList();
        String firstName = sorted.getFirst().label();
        int mismatch = Arrays.mismatch(
                firstName.toCharArray(), sorted.getLast().label().toCharArray());
        int common = mismatch < 0 ? firstName.length() : mismatch;
        Map<Fold, List<Vertex>> byPrefix = sorted.stream()
                .collect(Collectors.groupingBy(
                        vertex -> prefixOf(vertex, common), LinkedHashMap::new, Collectors.toList()));
        if (byPrefix.size() <= countMax) {
            return byPrefix;
        }
        Map<Fold, List<Vertex>> ranges = new LinkedHashMap<>();
        int size = Math.ceilDiv(sorted.size(), countMax / 2);
        for (int from = 0; from < sorted.size(); from += size) {
            List<Vertex> range = sorted.subList(from, Math.min(sorted.size(), from + size));
            ranges.put(range(range.getFirst(), range.getLast()), range);
        }
        return ranges;
    }

    private static Fold prefixOf(Vertex vertex, int commonLength) {
        String name = vertex.label();
        for (int i = commonLength; i < name.length(); i++) {
            if (SEPARATORS.indexOf(name.charAt(i)) >= 0) {
                return new Fold(vertex.kind(), name.substring(0, i + 1), "");
            }
        }
        return range(vertex, vertex);
    }

    private static Fold range(Vertex first, Vertex last) {
        return new Fold(first.kind(), sortKey(first), sortKey(last));
    }

    /// Names alone are not unique: groups of several stations may share one.
    private static String sortKey(Vertex vertex) {
        return vertex.label() + "\t" + vertex.id();
    }

    private static String nameOf(String sortKey) {
        return sortKey.split("\t", 2)[0];
    }
}
