package dev.stationmaster.engine.meta;

import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The meta group's copy of the users. Immutable.
///
/// @param version of the users in the metadata that was last copied to the end; 0 before the first copy
/// @param revision counts changes of this table above the base feature level; a [UserDelta] applies to one revision
record UserTable(long version, long revision, NavigableMap<String, UserRef> byName) {
    static final UserTable EMPTY = new UserTable(0, 0, Collections.emptyNavigableMap());

    static UserTable of(long version, long revision, Collection<UserRef> users) {
        NavigableMap<String, UserRef> byName = new TreeMap<>();
        users.forEach(user -> byName.put(user.name(), user));
        return new UserTable(version, revision, Collections.unmodifiableNavigableMap(byName));
    }

    boolean accepts(UserDelta delta) {
        return delta.baseRevision() == revision && delta.version() >= version;
    }

    UserTable with(UserDelta delta) {
        NavigableMap<String, UserRef> changed = new TreeMap<>(byName);
        delta.removed().forEach(changed::remove);
        delta.put().forEach(user -> changed.put(user.name(), user));
        return new UserTable(
                delta.last() ? delta.version() : version, revision + 1, Collections.unmodifiableNavigableMap(changed));
    }
}
