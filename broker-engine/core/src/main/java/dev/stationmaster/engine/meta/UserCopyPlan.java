package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.replication.LargeMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Fits the users of the metadata into commands. A user that cannot be copied is left out of the copy, so that an
/// outdated password or role is never kept. Pure.
final class UserCopyPlan {
    /// For the users of one command; the rest is for its other fields.
    static final int BYTES_MAX = LargeMessage.WHOLE_BYTES_MAX - 256;

    private UserCopyPlan() {}

    /// @param omitted names of the users that are in no delta because of their size
    record Deltas(List<UserDelta> deltas, List<String> omitted) {}

    /// @param omitted names of the users that do not fit
    record Whole(List<UserRef> users, List<String> omitted) {}

    /// The steps from `copy` to `wanted`, at least one. Removals come first, then changed users, then new ones: what
    /// revokes access does not wait for what grants it.
    static Deltas deltas(UserTable copy, long version, List<UserRef> wanted) {
        Set<String> kept = new HashSet<>();
        List<String> omitted = new ArrayList<>();
        List<UserRef> put = new ArrayList<>();
        for (UserRef user : wanted) {
            if (user.equals(copy.byName().get(user.name()))) {
                kept.add(user.name());
            } else if (bytes(user) > BYTES_MAX) {
                omitted.add(user.name());
            } else {
                kept.add(user.name());
                put.add(user);
            }
        }
        put.sort(Comparator.comparing(user -> !copy.byName().containsKey(user.name())));
        Steps steps = new Steps(copy.revision(), version);
        copy.byName().keySet().stream().filter(name -> !kept.contains(name)).forEach(steps::remove);
        put.forEach(steps::put);
        return new Deltas(steps.finish(), omitted);
    }

    /// As many users as one command holds, for the base feature level: root, then those that are in the copy already,
    /// then new ones, each from small to large.
    static Whole whole(UserTable copy, List<UserRef> wanted) {
        record Sized(UserRef user, int bytes) {}
        List<Sized> byPriority = wanted.stream()
                .map(user -> new Sized(user, bytes(user)))
                .sorted(Comparator.comparing((Sized one) -> !one.user().type().equals("root"))
                        .thenComparing(
                                one -> !copy.byName().containsKey(one.user().name()))
                        .thenComparingInt(Sized::bytes))
                .toList();
        List<UserRef> users = new ArrayList<>();
        List<String> omitted = new ArrayList<>();
        int free = BYTES_MAX;
        for (Sized one : byPriority) {
            if (one.bytes() <= free) {
                free -= one.bytes();
                users.add(one.user());
            } else {
                omitted.add(one.user().name());
            }
        }
        return new Whole(users, omitted);
    }

    /// As an element of a JSON array, with its comma.
    private static int bytes(Object value) {
        return MetaCodec.JSON.writeValueAsBytes(value).length + 1;
    }

    private static final class Steps {
        private final long firstRevision;
        private final long version;
        private final List<UserDelta> deltas = new ArrayList<>();
        private final List<String> removed = new ArrayList<>();
        private final List<UserRef> put = new ArrayList<>();
        private int usedBytes;

        Steps(long firstRevision, long version) {
            this.firstRevision = firstRevision;
            this.version = version;
        }

        void remove(String name) {
            reserve(bytes(name));
            removed.add(name);
        }

        void put(UserRef user) {
            reserve(bytes(user));
            put.add(user);
        }

        List<UserDelta> finish() {
            close(true);
            return deltas;
        }

        private void reserve(int bytes) {
            if (usedBytes + bytes > BYTES_MAX) {
                close(false);
            }
            usedBytes += bytes;
        }

        private void close(boolean last) {
            deltas.add(new UserDelta(firstRevision + deltas.size(), version, last, removed, put));
            removed.clear();
            put.clear();
            usedBytes = 0;
        }
    }
}
