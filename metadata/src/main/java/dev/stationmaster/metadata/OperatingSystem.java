package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The system that we run on, and what differs by it. All modules ask here.
public enum OperatingSystem {
    /// And every other Unix.
    LINUX,
    MACOS,
    WINDOWS;

    private static final String SETSID = "/usr/bin/setsid";

    public static OperatingSystem current() {
        return named(System.getProperty("os.name", ""));
    }

    static OperatingSystem named(String name) {
        return name.startsWith("Windows") ? WINDOWS : name.startsWith("Mac") ? MACOS : LINUX;
    }

    /// What goes before a command so that it gets a session of its own, where the system has a program for that: a
    /// terminal's Ctrl-C goes to all in its session, and our children are to be stopped in order.
    public List<String> ownSession() {
        return this != WINDOWS && Files.isExecutable(Path.of(SETSID)) ? List.of(SETSID) : List.of();
    }

    /// Whether this process is Unix's superuser. On Windows `root` is a name like any other.
    public boolean isRoot() {
        return isRoot(System.getProperty("user.name", ""));
    }

    boolean isRoot(String userName) {
        if (this != LINUX) {
            return this == MACOS && userName.equals("root");
        }
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException | UnsupportedOperationException untold) {
            return userName.equals("root");
        }
    }
}
