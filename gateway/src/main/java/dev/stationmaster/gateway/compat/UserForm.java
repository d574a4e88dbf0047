package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.auth.KnownUser;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.metadata.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// A user as older clients know him.
///
/// @param password always `""`
/// @param roles his own id where he has a role
/// @param brokerConnectionCreds for a new application the connection token, where there is one; else a password that
///     was made for him just now, or `""`
@JsonNaming(SnakeCaseStrategy.class)
public record UserForm(
        int id,
        String username,
        String password,
        String userType,
        boolean alreadyLoggedIn,
        String createdAt,
        int avatarId,
        String fullName,
        boolean subscription,
        boolean skipGetStarted,
        String tenantName,
        boolean pending,
        String position,
        String team,
        String owner,
        String description,
        String lastLogin,
        Patterns permissions,
        List<Integer> roles,
        String brokerConnectionCreds) {
    /// In a request any list that is there, an empty one too, makes a role.
    @JsonNaming(SnakeCaseStrategy.class)
    public record Patterns(
            @Nullable List<String> allowReadPermissions,
            @Nullable List<String> allowWritePermissions,
            @Nullable List<String> denyReadPermissions,
            @Nullable List<String> denyWritePermissions) {
        public Optional<Role> role() {
            return equals(new Patterns(null, null, null, null))
                    ? Optional.empty()
                    : Optional.of(new Role(
                            orNone(allowReadPermissions),
                            orNone(allowWritePermissions),
                            orNone(denyReadPermissions),
                            orNone(denyWritePermissions)));
        }

        private static List<String> orNone(@Nullable List<String> patterns) {
            return patterns == null ? List.of() : patterns;
        }
    }

    /// `getAllUsers`; root is among those of the management.
    @JsonNaming(SnakeCaseStrategy.class)
    public record All(List<UserForm> applicationUsers, List<UserForm> managementUsers) {
        public static All of(List<User> users) {
            List<UserForm> applications = new ArrayList<>();
            List<UserForm> people = new ArrayList<>();
            users.forEach(user ->
                    (user.type() == User.UserType.APPLICATION ? applications : people).add(UserForm.of(user, "")));
            return new All(applications, people);
        }
    }

    /// Body of `addUser`.
    @JsonNaming(SnakeCaseStrategy.class)
    public record Add(
            String username,
            String userType,
            @Nullable String password,
            @Nullable String fullName,
            @Nullable String team,
            @Nullable String position,
            @Nullable String description,
            @Nullable List<String> allowReadPermissions,
            @Nullable List<String> allowWritePermissions,
            @Nullable List<String> denyReadPermissions,
            @Nullable List<String> denyWritePermissions) {}

    /// Body of `updatePermissions`.
    @JsonNaming(SnakeCaseStrategy.class)
    public record Update(
            String username,
            @Nullable List<String> allowReadPermissions,
            @Nullable List<String> allowWritePermissions,
            @Nullable List<String> denyReadPermissions,
            @Nullable List<String> denyWritePermissions) {}

    /// Body of `removeUser`.
    public record Remove(String username) {}

    public static UserForm of(User user, String madePassword) {
        Rights rights = KnownUser.of(user).rights();
        Role role = Objects.requireNonNullElse(rights.role(), Role.NOTHING);
        User.Profile profile = user.profile();
        return new UserForm(
                user.id(),
                user.name(),
                "",
                rights.kind().word(),
                user.alreadyLoggedIn(),
                StationForms.time(user.createdAt()),
                user.avatarId(),
                profile.fullName(),
                false,
                user.skipGetStarted(),
                "$memphis",
                false,
                profile.position(),
                profile.team(),
                profile.owner(),
                profile.description(),
                StationForms.time(user.lastLogin()),
                new Patterns(role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite()),
                rights.role() == null ? List.of() : List.of(user.id()),
                madePassword);
    }
}
