package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.SchemaDefinition;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.SchemaCopies;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans the changes to schemas. Each is first made to a copy in memory, so that a schema can refer to one that the
/// same definitions create.
final class SchemaDefinitions {

    private static final String KIND = "schema";

    private final SchemaAdmin admin;
    private final Rights rights;
    private SchemaStore copy;

    SchemaDefinitions(SchemaAdmin admin, SchemaStore store, Rights rights) {
        this.admin = admin;
        this.rights = rights;
        this.copy = copyOf(store);
    }

    private static SchemaStore copyOf(SchemaStore store) {
        SchemaStore copy = MetadataStores.inMemory().schemas();
        List<Schema> current = store.all();
        current.forEach(copy::restore);
        SchemaCopies.pinReferences(current, copy);
        return copy;
    }

    /// Repeats those that fail for as long as others succeed, so the order of the definitions does not matter.
    void plan(@Nullable List<SchemaDefinition> definitions, DefinitionsPlan plan) {
        Map<String, SchemaDefinition> pending = DefinitionsPlan.byName(KIND, definitions, SchemaDefinition::name);
        while (!pending.isEmpty()) {
            List<Refusal> failures = new ArrayList<>();
            boolean hasProgressed = pending.entrySet().removeIf(entry -> {
                try {
                    DefinitionsPlan.validate(KIND, entry.getKey(), () -> plan(entry.getKey(), entry.getValue(), plan));
                    return true;
                } catch (Refusal e) {
                    failures.add(e);
                    return false;
                }
            });
            if (!hasProgressed) {
                throw failures.getFirst();
            }
        }
    }

    /// Whether the schema exists once the plan is executed.
    boolean willExist(String name) {
        return copy.byName(name).isPresent();
    }

    private void plan(String name, SchemaDefinition wanted, DefinitionsPlan plan) {
        SchemaRequest request =
                new SchemaRequest(name, wanted.kind(), wanted.text(), wanted.message(), wanted.rule(), false);
        Optional<Schema> current = copy.byName(name);
        if (current.isPresent()) {
            planUpdate(current.get(), request, plan);
        } else {
            admin.withStore(copy).put(request, rights.user());
            plan.create(KIND, name, List.of("kind: " + wanted.kind()), () -> admin.put(request, rights.user()));
        }
    }

    private void planUpdate(Schema current, SchemaRequest wanted, DefinitionsPlan plan) {
        String name = current.name();
        if (wanted.kind() != null && !wanted.kind().equalsIgnoreCase(current.type())) {
            throw Refusal.invalid("kind cannot be changed from " + current.type() + " to " + wanted.kind());
        }
        List<String> details = new ArrayList<>();
        SchemaRequest ruleOnly = new SchemaRequest(name, null, null, null, wanted.rule(), false);
        SchemaRule rule = wanted.rule();
        boolean changesRule =
                DefinitionsPlan.compare(details, "rule", current.rule(), rule == null ? null : rule.word());
        Optional<SchemaVersion> stored = Stream.concat(current.activeVersion().stream(), current.versions().stream())
                .filter(version -> matches(version, wanted))
                .findFirst();
        boolean activates = stored.filter(SchemaVersion::active).isEmpty();
        int number = stored.map(SchemaVersion::number)
                .orElse(current.versions().getFirst().number() + 1);
        if (activates) {
            details.add((stored.isEmpty() ? "add and activate version " : "activate version ") + number);
        }
        if (!details.isEmpty()) {
            // A change that fails halfway must leave nothing behind for the next round.
            SchemaStore changed = copyOf(copy);
            SchemaAdmin trial = admin.withStore(changed);
            if (changesRule) {
                trial.put(ruleOnly, rights.user());
            }
            if (stored.isEmpty()) {
                trial.put(wanted, rights.user());
            }
            if (activates) {
                trial.checkActivation(name, number);
                changed.activate(name, number);
            }
            copy = changed;
        }
        plan.update(KIND, name, details, () -> {
            if (changesRule) {
                admin.put(ruleOnly, rights.user());
            }
            if (activates) {
                admin.activate(
                        name,
                        stored.isEmpty() ? admin.put(wanted, rights.user()).version() : number,
                        rights);
            }
        });
    }

    private static boolean matches(SchemaVersion version, SchemaRequest wanted) {
        String text = wanted.text();
        String message = wanted.message();
        return (text == null || normalize(text).equals(normalize(version.content())))
                && (message == null || ("." + version.messageStructName()).endsWith("." + message));
    }

    private static String normalize(String text) {
        return text.replace("\r\n", "\n").stripTrailing();
    }
}
