package dev.stationmaster.engine.simulation.disk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A directory. After a power loss a prefix of its unflushed changes is kept, whatever other directories keep.
final class DirectoryInode implements Inode {
    private final Map<String, Inode> current = new TreeMap<>();
    private final Map<String, Inode> durable = new TreeMap<>();

    /// The entries after each unflushed change.
    private final List<Map<String, Inode>> unflushed = new ArrayList<>();

    Map<String, Inode> entries() {
        return Collections.unmodifiableMap(current);
    }

    void link(String name, Inode inode) {
        current.put(name, inode);
        unflushed.add(new TreeMap<>(current));
    }

    void unlink(String name) {
        current.remove(name);
        unflushed.add(new TreeMap<>(current));
    }

    /// Atomic, also across a power loss.
    void rename(String from, String to) {
        link(to, current.remove(from));
    }

    @Override
    public long size() {
        return 0;
    }

    @Override
    public void fsync() {
        durable.clear();
        durable.putAll(current);
        unflushed.clear();
    }

    @Override
    public boolean losePower(RandomGenerator random) {
        int kept = random.nextInt(unflushed.size() + 1);
        boolean lost = kept < unflushed.size();
        current.clear();
        current.putAll(kept == 0 ? durable : unflushed.get(kept - 1));
        fsync();
        for (Inode child : current.values()) {
            lost |= child.losePower(random);
        }
        return lost;
    }
}
