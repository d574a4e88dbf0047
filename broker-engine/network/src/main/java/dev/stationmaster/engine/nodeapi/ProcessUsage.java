package dev.stationmaster.engine.nodeapi;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What this process uses of the machine. Thread-safe.
final class ProcessUsage {
    private static final long DISK_LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// Systems count CPU time in steps of 10 ms or more.
    private static final long CPU_SAMPLE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

    private final Path directory;
    private final Executor worker;
    private final AtomicBoolean looking = new AtomicBoolean();

    /// Written by the worker alone, as is `lookedAt`.
    private volatile @Nullable Disk disk;

    private volatile long lookedAt = System.nanoTime() - DISK_LOOK_NANOS;

    // Guarded by `this`.
    private @Nullable Double cpuPercent;
    private long sampledCpuNanos;
    private long sampledAt;

    /// @param usedBytes of this node's files
    record Disk(long usedBytes, long freeBytes) {}

    /// @param worker looks at the disk, which takes long where there are many files
    ProcessUsage(Path directory, Executor worker) {
        this.directory = directory;
        this.worker = worker;
    }

    /// CPU use since the last sample, in percent of one processor; null if the system does not report it.
    /// `getProcessCpuLoad` would parse several files of `/proc` and the cgroup for each call.
    synchronized @Nullable Double cpuPercent() {
        long now = System.nanoTime();
        if (cpuPercent == null || now - sampledAt >= CPU_SAMPLE_NANOS_MIN) {
            long cpuNanos = system().getProcessCpuTime();
            long elapsed = cpuPercent == null ? TimeUnit.MILLISECONDS.toNanos(uptimeMillis()) : now - sampledAt;
            cpuPercent = cpuNanos < 0 ? null : Math.round(1_000.0 * (cpuNanos - sampledCpuNanos) / elapsed) / 10.0;
            sampledCpuNanos = cpuNanos;
            sampledAt = now;
        }
        return cpuPercent;
    }

    long heapBytes() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    long uptimeMillis() {
        return ManagementFactory.getRuntimeMXBean().getUptime();
    }

    /// What the last look at the disk found. Does not wait for the next one, which begins when somebody asks
    /// and this one is ten seconds old; empty until the first has ended.
    Optional<Disk> disk() {
        boolean isDue = System.nanoTime() - lookedAt >= DISK_LOOK_NANOS;
        if (isDue && looking.compareAndSet(false, true)) {
            worker.execute(this::look);
        }
        return Optional.ofNullable(disk);
    }

    private void look() {
        try (Stream<Path> files = Files.walk(directory)) {
            long used = files.filter(Files::isRegularFile)
                    .mapToLong(ProcessUsage::sizeOf)
                    .sum();
            disk = new Disk(used, Files.getFileStore(directory).getUsableSpace());
            lookedAt = System.nanoTime();
        } catch (IOException | UncheckedIOException cause) {
            // A file went away while looking: who asks next has it looked at again.
        } finally {
            looking.set(false);
        }
    }

    private static long sizeOf(Path file) {
        try {
            return Files.size(file);
        } catch (IOException gone) {
            return 0;
        }
    }

    private static OperatingSystemMXBean system() {
        return (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    }
}
