package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UserCopierTest {
    private final MetaWorld world = new MetaWorld();
    private final UserStore users = MetadataStores.inMemory().users();
    private final UserCopier copier = newLeader();

    @BeforeEach
    void addSmallUsers() {
        users.create(User.create("root", User.UserType.ROOT, "hash"));
        users.create(User.create("leaver", User.UserType.APPLICATION, "hash"));
        users.create(User.create("stayer", User.UserType.APPLICATION, "old"));
        copier.look();
    }

    @Test
    void removalAndNewPasswordArriveWhenAllUsersExceedOneEntry() {
        world.raiseLevel();
        addTeams(12);
        revoke();
        copier.look();

        assertRevoked();
        assertComplete();
    }

    @Test
    void onlyTheDifferenceIsSent() {
        world.raiseLevel();
        addTeams(7);
        copier.look();
        world.applied.clear();
        newLeader().look();
        assertThat(world.applied).isEmpty();

        revoke();
        copier.look();
        assertThat(world.applied)
                .singleElement()
                .satisfies(command -> assertThat(MetaCodec.encode(command)).hasSizeLessThan(500));
        assertRevoked();
    }

    @Test
    void interruptedCopyRevokesFirstIsReportedAndResumes() {
        world.raiseLevel();
        long before = world.directory.usersVersion();
        addTeams(12);
        revoke();
        world.applied.clear();
        world.lost = _ -> !world.applied.isEmpty();
        copier.look();

        assertRevoked();
        assertThat(world.directory.usersVersion()).isEqualTo(before);
        assertThat(world.problems.all()).singleElement().asString().contains("have not been replicated to the nodes");

        world.lost = _ -> false;
        copier.look();
        assertComplete();
    }

    @Test
    void lateDeltaOfAnEarlierLeaderIsRefused() {
        world.raiseLevel();
        UserRef leaver = world.directory.user("leaver");
        UserDelta late =
                new UserDelta(world.directory.userTable().revision(), Long.MAX_VALUE, true, List.of(), List.of(leaver));
        revoke();
        copier.look();

        assertThat(world.changes.changeUsers(late).join()).isInstanceOf(MetaClient.Result.Failed.class);
        assertRevoked();
    }

    @Test
    void baseLevelLeavesOutNewUsersThatDoNotFitUntilTheLevelIsRaised() {
        addTeams(5);
        copier.look();
        assertComplete();
        users.create(User.create("late", User.UserType.APPLICATION, "hash").withPermissions(role(190)));
        revoke();
        copier.look();

        assertRevoked();
        assertThat(world.applied).hasOnlyElementsOfType(MetaCommand.PutUsers.class);
        assertThat(world.directory.user("late")).isNull();
        assertThat(world.directory.users()).hasSize(7);
        assertThat(world.problems.all()).singleElement().asString().contains("cannot log in", "late", "level 1");

        world.raiseLevel();
        copier.look();
        assertComplete();
    }

    /// The management API accepts no such role; the database does.
    @Test
    void userAboveOneEntryLosesAccessAndHoldsUpNoOther() {
        world.raiseLevel();
        users.setPermissions("leaver", role(1_200));
        users.setPasswordHash("stayer", "new");
        copier.look();

        assertRevoked();
        assertThat(world.problems.all()).singleElement().asString().contains("leaver", "remove patterns");
    }

    private UserCopier newLeader() {
        return new UserCopier(users, world.directory, world.features, world.changes, world.problems);
    }

    /// Each with the largest role that the management API accepts.
    private void addTeams(int count) {
        for (int i = 0; i < count; i++) {
            users.create(
                    User.create("a-team" + i, User.UserType.APPLICATION, "hash").withPermissions(role(200)));
        }
    }

    private static Optional<Permissions> role(int patterns) {
        List<String> list =
                IntStream.range(0, patterns).mapToObj("%0120d"::formatted).toList();
        return Optional.of(new Permissions(list, list, list, list));
    }

    private void revoke() {
        users.remove("leaver");
        users.setPasswordHash("stayer", "new");
    }

    private void assertRevoked() {
        assertThat(world.directory.user("leaver")).isNull();
        assertThat(world.directory.user("stayer").passwordHash()).isEqualTo("new");
    }

    private void assertComplete() {
        assertThat(world.directory.users().stream().map(UserRef::name))
                .containsExactlyElementsOf(users.all().stream().map(User::name).toList());
        assertThat(world.directory.usersVersion()).isEqualTo(users.version());
        assertThat(world.problems.all()).isEmpty();
    }
}
