package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Command lines of our own programs: the same Java as this process, flags by role.
///
/// They get a collector, memory limits and the AOT cache; the JIT compiler keeps its defaults.
final class JavaCommand {
    /// Further JVM options for nodes and gateway, separated by spaces. They come last, so they override ours.
    private static final String OPTIONS_VARIABLE = "STATIONMASTER_JAVA_OPTIONS";

    /// A killed JVM cannot delete its file of performance counters.
    static final String NO_PERF_DATA = "-XX:-UsePerfData";

    private JavaCommand() {}

    /// The processes of a temporary cluster are killed, so they must have no files outside its directory.
    static void maybeConfine(List<String> command, DataDirectory data) {
        if (TemporaryDirectory.isTemporary(data)) {
            command.addAll(command.indexOf("-cp"), List.of(NO_PERF_DATA, "-Djava.io.tmpdir=" + data.run()));
        }
    }

    static List<String> node(List<Path> classPath, String mainClass, long heapMebibytes, List<String> properties) {
        List<String> options = new ArrayList<>(properties);
        options.addAll(List.of("-Xms96m", "-Xmx" + heapMebibytes + "m", "-XX:MaxDirectMemorySize=256m"));
        return java(classPath, mainClass, "node.aot", withUserOptions(options.toArray(String[]::new)));
    }

    static List<String> gateway(List<Path> classPath, String mainClass) {
        return java(
                classPath,
                mainClass,
                "gateway.aot",
                withUserOptions("-Xms32m", "-Xmx128m", "-XX:MaxDirectMemorySize=64m"));
    }

    private static String[] withUserOptions(String... options) {
        String added = System.getenv().getOrDefault(OPTIONS_VARIABLE, "");
        return Stream.concat(Stream.of(options), Stream.of(added.split("\\s+")))
                .filter(option -> !option.isEmpty())
                .toArray(String[]::new);
    }

    static List<String> supervisor(List<Path> classPath, String mainClass, String... options) {
        List<String> command = java(classPath, mainClass, "supervisor.aot", "-Xms12m", "-Xmx64m");
        command.addAll(command.indexOf("-cp"), List.of(options));
        return command;
    }

    private static List<String> java(List<Path> classPath, String mainClass, String archive, String... memory) {
        List<String> command = new ArrayList<>(OperatingSystem.current().ownSession());
        command.add(javaProgram().toString());
        command.addAll(List.of(
                // The JVM's own warnings would go to stdout, which is for the ready line.
                "-Xlog:disable",
                "-Xlog:all=warning,aot*=off:stderr",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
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
