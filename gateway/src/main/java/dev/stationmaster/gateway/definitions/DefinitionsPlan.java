package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.metadata.MetadataException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The validated changes that make a cluster match definitions. Confined to one thread.
final class DefinitionsPlan {

    @FunctionalInterface
    interface Step {
        void run() throws InterruptedException;
    }

    private record NamedStep(String subject, Step step) {}

    private final List<DefinitionsRequest.Change> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<MessageLoss> losses = new ArrayList<>();
    private final List<DefinitionsRequest.Omission> omissions = new ArrayList<>();
    private final List<NamedStep> steps = new ArrayList<>();
    private final List<NamedStep> finalSteps = new ArrayList<>();

    void create(String kind, String name, List<String> details, Step step) {
        changes.add(new DefinitionsRequest.Change("create", kind, name, details));
        steps.add(new NamedStep(kind + " " + name, step));
    }

    boolean creates(String kind, String name) {
        return changes.stream()
                .anyMatch(change -> change.action().equals("create")
                        && change.kind().equals(kind)
                        && change.name().equals(name));
    }

    /// Does nothing without details.
    void update(String kind, String name, List<String> details, Step step) {
        if (!details.isEmpty()) {
            changes.add(new DefinitionsRequest.Change("update", kind, name, details));
            steps.add(new NamedStep(kind + " " + name, step));
        }
    }

    /// A part of a change that requires everything else to exist.
    void finishWith(String kind, String name, Step step) {
        finalSteps.add(new NamedStep(kind + " " + name, step));
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    void omit(String kind, @Nullable String vhost, String name, String reason, String advice) {
        omit(new DefinitionsRequest.Omission(kind, vhost, name, reason, advice, List.of()));
    }

    void omit(DefinitionsRequest.Omission omission) {
        omissions.add(omission);
    }

    /// Plans a part of an import, and leaves it out if it is invalid.
    ///
    /// @return whether it is valid
    boolean planOrOmit(String kind, @Nullable String vhost, String name, String advice, Runnable planning) {
        try {
            planning.run();
            return true;
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.UNAVAILABLE || e.kind() == Refusal.Kind.TIMEOUT) {
                throw e;
            }
            omit(kind, vhost, name, "It is refused: " + e.text() + ".", advice);
            return false;
        }
    }

    void addLoss(MessageLoss loss) {
        if (!loss.losesNothing()) {
            losses.add(loss);
        }
    }

    DefinitionsRequest.Changes changes() {
        return DefinitionsRequest.Changes.builder(changes)
                .notes(notes)
                .losses(losses)
                .omissions(omissions)
                .build();
    }

    /// @param limit after which no further step begins
    void execute(Duration limit) throws InterruptedException {
        long startNanos = System.nanoTime();
        boolean isFirst = true;
        for (NamedStep next : Stream.concat(steps.stream(), finalSteps.stream()).toList()) {
            if (!isFirst && System.nanoTime() - startNanos >= limit.toNanos()) {
                throw new Refusal(
                        Refusal.Kind.TIMEOUT,
                        "SM-DEFINITIONS-INCOMPLETE",
                        "Applying " + changes.size() + " changes takes more than " + limit.toSeconds()
                                + " s; stopped before " + next.subject() + ". Apply the definitions again to continue");
            }
            isFirst = false;
            try {
                next.step().run();
            } catch (Refusal | BrokerException | MetadataException e) {
                // The outcome is partial, and the audit log records only this kind of refusal.
                throw new Refusal(
                        Refusal.Kind.TIMEOUT,
                        "SM-DEFINITIONS-FAILED",
                        "Failed to apply " + next.subject() + ": " + e.getMessage()
                                + ". Earlier changes remain; apply the definitions again to continue");
            }
        }
    }

    /// The entries by their lower-case names, in order.
    static <T> Map<String, T> byName(String kind, @Nullable List<T> entries, Function<T, @Nullable String> nameOf) {
        return byKey(kind, entries, nameOf, name -> name.toLowerCase(Locale.ROOT));
    }

    /// The same for kinds whose names are case-sensitive.
    static <T> Map<String, T> byExactName(
            String kind, @Nullable List<T> entries, Function<T, @Nullable String> nameOf) {
        return byKey(kind, entries, nameOf, name -> name);
    }

    private static <T> Map<String, T> byKey(
            String kind, @Nullable List<T> entries, Function<T, @Nullable String> nameOf, UnaryOperator<String> keyOf) {
        Map<String, T> named = new LinkedHashMap<>();
        for (T entry : entries == null ? List.<T>of() : entries) {
            String name = entry == null ? null : nameOf.apply(entry);
            if (entry == null || name == null || name.isBlank()) {
                throw invalid(kind, "number " + (named.size() + 1), "the field 'name' is missing");
            }
            if (named.put(keyOf.apply(name), entry) != null) {
                throw invalid(kind, name, "it is defined twice");
            }
        }
        return named;
    }

    /// Adds a detail if a value is given and differs.
    ///
    /// @return whether it does
    static boolean compare(List<String> details, String field, @Nullable Object current, @Nullable Object wanted) {
        boolean differs = wanted != null && !wanted.equals(current);
        if (differs) {
            details.add(field + ": " + Json.mapper().writeValueAsString(current) + " -> "
                    + Json.mapper().writeValueAsString(wanted));
        }
        return differs;
    }

    static Refusal invalid(String kind, String name, String problem) {
        return invalid("Invalid definition of " + kind + " " + name + ": " + problem);
    }

    static Refusal invalid(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-DEFINITIONS-INVALID", message);
    }

    /// Runs a validation, and names the definition in its error.
    static void validate(String kind, String name, Runnable validation) {
        try {
            validation.run();
        } catch (Refusal e) {
            throw e.kind() == Refusal.Kind.UNAVAILABLE ? e : invalid(kind, name, e.text());
        } catch (Name.InvalidNameException e) {
            throw invalid(kind, name, String.valueOf(e.getMessage()));
        }
    }
}
