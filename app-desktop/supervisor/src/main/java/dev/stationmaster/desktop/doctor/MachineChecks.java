package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.engine.DiskReserve;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Evaluates measurements of the machine that a cluster runs on.
final class MachineChecks {
    static final Remedy FREE_SPACE = Remedy.manual(
            "Free space on the volume, or purge a large station with `station purge`. Publishing resumes without a restart.",
            List.of(List.of("station", "ls")));

    /// The skew that elections and expiry tolerate without visible effects.
    private static final Duration SKEW_WARNING = Duration.ofSeconds(2);

    private static final Duration SKEW_FAILURE = Duration.ofSeconds(60);

    /// @param reserveBytes below this much free space, a node rejects messages
    record Volume(Path directory, long freeBytes, long totalBytes, long reserveBytes) {
        static Volume of(Path directory) {
            return new Volume(
                    directory,
                    directory.toFile().getUsableSpace(),
                    directory.toFile().getTotalSpace(),
                    DiskReserve.bytes(directory));
        }
    }

    /// @param holder `""` if it is not known
    record TakenPort(int port, String use, String holder) {}

    private MachineChecks() {}

    /// @param restart starts the cluster on free ports
    static Finding portsTaken(List<TakenPort> taken, List<List<String>> restart) {
        TakenPort first = taken.getFirst();
        String text = "Port " + first.port() + " (" + first.use() + ") is "
                + (first.holder().isEmpty()
                        ? "in use or reserved by the system."
                        : "in use by " + first.holder() + ".");
        String others = taken.stream()
                .skip(1)
                .map(port -> Integer.toString(port.port()))
                .collect(Collectors.joining(", "));
        return Check.PORTS.failed(
                others.isEmpty() ? text : text + " Also unavailable: " + others + ".",
                Remedy.manual(
                        "Stop that program, or start the cluster on free ports and update the addresses in your clients.",
                        restart));
    }

    static Finding disk(List<Volume> volumes) {
        Optional<Volume> fullest = volumes.stream()
                .filter(volume -> volume.reserveBytes() > 0)
                .min(Comparator.comparingDouble(volume -> (double) volume.freeBytes() / volume.reserveBytes()));
        if (fullest.isEmpty()) {
            return Check.DISK.unknown("The system does not report the size of the volume.");
        }
        Volume volume = fullest.get();
        String free = Figures.bytes(volume.freeBytes()) + " free of " + Figures.bytes(volume.totalBytes());
        String limit = " in " + volume.directory() + ". New messages are rejected below "
                + Figures.bytes(volume.reserveBytes()) + ".";
        if (volume.freeBytes() < volume.reserveBytes()) {
            return Check.DISK.failed("The disk is full: " + free + limit, FREE_SPACE);
        }
        return volume.freeBytes() < 2 * volume.reserveBytes()
                ? Check.DISK.warning("The disk is almost full: " + free + limit, FREE_SPACE)
                : Check.DISK.ok(free + ".");
    }

    /// @param restart starts the cluster with the default heap size
    static Finding memory(DataInspection.Memory memory, List<List<String>> restart) {
        long needed = memory.nodes() * memory.heapMebibytes();
        String figures = String.format(
                Locale.ROOT,
                "%d × %,d MiB of heap; this machine has %,d MiB.",
                memory.nodes(),
                memory.heapMebibytes(),
                memory.machineMebibytes());
        if (needed <= memory.machineMebibytes()) {
            return Check.MEMORY.ok("The nodes may use " + figures);
        }
        Remedy remedy = memory.keptMebibytes() > 0
                ? Remedy.manual("Start the cluster with a heap size that suits this machine.", restart)
                : Remedy.manual("Add memory to the machine or its container, or use fewer nodes.", List.of());
        String text = "Too little memory: the nodes may use " + figures;
        return memory.heapMebibytes() > memory.machineMebibytes()
                ? Check.MEMORY.failed(text, remedy)
                : Check.MEMORY.warning(text, remedy);
    }

    /// @param offsets by node; positive if its clock is ahead
    static Finding nodeClocks(Map<Integer, Duration> offsets, List<List<String>> restart) {
        Optional<Map.Entry<Integer, Duration>> worst = offsets.entrySet().stream()
                .max(Comparator.comparing(entry -> entry.getValue().abs()));
        if (worst.isEmpty()) {
            return Check.CLOCK.unknown("No node reported its time.");
        }
        Duration offset = worst.get().getValue();
        if (offset.abs().compareTo(SKEW_WARNING) < 0) {
            return Check.CLOCK.ok(
                    "The responding nodes are within " + SKEW_WARNING.toSeconds() + " s of this machine's clock.");
        }
        String text = "The clock of node " + worst.get().getKey() + " is "
                + Figures.span(offset.abs().toMillis()) + (offset.isNegative() ? " behind" : " ahead of")
                + " this machine's.";
        Remedy remedy = Remedy.manual(
                "Synchronize the system clock, remove any time override from the cluster's environment, and restart the cluster.",
                restart);
        return offset.abs().compareTo(SKEW_FAILURE) > 0
                ? Check.CLOCK.failed(text, remedy)
                : Check.CLOCK.warning(text, remedy);
    }

    /// A file from the future shows that the clock was set back, or was ahead when the file was written.
    static Optional<Finding> clockSetBack(Instant lastWrite, Instant now) {
        Duration ahead = Duration.between(now, lastWrite);
        return ahead.compareTo(SKEW_FAILURE) <= 0
                ? Optional.empty()
                : Optional.of(Check.CLOCK.warning(
                        "The system clock is " + Figures.span(ahead.toMillis())
                                + " behind the latest write to the data directory.",
                        Remedy.manual(
                                "Synchronize the system clock. If it is correct, timestamps in the future are set back automatically.",
                                List.of())));
    }
}
