package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.meta.UserRef;
import org.jspecify.annotations.Nullable;

/// What became of an attempt to log in.
public sealed interface Verdict {
    /// @param user name that authenticated, `""` when authentication is off
    /// @param internal whether it is the product itself
    /// @param space the subjects that the user sees
    /// @param known a user of a cluster as he was at that moment, else null
    record Granted(
            String user,
            Permissions permissions,
            boolean internal,
            SubjectSpace space,
            @Nullable UserRef known) implements Verdict {
        public Granted(UserRef known, Permissions permissions) {
            this(known.name(), permissions, false, SubjectSpace.ALONE, known);
        }

        public Granted(String user, Permissions permissions, boolean internal, SubjectSpace space) {
            this(user, permissions, internal, space, null);
        }

        public Granted(String user, Permissions permissions, boolean internal) {
            this(user, permissions, internal, SubjectSpace.ALONE);
        }
    }

    /// @param reason for our log only, never for the client
    /// @param user `""` unless the name is that of an existing user
    record Denied(String reason, LoginFailure failure, String user) implements Verdict {
        /// For invalid credentials of no known user.
        public Denied(String reason) {
            this(reason, LoginFailure.INVALID_CREDENTIALS, "");
        }
    }
}
