package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This gateway's copy of the users, so that no call waits for the metadata: while that is away, what was known last
/// counts. Thread-safe.
public final class KnownUsers {
    private static final Logger log = LoggerFactory.getLogger(KnownUsers.class);

    private final UserStore store;
    private final Consumer<String> onChanged;
    /// All three are written with the lock of this, and read by every call.
    private volatile Map<String, KnownUser> users = Map.of();
    private volatile Map<String, User> rows = Map.of();
    private volatile long version = -1;

    /// @param onChanged told the name of who was removed, or has another password or role
    public KnownUsers(UserStore store, Consumer<String> onChanged) {
        this.store = store;
        this.onChanged = onChanged;
    }

    /// Never blocks.
    public Optional<KnownUser> find(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /// Asks the metadata where the copy has no such user: he may be new.
    ///
    /// @throws MetadataException when it is away and never was read
    public Optional<KnownUser> findOrLook(String name, Predicate<KnownUser> wanted) {
        return find(name).filter(wanted).or(() -> {
            if (version < 0) {
                look();
            } else {
                maybeLook();
            }
            return find(name).filter(wanted);
        });
    }

    /// As the metadata has him now, or had him last where it is away.
    ///
    /// @throws MetadataException when it is away and never was read
    Optional<User> read(String name) {
        try {
            return store.byName(name);
        } catch (MetadataException e) {
            if (!e.isTemporary() || version < 0) {
                throw e;
            }
            return Optional.ofNullable(rows.get(name));
        }
    }

    /// For changes that were made elsewhere.
    public void maybeLook() {
        try {
            look();
        } catch (MetadataException e) {
            log.debug("Failed to check for user changes: {}", e.toString());
        } catch (RuntimeException e) {
            log.error("Failed to check for user changes", e);
        }
    }

    /// When it returns, every change that was stored before counts here.
    ///
    /// @return the version of the users
    public long look() {
        if (store.version() != version) {
            reload();
        }
        return version;
    }

    /// Whether a node's copy of the users contains the given version of this database.
    public boolean isContainedIn(long wanted, long nodeVersion) {
        return nodeVersion == wanted || (nodeVersion > wanted && store.hasIssued(nodeVersion));
    }

    /// Reads under the lock, so a lower version is that of an older database and not of a delayed read.
    private synchronized void reload() {
        UserStore.Snapshot snapshot = store.snapshot();
        if (snapshot.version() == version) {
            return;
        }
        Map<String, KnownUser> before = users;
        rows = snapshot.users().stream().collect(Collectors.toUnmodifiableMap(User::name, user -> user));
        users = snapshot.users().stream().collect(Collectors.toUnmodifiableMap(User::name, KnownUser::of));
        before.forEach((name, user) -> {
            if (!user.equals(users.get(name))) {
                onChanged.accept(name);
            }
        });
        version = snapshot.version();
    }
}
