package dev.stationmaster.desktop.doctor;

import java.util.List;
import java.util.Set;

/// The remedies for a volume on which even small writes may fail. The cluster recovers by itself when there is space,
/// but a process that is stopped meanwhile may be unable to start.
final class ExhaustedDisk {
    /// One WAL segment of PostgreSQL, the largest file that a start may have to create.
    private static final long FREE_BYTES_MIN = 16L << 20;

    static final Remedy FREE_SPACE = Remedy.manual(
            "Free space on the volume, and stop any program that is filling it. Until then, even a purge may fail. The cluster resumes without a restart.",
            List.of());

    private static final Set<Check> CHECKS_OF_PROCESSES =
            Set.of(Check.DATABASE, Check.NODES, Check.GATEWAY, Check.REPLICAS);
    private static final List<List<String>> STOPPING_COMMANDS =
            List.of(List.of("down"), List.of("restart"), List.of("node", "stop"), List.of("node", "kill"));
    private static final String FREE_SPACE_FIRST = "The disk is full, so free space first.";
    private static final Remedy FREE_SPACE_INSTEAD = Remedy.manual(
            FREE_SPACE_FIRST + " Until then, a process that you stop may be unable to start. Then check again.",
            List.of(List.of("doctor")));

    private ExhaustedDisk() {}

    static boolean isExhausted(MachineChecks.Volume volume) {
        return volume.freeBytes() < Math.min(volume.reserveBytes(), FREE_BYTES_MIN);
    }

    /// Puts freeing space before the remedy of a problem, and in place of a remedy that stops a process.
    static Finding advise(Finding problem) {
        Remedy remedy = problem.remedy();
        return CHECKS_OF_PROCESSES.contains(problem.check()) && !stopsAProcess(remedy)
                ? problem.withRemedy(
                        new Remedy(FREE_SPACE_FIRST + " " + remedy.text(), remedy.commands(), remedy.automatic()))
                : withoutStop(problem);
    }

    /// Puts freeing space in place of a remedy that stops a process.
    static Finding withoutStop(Finding finding) {
        return stopsAProcess(finding.remedy()) ? finding.withRemedy(FREE_SPACE_INSTEAD) : finding;
    }

    private static boolean stopsAProcess(Remedy remedy) {
        return remedy.commands().stream().anyMatch(ExhaustedDisk::stopsAProcess);
    }

    private static boolean stopsAProcess(List<String> command) {
        return STOPPING_COMMANDS.stream()
                .anyMatch(
                        prefix -> command.stream().limit(prefix.size()).toList().equals(prefix));
    }
}
