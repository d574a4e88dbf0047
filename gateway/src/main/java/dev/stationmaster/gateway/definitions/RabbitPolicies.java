package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports each policy of an export with the queues and exchanges that it governs. Policies are not turned into
/// arguments, because an application's own declaration would then be refused as inequivalent.
record RabbitPolicies(RabbitExport export) {
    static final String OPERATOR_COMPONENT = "operator_policy";

    /// The keys of a policy that are also arguments of a queue, with the prefix `x-`.
    private static final Set<String> QUEUE_KEYS = Set.of(
            "message-ttl",
            "expires",
            "max-length",
            "max-length-bytes",
            "overflow",
            "dead-letter-exchange",
            "dead-letter-routing-key",
            "delivery-limit");

    private static final List<String> SCOPES =
            List.of("all", "exchanges", "queues", "classic_queues", "quorum_queues", "streams");

    private static final String ALTERNATE_EXCHANGE = "alternate-exchange";

    /// The keys about replication and storage, which do not change what clients see.
    private static final List<String> HINT_PREFIXES =
            List.of("ha-", "queue-", "max-in-memory-", "target-group-size", "dead-letter-strategy");

    private record Policy(String vhost, String name, RabbitEntry body) {}

    /// @param type of a queue, or `exchange`
    private record Target(String type, String name) {
        boolean isIn(String applyTo) {
            return switch (applyTo) {
                case "all" -> true;
                case "queues" -> !isExchange();
                default -> applyTo.equals(type + "s") || applyTo.equals(type + "_queues");
            };
        }

        boolean isExchange() {
            return type.equals("exchange");
        }

        String label() {
            return (isExchange() ? "exchange " : "queue ") + name;
        }
    }

    void report(DefinitionsPlan plan) {
        report(
                "policy",
                export.list("policies").stream()
                        .map(entry -> new Policy(export.vhostOf(entry), entry.text("name"), entry)),
                plan);
        report(
                "operator policy",
                export.list("parameters").stream()
                        .filter(entry -> entry.text("component").equals(OPERATOR_COMPONENT))
                        .map(entry -> new Policy(export.vhostOf(entry), entry.text("name"), entry.object("value"))),
                plan);
    }

    private void report(String kind, Stream<Policy> policies, DefinitionsPlan plan) {
        policies.collect(Collectors.groupingBy(Policy::vhost, TreeMap::new, Collectors.toList()))
                .forEach((vhost, ofVhost) -> report(kind, vhost, ofVhost, plan));
    }

    /// Only the matching policy of the highest priority applies. Among equals RabbitMQ may choose any, so all count.
    private void report(String kind, String vhost, List<Policy> policies, DefinitionsPlan plan) {
        List<Target> targets = Stream.concat(
                        export.list("queues", vhost).stream()
                                .map(queue -> new Target(export.typeOf(queue), queue.text("name"))),
                        export.list("exchanges", vhost).stream()
                                .map(exchange -> new Target("exchange", exchange.text("name"))))
                .toList();
        Map<Target, Long> highest = new HashMap<>();
        for (Policy policy : policies.stream()
                .sorted(Comparator.comparingLong(RabbitPolicies::priorityOf).reversed())
                .toList()) {
            String pattern = policy.body().text("pattern");
            String applyTo = policy.body().optionalText("apply-to").orElse("all");
            if (!SCOPES.contains(applyTo)) {
                throw policy.body().wrongType("apply-to", "one of " + String.join(", ", SCOPES));
            }
            Map<String, Object> definition =
                    new TreeMap<>(policy.body().object("definition").toMap());
            Optional<List<Target>> matches = RabbitRegex.filter(pattern, targets, Target::name);
            List<String> affected = new ArrayList<>();
            for (Target target : matches.orElse(List.of())) {
                if (target.isIn(applyTo)
                        && highest.computeIfAbsent(target, _ -> priorityOf(policy)) == priorityOf(policy)
                        && definition.keySet().stream().anyMatch(key -> concerns(key, target))) {
                    affected.add(target.label());
                }
            }
            affected.sort(null);
            String reason = "Policies are not supported. This one sets "
                    + policy.body().object("definition").json() + " for names that match " + pattern + "."
                    + (matches.isEmpty() ? " That pattern could not be evaluated, so what it affects is unknown." : "");
            plan.omit(new Omission(kind, vhost, policy.name(), reason, advice(definition), affected));
        }
    }

    private static long priorityOf(Policy policy) {
        return policy.body().number("priority");
    }

    private static boolean concerns(String key, Target target) {
        return key.startsWith("federation-") || key.equals(ALTERNATE_EXCHANGE) == target.isExchange();
    }

    private static String advice(Map<String, Object> definition) {
        List<String> arguments = new ArrayList<>();
        List<String> unsupported = new ArrayList<>();
        definition.forEach((key, value) -> {
            if (QUEUE_KEYS.contains(key) || key.equals(ALTERNATE_EXCHANGE)) {
                arguments.add((QUEUE_KEYS.contains(key) ? "x-" : "") + key + "=" + value);
            } else if (HINT_PREFIXES.stream().noneMatch(key::startsWith)) {
                unsupported.add(key);
            }
        });
        List<String> sentences = new ArrayList<>();
        if (!arguments.isEmpty()) {
            sentences.add(
                    "Add the arguments " + String.join(", ", arguments)
                            + " to the declarations, in this file and in the applications. Arguments cannot be added later without deleting the queue or exchange.");
        }
        if (!unsupported.isEmpty()) {
            sentences.add("There is no equivalent of " + String.join(", ", unsupported) + ".");
        }
        return sentences.isEmpty()
                ? "No action is needed: it only tunes replication and storage, and queues have up to three replicas."
                : String.join(" ", sentences);
    }
}
