package dev.stationmaster.engine.monitor;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The physical memory that this process occupies, for which Java has no API. Thread-safe.
public final class ResidentMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ResidentMemory.class);

    private ResidentMemory() {}

    /// Null if the system does not report it.
    public static @Nullable Long bytes() {
        return bytes(OperatingSystem.current());
    }

    /// The heap in use, a lower bound, if the system does not report it: for a field that is always a number.
    static long bytesOrHeap(OperatingSystem system) {
        Long resident = bytes(system);
        return resident != null
                ? resident
                : Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    static @Nullable Long bytes(OperatingSystem system) {
        try {
            long bytes = switch (system) {
                case LINUX -> ofProc();
                case MACOS -> MacOs.residentBytes();
                case WINDOWS -> Windows.workingSetBytes();
            };
            return bytes > 0 ? bytes : null;
        } catch (Throwable failure) {
            LOG.debug("Failed to read the resident memory: {}", failure.toString());
            return null;
        }
    }

    private static long ofProc() throws IOException {
        String status = Files.readString(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1);
        String label = "\nVmRSS:";
        int start = status.indexOf(label);
        if (start < 0) {
            return 0;
        }
        String kilobytes = status.substring(start + label.length(), status.indexOf("kB", start));
        return Long.parseLong(kilobytes.strip()) * 1024;
    }

    @SuppressWarnings("restricted")
    private static final class MacOs {
        private static final int PROC_PIDTASKINFO = 4;

        // The size of `struct proc_taskinfo`, and the offset of `pti_resident_size`.
        private static final int INFO_BYTES = 96;
        private static final int RESIDENT_OFFSET = 8;

        private static final MethodHandle PID_INFO = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("proc_pidinfo"),
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS, JAVA_INT));

        static long residentBytes() throws Throwable {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment info = arena.allocate(INFO_BYTES, Long.BYTES);
                int pid = (int) ProcessHandle.current().pid();
                int written = (int) PID_INFO.invokeExact(pid, PROC_PIDTASKINFO, 0L, info, INFO_BYTES);
                return written == INFO_BYTES ? info.get(JAVA_LONG, RESIDENT_OFFSET) : 0;
            }
        }
    }

    @SuppressWarnings("restricted")
    private static final class Windows {
        private static final MemorySegment CURRENT_PROCESS = MemorySegment.ofAddress(-1);

        // The size of `PROCESS_MEMORY_COUNTERS`, and the offset of `WorkingSetSize`.
        private static final int COUNTERS_BYTES = 72;
        private static final int WORKING_SET_OFFSET = 16;

        private static final MethodHandle MEMORY_INFO = Linker.nativeLinker()
                .downcallHandle(
                        SymbolLookup.libraryLookup("kernel32.dll", Arena.global())
                                .findOrThrow("K32GetProcessMemoryInfo"),
                        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));

        static long workingSetBytes() throws Throwable {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment counters = arena.allocate(COUNTERS_BYTES, Long.BYTES);
                int succeeded = (int) MEMORY_INFO.invokeExact(CURRENT_PROCESS, counters, COUNTERS_BYTES);
                return succeeded != 0 ? counters.get(JAVA_LONG, WORKING_SET_OFFSET) : 0;
            }
        }
    }
}
