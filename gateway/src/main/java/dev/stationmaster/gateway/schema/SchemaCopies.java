package dev.stationmaster.gateway.schema;

import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Compares and links schemas that were copied from another store, in which their versions have other IDs.
public final class SchemaCopies {

    private SchemaCopies() {}

    /// SHA-256 of the kind, message and text of each version, oldest first.
    public static List<String> digests(Schema schema) {
        return schema.versions().reversed().stream()
                .map(version -> sha256(schema.type() + "\n" + version.messageStructName() + "\n" + version.content()))
                .toList();
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
        }
    }

    /// Pins the references of the copies in `store` to the same versions as those of their originals.
    public static void pinReferences(List<Schema> originals, SchemaStore store) {
        Map<Integer, Integer> copyIds = new HashMap<>();
        for (Schema original : originals) {
            List<SchemaVersion> copies =
                    store.byName(original.name()).map(Schema::versions).orElse(List.of());
            for (SchemaVersion version : original.versions()) {
                copies.stream()
                        .filter(copy -> copy.number() == version.number())
                        .forEach(copy -> copyIds.put(version.id(), copy.id()));
            }
        }
        originals.stream().flatMap(original -> original.versions().stream()).forEach(version -> {
            Integer copyId = copyIds.get(version.id());
            List<Integer> references = version.references();
            if (copyId != null && references != null) {
                store.pinReferences(
                        copyId,
                        references.stream()
                                .filter(copyIds::containsKey)
                                .map(copyIds::get)
                                .sorted()
                                .toList());
            }
        });
    }
}
