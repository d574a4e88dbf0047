package dev.stationmaster.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownUsersTest {
    private UserStore stored = MetadataStores.inMemory().users();
    private final List<String> changed = new ArrayList<>();
    private boolean isAway;

    private UserStore sometimesAway() {
        return (UserStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {UserStore.class}, (_, method, values) -> {
                    if (isAway) {
                        throw new MetadataException(MetadataException.Kind.UNAVAILABLE, "away", new IOException());
                    }
                    return method.invoke(stored, values);
                });
    }

    @Test
    void whoWasKnownGoesOnWhileTheDatabaseIsAwayAndNobodyElse() {
        KnownUsers known = new KnownUsers(sometimesAway(), changed::add);
        stored.create(User.create("ann", User.UserType.MANAGEMENT, "hash"));
        isAway = true;
        assertThatThrownBy(() -> known.findOrLook("ann", _ -> true)).isInstanceOf(MetadataException.class);
        isAway = false;
        assertThat(known.findOrLook("ann", _ -> true)).isPresent();

        isAway = true;
        known.maybeLook();
        assertThat(known.findOrLook("ann", _ -> true)).isPresent();
        assertThat(known.findOrLook("ben", _ -> true)).isEmpty();

        isAway = false;
        stored.remove("ann");
        known.maybeLook();
        assertThat(known.find("ann")).isEmpty();
        assertThat(changed).containsExactly("ann");
    }

    @Test
    void whoWasKnownLogsInWhileTheDatabaseIsAway() {
        KnownUsers known = new KnownUsers(sometimesAway(), changed::add);
        stored.create(User.create("ann", User.UserType.MANAGEMENT, PasswordHash.of("her password")));
        known.look();
        isAway = true;
        AdminTokens tokens = new AdminTokens("a".repeat(64), "b".repeat(64), Clock.systemUTC());
        try (Passwords passwords = new Passwords(known, "", Clock.systemUTC())) {
            UserLogin login = new UserLogin(sometimesAway(), passwords, tokens, known);
            String refreshToken = login.login("10.0.0.7", "ann", "her password").refreshToken();
            assertThat(login.refresh(refreshToken).user().name()).isEqualTo("ann");
            assertThatThrownBy(() -> login.login("10.0.0.7", "ann", "a guess")).isInstanceOf(Refusal.class);
            assertThatThrownBy(() -> login.login("10.0.0.7", "ben", "a guess")).isInstanceOf(Refusal.class);
        }
    }

    @Test
    void followsAnOlderDatabaseAndDoesNotTakeTheNodesHigherVersionAsConfirmation() {
        KnownUsers known = new KnownUsers(sometimesAway(), changed::add);
        stored.create(User.create("ann", User.UserType.MANAGEMENT, "hash"));
        long onNodes = known.look();

        stored = MetadataStores.inMemory().users();
        long version = known.look();

        assertThat(known.find("ann")).isEmpty();
        assertThat(known.isContainedIn(version, onNodes)).isFalse();
        stored.advancePast(onNodes);
        assertThat(known.isContainedIn(version, stored.version())).isTrue();
    }
}
