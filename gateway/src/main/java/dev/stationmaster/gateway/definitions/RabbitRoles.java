package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpRequests.RolePrefix;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.TopicRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Derives roles that allow no more than RabbitMQ's permissions do. Confined to one thread.
///
/// The right to write includes declaring and deleting, so it needs both `write` and `configure`; `write` alone allows
/// publishing. Where an expression has no safe pattern, the role lists the names of the export that it matches.
final class RabbitRoles {
    private static final List<String> BUILT_IN_EXCHANGES =
            List.of("amq.direct", "amq.fanout", "amq.headers", "amq.match", "amq.topic");
    private static final String SERVER_NAMED_QUEUES = "amq.gen-*";
    private static final List<String> EVERYTHING = List.of("*");

    private final RabbitExport export;
    private final Function<String, RolePrefix> prefixSource;
    private final Map<String, String> stations;
    private final Map<String, Scope> scopes = new HashMap<>();

    /// @param inRoles what patterns are matched against
    private record Resource(String kind, String name, String inRoles) {
        boolean isQueue() {
            return kind.equals("queue");
        }
    }

    /// A virtual host, with its exchanges and imported queues.
    private record Scope(String vhost, RolePrefix names, List<Resource> resources) {
        /// None if the expression is empty, which RabbitMQ reads as `^$`, or cannot be evaluated.
        Set<Resource> matching(String regex) {
            return new LinkedHashSet<>(
                    regex.isEmpty()
                            ? List.of()
                            : RabbitRegex.filter(regex, resources, Resource::name)
                                    .orElse(List.of()));
        }

        /// Whether a pattern of the default virtual host also matches names in others.
        boolean leaks(String pattern) {
            int star = pattern.indexOf('*');
            return names.prefix().isEmpty()
                    && (pattern.startsWith(names.reserved())
                            || (star >= 0 && names.reserved().startsWith(pattern.substring(0, star))));
        }
    }

    /// The patterns of one right.
    private record Lists(List<String> allowed, List<String> denied) {
        Lists() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        boolean isAllowed(Resource resource) {
            return NamePatterns.matchAny(allowed, resource.inRoles());
        }

        boolean hasRoom(String right, List<String> patterns) {
            return allowed.size() + missing(right, patterns).size() <= UserAdmin.PATTERNS_MAX;
        }

        void allow(String right, List<String> patterns) {
            allowed.addAll(missing(right, patterns));
        }

        private List<String> missing(String right, List<String> patterns) {
            return patterns.stream()
                    .filter(pattern -> !NamePatterns.matchAny(allowed, pattern))
                    .map(pattern -> right.equals("write") ? NamePatterns.PUBLISH_ONLY + pattern : pattern)
                    .toList();
        }
    }

    /// @param prefixSource such as [AmqpAdmin#rolePrefix]
    /// @param stations of the imported queues, by [AmqpDefinitions#key]
    RabbitRoles(RabbitExport export, Function<String, RolePrefix> prefixSource, Map<String, String> stations) {
        this.export = export;
        this.prefixSource = prefixSource;
        this.stations = stations;
    }

    /// @param omissions receives what the role lacks
    Role of(String user, List<Omission> omissions) {
        List<RabbitEntry> permissions = entriesOf("permissions", user);
        boolean hasOtherVhosts =
                permissions.stream().anyMatch(permission -> !AmqpDefinitions.isDefault(export.vhostOf(permission)));
        Lists read = new Lists();
        Lists write = new Lists();
        for (RabbitEntry permission : permissions) {
            grant(permission, "read", hasOtherVhosts, read).ifPresent(omissions::add);
            grant(permission, "configure", hasOtherVhosts, write)
                    .filter(_ -> !permission.text("configure").equals(permission.text("write")))
                    .ifPresent(omissions::add);
            grant(permission, "write", hasOtherVhosts, write).ifPresent(omissions::add);
            unbindable(permission, write).ifPresent(omissions::add);
        }
        for (RabbitEntry permission : entriesOf("topic_permissions", user)) {
            restrict(permission, "read", read).ifPresent(omissions::add);
            restrict(permission, "write", write).ifPresent(omissions::add);
        }
        return new Role(read.allowed(), write.allowed(), read.denied(), write.denied());
    }

    private List<RabbitEntry> entriesOf(String section, String user) {
        return export.list(section).stream()
                .filter(entry -> entry.text("user").equals(user))
                .toList();
    }

    /// @param hasOtherVhosts if so, the role cannot deny all virtual hosts but the default one
    private Optional<Omission> grant(RabbitEntry permission, String right, boolean hasOtherVhosts, Lists lists) {
        Scope scope = scopeOf(permission);
        String regex = permission.text(right);
        String limit = right.equals("configure") ? permission.text("write") : regex;
        Optional<List<String>> translated = PermissionRegex.toPatterns(regex);
        Set<Resource> permitted = usable(scope, right, regex);
        if (!limit.equals(regex)) {
            permitted.retainAll(scope.matching(limit));
        }
        if (right.equals("write") && !reachesAllQueues(right, regex)) {
            // In RabbitMQ, writing to a queue only binds it.
            permitted.removeIf(resource -> resource.isQueue() && !lists.isAllowed(resource));
        }
        List<String> forbidden = scope.resources().stream()
                .filter(resource -> !permitted.contains(resource))
                .map(Resource::inRoles)
                .toList();

        List<String> common = intersect(translated, PermissionRegex.toPatterns(limit));
        List<String> patterns = new ArrayList<>();
        // Server-named queues are not in the export, so they need a pattern of their own if a wider one is dropped.
        Stream.concat(
                        common.stream(),
                        Stream.of(SERVER_NAMED_QUEUES).filter(names -> NamePatterns.matchAny(common, names)))
                .map(pattern -> scope.names().prefix() + pattern)
                .filter(pattern -> !(scope.leaks(pattern) && (hasOtherVhosts || !pattern.contains("*"))))
                .forEach(pattern -> addIfSafe(pattern, forbidden, patterns));
        boolean isExact = translated
                .filter(all -> all.stream()
                        .allMatch(pattern ->
                                NamePatterns.matchAny(patterns, scope.names().prefix() + pattern)))
                .isPresent();

        List<String> withNames = new ArrayList<>(patterns);
        permitted.stream()
                .map(Resource::inRoles)
                .filter(name -> !name.contains("*") && !scope.leaks(name))
                .forEach(name -> addIfSafe(name, forbidden, withNames));
        if (right.equals("write") && NamePatterns.matchAny(withNames, "amq.topic")) {
            // It stores the topics that name no other station.
            addIfSafe(TopicRules.DEFAULT_STATION, forbidden, withNames);
        }
        List<String> granted = lists.hasRoom(right, withNames) ? withNames : patterns;
        lists.allow(right, granted);
        if (granted.stream().anyMatch(scope::leaks)) {
            lists.denied().add(scope.names().reserved() + "*");
        }

        List<String> lost = (right.equals("write") ? permitted : scope.matching(regex))
                .stream()
                        .filter(resource -> !NamePatterns.matchAny(granted, resource.inRoles()))
                        .map(resource -> resource.kind() + " " + resource.name())
                        .toList();
        boolean missesNewQueues = reachesAllQueues(right, regex)
                && !NamePatterns.matchAny(granted, scope.names().prefix() + "*");
        if (isExact && lost.isEmpty() && !missesNewQueues) {
            return Optional.empty();
        }
        String user = permission.text("user");
        String reason = reason(
                regex,
                limit,
                isExact,
                translated
                        .filter(all -> hasOtherVhosts && all.stream().anyMatch(scope::leaks))
                        .isPresent());
        return Optional.of(new Omission(
                right + " permission",
                scope.vhost(),
                "of " + user,
                reason
                        + (granted.isEmpty()
                                ? " Nothing is allowed."
                                : " Only part of it is allowed, and new names may not be."),
                "Review the role with stationmaster user info, and extend it with stationmaster user role; the widest pattern is "
                        + scope.names().prefix() + "*",
                lost));
    }

    /// In RabbitMQ, binding a queue needs only `write` on it, and `read` on the exchange.
    private Optional<Omission> unbindable(RabbitEntry permission, Lists write) {
        Scope scope = scopeOf(permission);
        List<String> queues = scope.matching(permission.text("write")).stream()
                .filter(resource -> resource.isQueue() && !write.isAllowed(resource))
                .map(resource -> "queue " + resource.name())
                .toList();
        boolean readsExchanges =
                !scope.matching(permission.text("read")).stream().allMatch(Resource::isQueue);
        return queues.isEmpty() || !readsExchanges || permission.text("write").equals(permission.text("configure"))
                ? Optional.empty()
                : Optional.of(new Omission(
                        "right to bind",
                        scope.vhost(),
                        "of " + permission.text("user"),
                        "Binding a queue needs the right to declare it, but configure is \""
                                + permission.text("configure") + "\".",
                        "If the application binds these queues, allow writing to them with stationmaster user role.",
                        queues));
    }

    private static String reason(String regex, String limit, boolean isExact, boolean leaks) {
        if (isExact) {
            return "Publishing to the default exchange needs the right on each queue, and a role can name only valid station names.";
        }
        if (leaks) {
            return "As a pattern, " + regex + " would also match in every other virtual host.";
        }
        return limit.equals(regex) || isEverything(limit)
                ? "No role pattern is equivalent to " + regex + "."
                : "The right to declare and delete includes publishing, but configure is \"" + regex
                        + "\" and write is \"" + limit + "\".";
    }

    /// In RabbitMQ, who may write to `amq.default` may publish to every queue.
    private static boolean reachesAllQueues(String right, String regex) {
        return right.equals("write")
                && !regex.isEmpty()
                && !RabbitRegex.filter(regex, List.of("amq.default"), name -> name)
                        .orElse(List.of())
                        .isEmpty();
    }

    private static Set<Resource> usable(Scope scope, String right, String regex) {
        Set<Resource> usable = scope.matching(regex);
        if (reachesAllQueues(right, regex)) {
            scope.resources().stream().filter(Resource::isQueue).forEach(usable::add);
        }
        return usable;
    }

    /// The patterns of each side that the other side includes.
    private static List<String> intersect(Optional<List<String>> first, Optional<List<String>> second) {
        List<String> left = first.orElse(List.of());
        List<String> right = second.orElse(List.of());
        return Stream.concat(
                        left.stream().filter(pattern -> NamePatterns.matchAny(right, pattern)),
                        right.stream().filter(pattern -> NamePatterns.matchAny(left, pattern)))
                .toList();
    }

    /// Patterns ignore case and match the names of stations, so one can match more than its expression.
    private static void addIfSafe(String pattern, List<String> forbidden, List<String> patterns) {
        if (!NamePatterns.matchAny(patterns, pattern)
                && UserAdmin.isValidPattern(pattern)
                && forbidden.stream().noneMatch(name -> NamePatterns.matchAny(List.of(pattern), name))) {
            patterns.add(pattern);
        }
    }

    /// A role cannot name routing keys, so the whole exchange is denied.
    private Optional<Omission> restrict(RabbitEntry permission, String right, Lists lists) {
        String regex = permission.text(right);
        if (isEverything(regex)) {
            return Optional.empty();
        }
        Scope scope = scopeOf(permission);
        String exchange = permission.text("exchange");
        lists.denied().add(scope.names().prefix() + inRoles(exchange).replaceAll("[^a-z0-9_.-]+", "*"));
        boolean carriesMqtt =
                exchange.equals("amq.topic") && scope.names().prefix().isEmpty();
        if (carriesMqtt) {
            lists.denied().add("mqtt");
        }
        return Optional.of(new Omission(
                "topic permission",
                scope.vhost(),
                "of " + permission.text("user"),
                "A role cannot limit routing keys to " + regex + ", so the right to " + right
                        + " is denied for the whole exchange"
                        + (carriesMqtt ? " and for the MQTT topics of station mqtt." : "."),
                "To allow all routing keys, remove the denial with stationmaster user role.",
                List.of("exchange " + exchange)));
    }

    private static boolean isEverything(String regex) {
        return PermissionRegex.toPatterns(regex).equals(Optional.of(EVERYTHING));
    }

    private Scope scopeOf(RabbitEntry permission) {
        return scopes.computeIfAbsent(export.vhostOf(permission), vhost -> {
            RolePrefix names = prefixSource.apply(vhost);
            List<Resource> resources = new ArrayList<>();
            for (RabbitEntry queue : export.list("queues", vhost)) {
                String station = stations.get(AmqpDefinitions.key(vhost, queue.text("name")));
                if (station != null) {
                    resources.add(new Resource("queue", queue.text("name"), station));
                }
            }
            Stream.concat(
                            export.list("exchanges", vhost).stream()
                                    .map(exchange -> exchange.text("name"))
                                    .filter(name -> !name.isEmpty() && !name.startsWith("amq.")),
                            BUILT_IN_EXCHANGES.stream())
                    .forEach(name -> resources.add(new Resource("exchange", name, names.prefix() + inRoles(name))));
            return new Scope(vhost, names, resources);
        });
    }

    private static String inRoles(String exchange) {
        return exchange.toLowerCase(Locale.ROOT).replace('#', '.');
    }
}
