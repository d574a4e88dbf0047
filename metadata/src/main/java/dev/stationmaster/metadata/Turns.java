package dev.stationmaster.metadata;

import dev.stationmaster.metadata.PasswordCheck.Caller;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Optional;

/// Work that waits, handed out in turn: one of each address, and within an address one of each name. Who asks much
/// waits for himself alone. Confined to its owner's lock.
final class Turns<T> {
    /// More different passwords for one name at once are guesses, not a person's slips.
    static final int PAIR_MAX = 16;

    /// A whole office of users may come back at once from behind one address.
    static final int ADDRESS_MAX = 1_000;

    static final int WAITING_MAX = 4_000;

    private final LinkedHashMap<String, LinkedHashMap<String, ArrayDeque<T>>> byAddress = new LinkedHashMap<>();
    private int count;

    /// False when too much waits already: of this name from this address, of this address, or of all.
    boolean hasRoom(Caller caller) {
        var names = byAddress.getOrDefault(caller.address(), new LinkedHashMap<>());
        int ofPair = names.getOrDefault(caller.name(), new ArrayDeque<>()).size();
        int ofAddress = names.values().stream().mapToInt(ArrayDeque::size).sum();
        return ofPair < PAIR_MAX && ofAddress < ADDRESS_MAX && count < WAITING_MAX;
    }

    /// False when there is no room.
    boolean offer(Caller caller, T work) {
        if (!hasRoom(caller)) {
            return false;
        }
        var names = byAddress.getOrDefault(caller.address(), new LinkedHashMap<>());
        ArrayDeque<T> pair = names.getOrDefault(caller.name(), new ArrayDeque<>());
        pair.add(work);
        names.putIfAbsent(caller.name(), pair);
        byAddress.putIfAbsent(caller.address(), names);
        count++;
        return true;
    }

    /// The next one; its address and its name go to the end of their rows.
    Optional<T> next() {
        if (count == 0) {
            return Optional.empty();
        }
        var address = byAddress.pollFirstEntry();
        var pair = address.getValue().pollFirstEntry();
        T work = pair.getValue().remove();
        count--;
        if (!pair.getValue().isEmpty()) {
            address.getValue().put(pair.getKey(), pair.getValue());
        }
        if (!address.getValue().isEmpty()) {
            byAddress.put(address.getKey(), address.getValue());
        }
        return Optional.of(work);
    }
}
