package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.contract.ClusterDefinitions.UserDefinition;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.metadata.ImportedHash;
import dev.stationmaster.metadata.PasswordRule;
import dev.stationmaster.metadata.User;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Plans the import of RabbitMQ's users as application users. The role of an existing user is never changed.
record RabbitUsers(RabbitExport export, UserDefinitions users, RabbitRoles roles, DefinitionsPlan plan) {
    private static final String KIND = "user";
    private static final Map<String, String> ALGORITHMS = Map.of(
            "rabbit_password_hashing_sha256",
            "SHA-256",
            "rabbit_password_hashing_sha512",
            "SHA-512",
            "rabbit_password_hashing_md5",
            "MD5");
    private static final Set<String> CONSOLE_TAGS = Set.of("administrator", "monitoring", "policymaker", "management");

    void planAll() {
        Set<String> names = new HashSet<>();
        Set<String> lowerCaseNames = new HashSet<>();
        for (RabbitEntry user : export.list("users")) {
            String name = user.text("name");
            names.add(name);
            if (name.equalsIgnoreCase("guest")) {
                plan.omit(
                        KIND,
                        null,
                        name,
                        "Its default password is public, and here it could also log in from other machines.",
                        "If an application needs it, run: stationmaster user add guest --new-password guest --allow-short-password");
            } else if (!lowerCaseNames.add(name.toLowerCase(Locale.ROOT))) {
                plan.omit(
                        KIND,
                        null,
                        name,
                        "An earlier user has the same name in lower case.",
                        "Rename it in the file and in its applications.");
            } else {
                planUser(name, user);
            }
        }
        Stream.concat(export.list("permissions").stream(), export.list("topic_permissions").stream())
                .filter(permission -> !names.contains(permission.text("user")))
                .forEach(permission -> plan.omit(
                        "permission",
                        export.vhostOf(permission),
                        "of " + permission.text("user"),
                        "The file does not define this user.",
                        "Set the role with: stationmaster user role"));
    }

    private void planUser(String original, RabbitEntry entry) {
        String name = original.toLowerCase(Locale.ROOT);
        List<Omission> omissions = new ArrayList<>();
        Role role = roles.of(original, omissions);
        Optional<User> current = users.store().byName(name);
        if (current.map(DefinitionsExport::of)
                .filter(user -> user.kind() != UserKind.APPLICATION || !role.equals(user.role()))
                .isPresent()) {
            plan.omit(
                    KIND,
                    null,
                    original,
                    "User " + name + " exists with other permissions, and is left unchanged.",
                    "Change it with stationmaster user role, or delete it and apply the file again.");
            return;
        }
        boolean hasPassword =
                current.filter(user -> !user.passwordHash().isEmpty()).isPresent();
        Optional<Supplier<String>> hash = hasPassword ? Optional.empty() : hashOf(name, entry, omissions);
        UserDefinition wanted = UserDefinition.builder(name)
                .kind(UserKind.APPLICATION)
                .role(role)
                .build();
        if (!plan.planOrOmit(
                KIND,
                null,
                original,
                "Correct it in the file and in its applications, or create it with stationmaster user add.",
                () -> users.plan(name, wanted, hash, plan))) {
            return;
        }
        omissions.forEach(plan::omit);
        if (!name.equals(original)) {
            plan.note("User " + original + " must log in as " + name + ": user names are in lower case.");
        }
        if (entry.tags("tags").stream().anyMatch(CONSOLE_TAGS::contains)) {
            plan.omit(
                    "tags",
                    null,
                    "of " + original,
                    "It is imported as an application user, which cannot log in to the console or the management API.",
                    "Give each person a user with: stationmaster user add NAME --kind management");
        }
        if (!entry.json().path("limits").isEmpty()) {
            plan.omit(
                    "limits",
                    null,
                    "of " + original,
                    "A user has no limits on connections and channels.",
                    "Only the limits of the cluster apply.");
        }
    }

    private Optional<Supplier<String>> hashOf(String name, RabbitEntry entry, List<Omission> omissions) {
        Optional<String> password = entry.optionalText("password");
        String hash = entry.optionalText("password_hash").orElse("");
        String reason;
        boolean needsOption = false;
        if (password.isPresent()) {
            Optional<String> fault = PasswordRule.fault(password.get(), users.allowsShortPasswords());
            if (fault.isEmpty()) {
                return Optional.of(users.hashOf(password.get()));
            }
            reason = "It is refused: " + fault.get() + ".";
            needsOption = PasswordRule.fault(password.get(), true).isEmpty();
        } else if (hash.isEmpty()) {
            reason = "The export has none, and other ways to log in are not supported.";
        } else {
            try {
                ImportedHash imported = new ImportedHash(algorithmOf(entry, hash), hash);
                if (users.allowsShortPasswords()) {
                    return Optional.of(imported::toStored);
                }
                reason = "Its hash does not show whether it has the minimum length.";
                needsOption = true;
            } catch (IllegalArgumentException e) {
                reason = "Its hash cannot be used: " + e.getMessage() + ".";
            }
        }
        String advice = "The user cannot log in until you "
                + (needsOption ? "apply the file with --allow-short-passwords, or " : "")
                + "run: stationmaster user passwd " + name;
        omissions.add(new Omission("password", null, "of " + name, reason, advice, List.of()));
        return Optional.empty();
    }

    /// Exports before RabbitMQ 3.6, and files written by hand, do not name it. It then follows from the length.
    private static String algorithmOf(RabbitEntry user, String base64) {
        return user.optionalText("hashing_algorithm")
                .map(module -> Optional.ofNullable(ALGORITHMS.get(module))
                        .orElseThrow(() -> new IllegalArgumentException("unknown algorithm " + module)))
                .orElse(
                        switch (base64.length()) {
                            case 28 -> "MD5";
                            case 92 -> "SHA-512";
                            default -> "SHA-256";
                        });
    }
}
