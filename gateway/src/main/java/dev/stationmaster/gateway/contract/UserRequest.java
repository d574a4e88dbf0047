package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/users`.
///
/// @param kind `application`, which null means too, or `management`
/// @param password 8 to 256 bytes; null to have one made
/// @param role null for who may do everything with every station
/// @param allowShortPassword true to accept a password of 1 to 7 bytes
public record UserRequest(
        @Nullable String name,
        @Nullable UserKind kind,
        @Nullable String password,
        @Nullable Role role,
        @Nullable String description,
        @Nullable Boolean allowShortPassword) {
    public UserRequest(
            @Nullable String name,
            @Nullable UserKind kind,
            @Nullable String password,
            @Nullable Role role,
            @Nullable String description) {
        this(name, kind, password, role, description, null);
    }

    public static Builder builder(String name) {
        return new Builder(name);
    }

    public static final class Builder {
        private final String name;
        private @Nullable UserKind kind;
        private @Nullable String password;
        private @Nullable Role role;
        private @Nullable String description;
        private @Nullable Boolean allowShortPassword;

        private Builder(String name) {
            this.name = name;
        }

        public Builder kind(@Nullable UserKind value) {
            kind = value;
            return this;
        }

        public Builder password(@Nullable String value) {
            password = value;
            return this;
        }

        public Builder role(@Nullable Role value) {
            role = value;
            return this;
        }

        public Builder description(@Nullable String value) {
            description = value;
            return this;
        }

        public Builder allowShortPassword(@Nullable Boolean value) {
            allowShortPassword = value;
            return this;
        }

        public UserRequest build() {
            return new UserRequest(name, kind, password, role, description, allowShortPassword);
        }
    }

    /// Body of `POST /api/console/users/{name}/password`.
    ///
    /// @param password null to have one made
    /// @param allowShortPassword true to accept a password of 1 to 7 bytes; not for root
    public record Password(
            @Nullable String password, @Nullable Boolean allowShortPassword) {
        public Password(@Nullable String password) {
            this(password, null);
        }

        public static Builder builder() {
            return new Builder();
        }

        public static final class Builder {
            private @Nullable String password;
            private @Nullable Boolean allowShortPassword;

            private Builder() {}

            public Builder password(@Nullable String value) {
                password = value;
                return this;
            }

            public Builder allowShortPassword(@Nullable Boolean value) {
                allowShortPassword = value;
                return this;
            }

            public Password build() {
                return new Password(password, allowShortPassword);
            }
        }
    }

    /// @param password the one that was made, told this once; null where the caller gave it
    public record Done(String name, @Nullable String password) {}
}
