package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Command lines of our own programs: the same Java as this process, flags by role.
final class JavaCommand {

    private JavaCommand() {}

    static List<String> node(List<Path> classPath, String mainClass) {
        return java(
                classPath,
                mainClass,
                "node.aot",
                // The first compiler comes soon and does little.
                "-XX:Tier3InvocationThreshold=100",
                "-XX:Tier0InvokeNotifyFreqLog=6",
                "-XX:Tier3LoadFeedback=50",
                "-XX:C1MaxInlineLevel=3",
                // Room for messages under way to end young: the old generation is only emptied when it is full.
                "-Xmn80m",
                "-XX:SurvivorRatio=1",
                "-XX:TargetSurvivorRatio=100",
                "-XX:TrimNativeHeapInterval=5000",
                "-Xms96m",
                "-Xmx384m",
                "-XX:MaxDirectMemorySize=256m",
                "-XX:MinHeapFreeRatio=20",
                "-XX:MaxHeapFreeRatio=40");
    }

    static List<String> gateway(List<Path> classPath, String mainClass) {
        return java(
                ofGateway(classPath),
                mainClass,
                "gateway.aot",
                "-Xms16m",
                "-Xmx128m",
                "-XX:MaxDirectMemorySize=64m",
                // What a console calls once a second is not worth 10 MB of machine code and profiles.
                "-XX:Tier3InvocationThreshold=3000",
                "-XX:Tier3MinInvocationThreshold=1500",
                "-XX:Tier3CompileThreshold=30000",
                // The second compiler takes small pieces: it is done in half the time, and one piece took 19 MB.
                "-XX:Tier4InvocationThreshold=30000",
                "-XX:MaxInlineLevel=7",
                "-XX:FreqInlineSize=150",
                "-XX:InlineSmallCode=1000",
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=MemLimit,*.*,6m",
                // Room for bodies of 1 MiB to end young: the old generation is only emptied when it is full.
                "-Xmn7m",
                "-XX:SurvivorRatio=3",
                // A full collection gives back all that is free.
                "-XX:MinHeapFreeRatio=0",
                "-XX:MaxHeapFreeRatio=5",
                "-XX:-ShrinkHeapInSteps",
                "-XX:MarkSweepDeadRatio=0",
                "-XX:SoftRefLRUPolicyMSPerMB=0",
                // What the compiler used is given back, or it stays a quarter of the process.
                "-XX:TrimNativeHeapInterval=1000");
    }

    /// A JVM keeps the index of every JAR in its heap. Where the gateway has an archive of its own, the rehearsal has
    /// written down the JARs that it was made with.
    private static List<Path> ofGateway(List<Path> classPath) {
        Path first = classPath.getFirst();
        if (!Files.exists(first.resolveSibling("gateway.aot"))) {
            return classPath;
        }
        try {
            List<String> needed = Files.readAllLines(first.resolveSibling("gateway.jars"));
            return needed.stream().map(Path::of).toList();
        } catch (IOException _) {
            return classPath;
        }
    }

    static List<String> supervisor(List<Path> classPath, String mainClass) {
        return java(classPath, mainClass, "stationmaster.aot", "-Xms12m", "-Xmx64m", "-XX:TieredStopAtLevel=1");
    }

    private static List<String> java(List<Path> classPath, String mainClass, String archive, String... memory) {
        List<String> command = new ArrayList<>(OperatingSystem.current().ownSession());
        command.add(javaProgram().toString());
        command.addAll(List.of(
                // The JVM's own warnings would go to stdout, which is for the ready line.
                "-Xlog:disable",
                "-Xlog:all=warning,aot*=off,trimnative=off:stderr",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                // The second compiler, which took most of a start, is for what runs for each message.
                "-XX:Tier4InvocationThreshold=60000",
                "-XX:Tier4MinInvocationThreshold=8000",
                "-XX:Tier4CompileThreshold=200000",
                "-XX:Tier4BackEdgeThreshold=400000",
                // The archive of classes stays as it is in its file: 18 MB that each process would have for itself.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "--enable-native-access=" + nativeAccess(),
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.awt.headless=true",
                // Else the first buffer starts the flight recorder's machinery.
                "-Dio.netty.jfr.enabled=false",
                // It takes a stack for every 128th buffer; the tests have it.
                "-Dio.netty.leakDetection.level=disabled",
                // Their output is read by us, whatever the code page of the system.
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-Dstationmaster.log=info"));
        command.addAll(List.of(memory));
        archive(classPath, archive).ifPresent(file -> command.add("-XX:AOTCache=" + file));
        String entries = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", entries, mainClass));
        return command;
    }

    /// An installed program has JavaFX among the modules of its runtime. All of its processes give the same answer:
    /// an archive of classes fits only one.
    private static String nativeAccess() {
        return ModuleLayer.boot().findModule("javafx.graphics").isPresent()
                ? "ALL-UNNAMED,javafx.graphics"
                : "ALL-UNNAMED";
    }

    /// What a JVM loaded and learnt when the program was built, beside our own JAR: it halves the time of a start.
    /// A package has one archive for all its programs.
    private static Optional<Path> archive(List<Path> classPath, String name) {
        return Stream.of(name, "stationmaster.aot")
                .map(classPath.getFirst()::resolveSibling)
                .filter(Files::exists)
                .findFirst();
    }

    private static Path javaProgram() {
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        Path windows = bin.resolve("java.exe");
        return Files.exists(windows) ? windows : bin.resolve("java");
    }
}
