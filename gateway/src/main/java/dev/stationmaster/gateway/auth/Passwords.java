package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.PasswordCheck;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.User;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Compares passwords with those of the users in the metadata, for the logins of both APIs, and holds off who
/// guesses at either. Thread-safe; a call waits for its turn, which the wrong passwords of others do not put off.
public final class Passwords implements AutoCloseable {
    /// Longer ones are not kept in mind for a stranger.
    private static final int NAME_LENGTH_MAX = 128;

    /// While so many invented names wait for their refusal, further ones are not worth a question to the database.
    private static final int INVENTED_MAX = 8;

    private final KnownUsers users;
    private final PasswordCheck check = new PasswordCheck();
    private final Throttle throttle;
    private final String tokenHash;
    private final AtomicInteger invented = new AtomicInteger();

    /// @param token the cluster's connection token, `""` where none is known
    public Passwords(KnownUsers users, String token, Clock clock) {
        this.tokenHash = token.isEmpty() ? "" : PasswordHash.of(token);
        this.users = users;
        this.throttle = new Throttle(clock);
    }

    /// The user of that name with that password; empty when there is none, whatever the reason.
    ///
    /// @param address of the caller
    /// @throws dev.stationmaster.gateway.Refusal `TOO_OFTEN` after several wrong ones
    /// @throws dev.stationmaster.metadata.MetadataException when the users cannot be read
    Optional<User> match(String address, String name, String password) {
        return match(address, name, password, User::passwordHash);
    }

    /// Whether that is not the connection token, or the name no user's. A gateway that was told none cannot know.
    boolean refusesToken(String address, String name, String token) {
        return !tokenHash.isEmpty()
                && match(address, name, token, _ -> tokenHash).isEmpty();
    }

    private Optional<User> match(String address, String name, String password, Function<User, String> hashOf) {
        if (name.length() > NAME_LENGTH_MAX
                || (invented.get() >= INVENTED_MAX && users.find(name).isEmpty())) {
            return Optional.empty();
        }
        throttle.check(address, name);
        Optional<User> user =
                users.read(name).filter(found -> !hashOf.apply(found).isEmpty());
        // An unknown name costs the same time as a wrong password, so that names cannot be told apart.
        String hash = user.map(hashOf).orElse(PasswordHash.DUMMY);
        CompletableFuture<Boolean> right = new CompletableFuture<>();
        if (user.isEmpty()) {
            invented.incrementAndGet();
            var _ = right.thenRun(invented::decrementAndGet);
        }
        // Invented names share one turn, or they would stand in hundreds before a user at the same address.
        check.check(
                new PasswordCheck.Caller(address, user.isPresent() ? name : ""),
                hash,
                user.isPresent() ? password : name + " " + password,
                right::complete);
        if (!right.join() || user.isEmpty()) {
            throttle.failed(address, name);
            return Optional.empty();
        }
        throttle.succeeded(address, name);
        return user;
    }

    @Override
    public void close() {
        check.close();
    }
}
