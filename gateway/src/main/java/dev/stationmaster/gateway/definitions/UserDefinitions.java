package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.UserDefinition;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.PasswordRule;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Plans the changes to users.
///
/// @param caller becomes the owner of new users
record UserDefinitions(UserAdmin admin, UserStore store, Rights caller, boolean allowsShortPasswords) {

    private static final String KIND = "user";
    private static final String FULL_ACCESS = "full access";
    private static final String PASSWORD_DETAIL = "password: from the file";

    void plan(@Nullable List<UserDefinition> definitions, DefinitionsPlan plan) {
        List<String> withoutPassword = new ArrayList<>();
        DefinitionsPlan.byName(KIND, definitions, UserDefinition::name)
                .forEach((name, wanted) -> DefinitionsPlan.validate(KIND, name, () -> {
                    Optional<Supplier<String>> hash =
                            Optional.ofNullable(wanted.password()).map(this::hashOf);
                    if (plan(name, wanted, hash, plan) && hash.isEmpty()) {
                        withoutPassword.add(name);
                    }
                }));
        if (!withoutPassword.isEmpty()) {
            plan.note("New users have no password until root sets one: " + String.join(", ", withoutPassword) + ".");
        }
    }

    /// Hashing is slow, so it is left to the step that stores the hash.
    ///
    /// @throws Refusal if the password is not allowed
    Supplier<String> hashOf(String password) {
        PasswordRule.fault(password, allowsShortPasswords).ifPresent(fault -> {
            boolean isOnlyShort = PasswordRule.fault(password, true).isEmpty();
            throw Refusal.invalid(fault + (isOnlyShort ? "; --allow-short-passwords accepts it" : ""));
        });
        return () -> PasswordHash.of(password);
    }

    /// @param name in lower case
    /// @param hash of the password, for a user that has none
    /// @return whether the user is new
    /// @throws Refusal if the definition is invalid
    boolean plan(String name, UserDefinition wanted, Optional<Supplier<String>> hash, DefinitionsPlan plan) {
        Optional<User> current = store.byName(name);
        UserKind kind = wanted.kind() == null
                        && current.filter(UserDefinitions::isManagement).isPresent()
                ? UserKind.MANAGEMENT
                : wanted.kind();
        UserRequest request =
                UserRequest.builder(name).kind(kind).role(wanted.role()).build();
        String description = Objects.requireNonNullElse(wanted.description(), "");
        User user = UserAdmin.validate(request, new User.Profile("", "", "", caller.user(), description));
        checkAccess(wanted, current.isEmpty());
        if (current.isPresent()) {
            planUpdate(current.get(), wanted, hash, plan);
            return false;
        }
        List<String> details = new ArrayList<>(details(user));
        hash.ifPresent(_ -> details.add(PASSWORD_DETAIL));
        plan.create(
                KIND,
                name,
                details,
                () -> admin.restore(List.of(
                        User.create(name, user.type(), hash.map(Supplier::get).orElse(""))
                                .withProfile(user.profile())
                                .withPermissions(user.permissions()))));
        return true;
    }

    private static boolean isManagement(User user) {
        return user.type() == User.UserType.MANAGEMENT;
    }

    /// A forgotten role must not grant everything.
    private static void checkAccess(UserDefinition wanted, boolean isNew) {
        boolean hasFullAccess = Boolean.TRUE.equals(wanted.fullAccess());
        if (hasFullAccess && wanted.role() != null) {
            throw Refusal.invalid("fullAccess cannot be combined with a role");
        }
        if (!hasFullAccess && wanted.role() == null && (isNew || wanted.fullAccess() != null)) {
            throw Refusal.invalid("specify a role, or \"fullAccess\": true");
        }
    }

    private static List<String> details(User user) {
        UserDefinition definition = DefinitionsExport.of(user);
        return List.of(
                "kind: " + UserKind.valueOf(user.type().name()).word(),
                "role: " + Json.mapper().writeValueAsString(access(definition)));
    }

    /// Null if the definition does not specify it.
    private static @Nullable Object access(UserDefinition definition) {
        return Boolean.TRUE.equals(definition.fullAccess()) ? FULL_ACCESS : definition.role();
    }

    private void planUpdate(User user, UserDefinition wanted, Optional<Supplier<String>> hash, DefinitionsPlan plan) {
        if (user.type() == User.UserType.ROOT) {
            throw Refusal.invalid("the root user cannot be changed by definitions");
        }
        UserDefinition current = DefinitionsExport.of(user);
        List<String> details = new ArrayList<>();
        if (DefinitionsPlan.compare(details, "kind", current.kind(), wanted.kind())) {
            throw Refusal.invalid("an existing user cannot change " + details.getFirst());
        }
        boolean changesRole = DefinitionsPlan.compare(details, "role", access(current), access(wanted));
        DefinitionsPlan.compare(details, "description", current.description(), wanted.description());
        boolean needsPassword = hash.isPresent() && user.passwordHash().isEmpty();
        boolean setsPassword = needsPassword && caller.kind() == UserKind.ROOT;
        if (setsPassword) {
            details.add(PASSWORD_DETAIL);
        } else if (needsPassword) {
            plan.note("User " + user.name() + " still has no password: only root sets that of an existing user.");
        }
        User.Profile old = user.profile();
        User.Profile profile = new User.Profile(
                old.fullName(),
                old.team(),
                old.position(),
                old.owner(),
                Objects.requireNonNullElse(wanted.description(), old.description()));
        plan.update(KIND, user.name(), details, () -> {
            store.setProfile(user.name(), profile);
            if (changesRole) {
                admin.setRole(user.name(), Optional.ofNullable(wanted.role()));
            }
            if (setsPassword) {
                admin.setPasswordHash(user.name(), hash.orElseThrow().get());
            }
        });
    }
}
