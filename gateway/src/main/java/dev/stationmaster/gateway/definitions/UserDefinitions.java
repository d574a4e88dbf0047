package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.UserDefinition;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Plans the changes to users.
///
/// @param caller becomes the owner of new users
record UserDefinitions(UserAdmin admin, UserStore store, String caller) {

    private static final String KIND = "user";
    private static final String FULL_ACCESS = "full access";

    void plan(@Nullable List<UserDefinition> definitions, DefinitionsPlan plan) {
        List<String> created = new ArrayList<>();
        DefinitionsPlan.byName(KIND, definitions, UserDefinition::name)
                .forEach((name, wanted) -> DefinitionsPlan.validate(KIND, name, () -> {
                    Optional<User> current = store.byName(name);
                    UserKind kind = wanted.kind() == null
                                    && current.filter(UserDefinitions::isManagement)
                                            .isPresent()
                            ? UserKind.MANAGEMENT
                            : wanted.kind();
                    UserRequest request = new UserRequest(name, kind, null, wanted.role(), null);
                    String description = Objects.requireNonNullElse(wanted.description(), "");
                    User user = UserAdmin.validate(request, new User.Profile("", "", "", caller, description));
                    checkAccess(wanted, current.isEmpty());
                    if (current.isPresent()) {
                        planUpdate(current.get(), wanted, plan);
                    } else {
                        created.add(name);
                        plan.create(KIND, name, details(user), () -> admin.restore(List.of(user)));
                    }
                }));
        if (!created.isEmpty()) {
            plan.note("New users have no password until root sets one: " + String.join(", ", created) + ".");
        }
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

    private void planUpdate(User user, UserDefinition wanted, DefinitionsPlan plan) {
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
        });
    }
}
