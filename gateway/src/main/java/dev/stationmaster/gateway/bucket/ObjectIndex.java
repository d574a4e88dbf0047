package dev.stationmaster.gateway.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the objects of a store by the subjects of their metadata, which end with the name in Base64. The specification
/// and most clients use the URL-safe alphabet; the Java client uses the basic one.
public record ObjectIndex(BucketStream stream) {
    /// Deleted objects keep their metadata, so a page must end without having been filled.
    private static final int LOOKUPS_MAX = 2_000;

    /// @param after exclusive; empty for the first page
    public ObjectsView page(String filter, String after, int limit) {
        List<ObjectsView.StoredObject> objects = new ArrayList<>();
        String previous = after;
        int lookups = 0;
        for (String name : names(filter.toLowerCase(Locale.ROOT), after)) {
            if (objects.size() == limit || lookups++ == LOOKUPS_MAX) {
                return new ObjectsView(objects, previous);
            }
            find(name).filter(found -> !found.isDeleted()).ifPresent(found -> objects.add(found.view()));
            previous = name;
        }
        return new ObjectsView(objects, null);
    }

    /// The first matching names, one more than a page can look up.
    private Set<String> names(String lowerCaseFilter, String after) {
        TreeSet<String> names = new TreeSet<>();
        String prefix = metadataPrefix();
        stream.forEachSubject(prefix + ">", subject -> {
            decode(subject.substring(prefix.length()))
                    .filter(name -> name.compareTo(after) > 0
                            && name.toLowerCase(Locale.ROOT).contains(lowerCaseFilter))
                    .ifPresent(names::add);
            if (names.size() > LOOKUPS_MAX + 1) {
                names.pollLast();
            }
        });
        return names;
    }

    private static Optional<String> decode(String token) {
        try {
            return Optional.of(new String(
                    Base64.getUrlDecoder().decode(token.replace('+', '-').replace('/', '_')), UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Prefers an existing object to a deleted one, and then the newer one.
    Optional<ObjectMetadata> find(String name) {
        return Stream.of(
                        metadataSubject(name),
                        metadataPrefix() + Base64.getEncoder().encodeToString(name.getBytes(UTF_8)))
                .distinct()
                .flatMap(subject -> stream.last(subject).stream())
                .map(message -> ObjectMetadata.of(name, message))
                .max(Comparator.comparing((ObjectMetadata found) -> !found.isDeleted())
                        .thenComparingLong(ObjectMetadata::revision));
    }

    /// @throws Refusal `UNKNOWN`
    ObjectMetadata get(String name) {
        return find(name).filter(found -> !found.isDeleted()).orElseThrow(() -> unknown(name));
    }

    Refusal unknown(String name) {
        return new Refusal(
                Refusal.Kind.UNKNOWN,
                "SM-OBJECT-UNKNOWN",
                "Object " + name + " not found in object store " + stream.name());
    }

    String metadataSubject(String name) {
        return metadataPrefix() + Base64.getUrlEncoder().encodeToString(name.getBytes(UTF_8));
    }

    String chunkSubject(String chunkId) {
        return stream.prefix() + "C." + chunkId;
    }

    private String metadataPrefix() {
        return stream.prefix() + "M.";
    }
}
