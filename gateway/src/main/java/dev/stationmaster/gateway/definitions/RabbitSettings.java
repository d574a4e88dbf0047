package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reports the parameters of an export, the settings of its virtual hosts, and unknown sections. None is imported.
record RabbitSettings(RabbitExport export, DefinitionsPlan plan) {
    private static final Set<String> KNOWN_FIELDS = Set.of(
            "rabbit_version",
            "rabbitmq_version",
            "product_name",
            "product_version",
            "rabbitmq_definition_format",
            "original_cluster_name",
            "original_vhost_name",
            "explanation",
            "description",
            "metadata",
            "default_queue_type",
            "limits",
            "users",
            "vhosts",
            "permissions",
            "topic_permissions",
            "parameters",
            "global_parameters",
            "policies",
            "queues",
            "exchanges",
            "bindings");

    /// What RabbitMQ records about itself.
    private static final Set<String> IDENTITY_PARAMETERS =
            Set.of("internal_cluster_id", "cluster_name", "cluster_tags", "imported_definition_hash_value");

    private static final String LIMITS_COMPONENT = "vhost-limits";

    void report() {
        export.list("parameters").forEach(this::reportParameter);
        new TreeMap<>(export.vhosts()).forEach(this::reportVhost);
        for (RabbitEntry parameter : export.list("global_parameters")) {
            if (!IDENTITY_PARAMETERS.contains(parameter.text("name"))) {
                plan.omit(
                        "global parameter",
                        null,
                        parameter.text("name"),
                        "Global parameters are not supported.",
                        "Check whether an application relies on it.");
            }
        }
        for (String field : export.document().json().propertyNames()) {
            if (!KNOWN_FIELDS.contains(field)) {
                plan.omit(
                        "section",
                        null,
                        field,
                        "It is not a known part of RabbitMQ's definitions.",
                        "Check its spelling.");
            }
        }
    }

    /// The value is not shown, because URIs contain passwords.
    private void reportParameter(RabbitEntry parameter) {
        String vhost = export.vhostOf(parameter);
        String name = parameter.text("name");
        String component = parameter.text("component");
        switch (component) {
            case RabbitPolicies.OPERATOR_COMPONENT -> {}
            case LIMITS_COMPONENT -> reportLimits(vhost);
            case "shovel" ->
                plan.omit(new Omission(
                        "shovel",
                        vhost,
                        name,
                        "Shovels are not supported.",
                        "Run it in a RabbitMQ node with this cluster's AMQP URL, or replace it with a binding.",
                        endsOfShovel(parameter)));
            case "federation-upstream", "federation-upstream-set" ->
                plan.omit(
                        component.replace('-', ' '),
                        vhost,
                        name,
                        "Federation is not supported.",
                        "Connect the publishers to this cluster, or move the messages with a shovel in RabbitMQ.");
            default ->
                plan.omit(
                        "parameter",
                        vhost,
                        component + "/" + name,
                        "Parameters are not supported.",
                        "Check whether an application relies on it.");
        }
    }

    private static List<String> endsOfShovel(RabbitEntry shovel) {
        return Stream.of("src-queue", "src-exchange", "dest-queue", "dest-exchange")
                .flatMap(field -> shovel.json().path("value").path(field).stringValueOpt().stream()
                        .map(name -> field.substring(field.indexOf('-') + 1) + " " + name))
                .toList();
    }

    private void reportVhost(String vhost, RabbitEntry settings) {
        boolean isAlsoParameter = export.list("parameters", vhost).stream()
                .anyMatch(parameter -> parameter.text("component").equals(LIMITS_COMPONENT));
        if (!settings.json().path("limits").isEmpty() && !isAlsoParameter) {
            reportLimits(vhost);
        }
        String type = export.defaultQueueType(vhost);
        if (!type.equals("classic")) {
            plan.omit(
                    "setting",
                    vhost,
                    "default_queue_type",
                    "A virtual host has no default queue type. The imported queues keep their type, but a new one is classic unless it is declared otherwise.",
                    "Declare queues with the argument x-queue-type=" + type + ".");
        }
    }

    private void reportLimits(String vhost) {
        plan.omit(
                "setting",
                vhost,
                "limits",
                "A virtual host has no limits of its own.",
                "Only the limits of the cluster apply; monitor its connections and queues.");
    }
}
