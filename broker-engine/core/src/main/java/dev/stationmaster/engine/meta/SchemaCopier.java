package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SchemaStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the schemas that stations have from the metadata to the meta group while this node leads it: stations take
/// new clients and check messages without the metadata. Confined to the thread of its duty.
public final class SchemaCopier {
    private static final Logger log = LoggerFactory.getLogger(SchemaCopier.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final String SUBJECT = "schema ";

    /// Looks between two tries of a schema that was refused for its size; reading a large one is expensive.
    private static final int RETRY_LOOKS = 10;

    private final SchemaStore schemas;
    private final Directory directory;
    private final Supplier<MetaClient> changes;
    private final CopyProblems problems;
    /// The version of all schemas at which nothing new was found, by name.
    private final Map<String, Long> unchanged = new HashMap<>();

    /// The look from which a refused schema is tried again, by name.
    private final Map<String, Long> retryAt = new HashMap<>();

    private long looks;

    SchemaCopier(SchemaStore schemas, Directory directory, Supplier<MetaClient> changes, CopyProblems problems) {
        this.problems = problems;
        this.schemas = schemas;
        this.directory = directory;
        this.changes = changes;
    }

    /// Looks twice a second.
    public static LeaderDuty duty(
            MetadataStores stores, Directory directory, Supplier<MetaClient> changes, CopyProblems problems) {
        return new LeaderDuty(
                "schema copier",
                Duration.ZERO,
                PAUSE,
                () -> new SchemaCopier(stores.schemas(), directory, changes, problems)::look);
    }

    void look() {
        looks++;
        Set<String> attached = new HashSet<>();
        for (StationRef station : directory.stations()) {
            String name = station.settings().schema();
            if (!name.isEmpty()) {
                attached.add(name);
            }
        }
        unchanged.keySet().retainAll(attached);
        retryAt.values().removeIf(look -> look <= looks);
        problems.resolveIf(
                subject -> subject.startsWith(SUBJECT) && !attached.contains(subject.substring(SUBJECT.length())));
        if (attached.isEmpty()) {
            return;
        }
        try {
            long version = schemas.version();
            attached.forEach(name -> {
                if (unchanged.getOrDefault(name, -1L) == version) {
                    problems.resolve(SUBJECT + name);
                } else if (!retryAt.containsKey(name)) {
                    copy(name, version);
                }
            });
        } catch (MetadataException away) {
            log.debug("Failed to load schemas from the metadata database; will retry: {}", away.getMessage());
        }
    }

    private void copy(String name, long version) {
        ActiveSchema known = directory.schema(name);
        SchemaRef now = SchemaRef.read(schemas, name).orElse(null);
        boolean isForeign = known != null && !schemas.hasIssued(known.ref().revision());
        if (known != null && isForeign) {
            SchemaRef copy = known.ref();
            if (now == null || !copy.isSame(now)) {
                problems.reportOlderDatabase(SUBJECT + name + "@" + copy.revision(), describeRollback(copy, now));
            }
            if (version < copy.revision()) {
                // The meta group ignores a lower revision. The next call copies the schema.
                schemas.advancePast(copy.revision());
                return;
            }
        }
        if (now == null || (known != null && !isForeign && known.ref().isSame(now))) {
            unchanged.put(name, version);
        } else if (changes.get().putSchema(now).join() instanceof MetaClient.Result.Failed<SchemaRef>(var error)) {
            problems.report(
                    SUBJECT + name,
                    "Version " + now.number() + " of schema " + name
                            + " has not been replicated to the nodes; will retry: " + error.description());
            if (!error.equals(ChangeSteps.UNAVAILABLE)) {
                retryAt.put(name, looks + RETRY_LOOKS);
            }
            return;
        }
        problems.resolve(SUBJECT + name);
    }

    private static String describeRollback(SchemaRef copy, @Nullable SchemaRef stored) {
        return stored == null
                ? "It has no schema " + copy.name() + ". The brokers keep version " + copy.number()
                        + " until you create the schema again or detach it."
                : "Its version " + stored.number() + " of schema " + copy.name() + " replaces the brokers' version "
                        + copy.number() + ".";
    }
}
