package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The definitions that RabbitMQ 3 or 4 has exported, of the whole broker or of one virtual host. Immutable.
final class RabbitExport {
    private final RabbitEntry document;

    /// Into which the export of a single virtual host is imported.
    private final @Nullable String target;

    private final Map<String, RabbitEntry> vhosts = new HashMap<>();

    private RabbitExport(RabbitEntry document, @Nullable String target) {
        this.document = document;
        this.target = target;
        if (target == null) {
            document.list("vhosts").forEach(vhost -> vhosts.put(vhost.text("name"), vhost));
        } else {
            vhosts.put(target, document);
        }
    }

    /// @param vhost for the export of a single virtual host; null for the one that the export names
    /// @throws Refusal if the virtual host is unknown, or is given for the export of a whole broker
    static RabbitExport of(Map<String, Object> json, @Nullable String vhost) {
        RabbitEntry document = new RabbitEntry("", Json.mapper().valueToTree(json));
        List<RabbitEntry> topology = Stream.of("exchanges", "queues", "bindings")
                .flatMap(section -> document.list(section).stream())
                .toList();
        if (document.json().has("vhosts")
                || document.json().has("users")
                || topology.stream().anyMatch(entry -> entry.json().has("vhost"))) {
            if (vhost != null) {
                throw DefinitionsPlan.invalid(
                        "A virtual host can be specified only for the export of a single one, but these definitions name their own. Omit --vhost");
            }
            return new RabbitExport(document, null);
        }
        return new RabbitExport(
                document,
                Optional.ofNullable(vhost)
                        .or(() -> document.optionalText("original_vhost_name"))
                        .orElseThrow(
                                () -> DefinitionsPlan.invalid(
                                        "This export of a single virtual host does not name it. Specify it with --vhost; the default virtual host is /")));
    }

    RabbitEntry document() {
        return document;
    }

    List<RabbitEntry> list(String section) {
        return document.list(section);
    }

    /// The entries of a section in one virtual host.
    List<RabbitEntry> list(String section, String vhost) {
        return list(section).stream()
                .filter(entry -> vhostOf(entry).equals(vhost))
                .toList();
    }

    String vhostOf(RabbitEntry entry) {
        return target != null ? target : entry.optionalText("vhost").orElse(AmqpDefinitions.DEFAULT_VHOST);
    }

    /// The settings of each virtual host, by its name.
    Map<String, RabbitEntry> vhosts() {
        return Map.copyOf(vhosts);
    }

    /// Such as `classic`, `quorum` or `stream`.
    String typeOf(RabbitEntry queue) {
        String type = queue.object("arguments")
                .optionalText("x-queue-type")
                .or(() -> queue.optionalText("type"))
                .orElseGet(() -> queue.flag("durable", true) && !queue.flag("auto_delete", false)
                        ? defaultQueueType(vhostOf(queue))
                        : "classic");
        // Some releases write the name of the Erlang module, or `undefined`.
        return type.equals("undefined") ? "classic" : type.replaceFirst("^rabbit_(.*)_queue$", "$1");
    }

    String defaultQueueType(String vhost) {
        return Optional.ofNullable(vhosts.get(vhost))
                .flatMap(entry -> entry.object("metadata")
                        .optionalText("default_queue_type")
                        .or(() -> entry.optionalText("default_queue_type")))
                .filter(type -> !type.equals("undefined"))
                .orElse("classic");
    }
}
