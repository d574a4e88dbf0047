package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes this process out of its terminal's session. macOS has the system call `setsid`, but no program of that name.
public final class ProcessSession {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessSession.class);

    private ProcessSession() {}

    /// Afterwards, Ctrl-C and closing the terminal reach neither this process nor those that it starts. On Windows a
    /// process that Java started with redirected streams already has a console of its own.
    public static void detach() {
        if (OperatingSystem.current() == OperatingSystem.WINDOWS
                || isLeader(ProcessHandle.current().pid())) {
            return;
        }
        try {
            if ((int) setsid().invokeExact() < 0) {
                LOG.debug("setsid was refused, because this process already leads a process group");
            }
        } catch (Throwable failure) {
            LOG.warn("Failed to detach from the terminal, so its Ctrl-C stops the cluster: {}", failure.toString());
        }
    }

    /// Whether a process is known to lead a session; only Linux reports that without a native call.
    public static boolean isLeader(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
            // `pid (name) state parent group session ...`
            return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[3].equals(Long.toString(pid));
        } catch (IOException _) {
            return false;
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle setsid() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("setsid"), FunctionDescriptor.of(ValueLayout.JAVA_INT));
    }
}
