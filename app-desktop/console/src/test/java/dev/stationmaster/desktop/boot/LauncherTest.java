package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.tools.attach.VirtualMachine;
import dev.stationmaster.desktop.cluster.DetachedSupervisor;
import dev.stationmaster.desktop.cluster.ProcessSession;
import dev.stationmaster.desktop.remote.SystemPasswordStore;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class LauncherTest {
    @TempDir
    Path home;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems always have a display")
    void withoutADisplayTheConsoleSaysSoInALine() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Launcher.class.getName())
                .redirectErrorStream(true);
        builder.environment().keySet().removeAll(java.util.Set.of("DISPLAY", "WAYLAND_DISPLAY"));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("XDG_STATE_HOME", home.toString());
        Process console = builder.start();
        String said = new String(console.getInputStream().readAllBytes());
        assertThat(console.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(console.exitValue()).isEqualTo(1);
        assertThat(said.strip().lines()).as(said).hasSizeLessThanOrEqualTo(2);
        assertThat(said).contains("cannot open a window").doesNotContain("Exception");
        Path log = home.resolve("stationmaster/console.log");
        assertThat(said).contains(log.toString());
        assertThat(Files.readString(log)).contains("cannot open a window", "Exception");
    }

    @Test
    void aLibraryThatFailsToLoadOnLinuxArm64NamesTheGlibcVersion() {
        Throwable link = new RuntimeException(new UnsatisfiedLinkError("no glassgtk3 in java.library.path"));
        assertThat(Launcher.glibcHint(OperatingSystem.LINUX, "aarch64", link)).contains("glibc 2.38");
        assertThat(Launcher.glibcHint(OperatingSystem.LINUX, "amd64", link)).isEmpty();
        assertThat(Launcher.glibcHint(OperatingSystem.MACOS, "aarch64", link)).isEmpty();
        Throwable display = new UnsupportedOperationException("Unable to open DISPLAY");
        assertThat(Launcher.glibcHint(OperatingSystem.LINUX, "aarch64", display))
                .isEmpty();
    }

    @Test
    void aStartThatSomethingUnforeseenEndsIsAFailure() throws Exception {
        Process up = up(
                "--ports", "auto", "--postgres", "jdbc:postgresql://127.0.0.1:" + TestPorts.next() + "/none?user=%zz");
        assertThat(up.inputReader().readLine()).contains("SM-FAILED");
        assertThat(up.waitFor()).isEqualTo(1);
    }

    @Test
    void jsonIsUtf8WhateverTheTerminalHas() throws Exception {
        // In an argument file of the JVM, because the locale of this test may be unable to encode the argument.
        Path arguments = Files.writeString(
                home.resolve("arguments"),
                Launcher.class.getName() + " up --json --ports für",
                OS.WINDOWS.isCurrentOs()
                        ? Charset.forName(System.getProperty("native.encoding"))
                        : StandardCharsets.UTF_8);
        Process up = java(List.of("@" + arguments));
        assertThat(up.inputReader(StandardCharsets.UTF_8).readLine()).contains("für");
        assertThat(up.waitFor()).isEqualTo(2);
    }

    @Test
    void aStartIsCalledOffWithoutASignal() throws Exception {
        Process up = up("--ports", "auto", DetachedSupervisor.STOP_ON_INPUT);
        try {
            up.getOutputStream().write('\n');
            up.getOutputStream().close();
            assertThat(up.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(up.exitValue()).isZero();
        } finally {
            up.destroy();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void aDetachedSupervisorLeavesTheSessionWithoutTheProgramSetsid() throws Exception {
        Process up = up("--ports", "auto", DetachedSupervisor.STOP_ON_INPUT);
        try {
            await().atMost(2, TimeUnit.MINUTES).until(() -> ProcessSession.isLeader(up.pid()));
        } finally {
            up.destroy();
            up.waitFor(2, TimeUnit.MINUTES);
        }
    }

    @Test
    void aBrokerStartedWithoutAShellScriptDisablesNettyDiagnostics() throws Exception {
        assertThat(brokerProperties())
                .containsEntry("io.netty.leakDetection.level", "disabled")
                .containsEntry("io.netty.jfr.enabled", "false");
    }

    @Test
    void aJvmOptionOverridesTheNettyDefault() throws Exception {
        assertThat(brokerProperties("-Dio.netty.leakDetection.level=paranoid"))
                .containsEntry("io.netty.leakDetection.level", "paranoid");
    }

    @Test
    void theVersionNeedsNeitherTheParserNorJson() throws Exception {
        assertThat(loadedClasses(Launcher.class.getName(), "--version"))
                .contains("dev.stationmaster.metadata.Release")
                .doesNotContain("picocli.CommandLine")
                .noneMatch(name -> name.startsWith("tools.jackson."));
    }

    @Test
    void theListOfCommandsDoesNotBuildTheirOptions() throws Exception {
        assertThat(loadedClasses(Launcher.class.getName(), "--help"))
                .contains("dev.stationmaster.desktop.cli.UpCommand")
                .doesNotContain("dev.stationmaster.desktop.cli.ProtocolOptions");
    }

    @Test
    void linkingThePasswordStoreLoadsNothingFromItsSignedLibrary() throws Exception {
        assertThat(loadedClasses(PasswordStoreProbe.class.getName()))
                .contains(SystemPasswordStore.class.getName())
                .noneMatch(name -> name.startsWith("com.microsoft."));
    }

    static final class PasswordStoreProbe {
        public static void main(String[] arguments) {
            var _ = new SystemPasswordStore();
        }
    }

    private List<String> loadedClasses(String... mainAndArguments) throws Exception {
        Path log = home.resolve("classes.log");
        List<String> arguments = new ArrayList<>(List.of("-Xlog:class+load:file=" + log + ":none"));
        arguments.addAll(List.of(mainAndArguments));
        Process process = java(arguments);
        process.getInputStream().transferTo(OutputStream.nullOutputStream());
        assertThat(process.waitFor()).isZero();
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    /// The system properties of a running bare broker.
    private Properties brokerProperties(String... jvmOptions) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(jvmOptions));
        arguments.addAll(
                List.of(Launcher.class.getName(), "broker", "--json", "--port", "0", "--store", home.toString()));
        Process broker = java(arguments);
        try {
            assertThat(broker.inputReader().readLine()).contains("ready");
            VirtualMachine jvm = VirtualMachine.attach(Long.toString(broker.pid()));
            try {
                return jvm.getSystemProperties();
            } finally {
                jvm.detach();
            }
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    private Process up(String... words) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                Launcher.class.getName(),
                "up",
                "--json",
                "--data",
                home.resolve("data").toString()));
        arguments.addAll(List.of(words));
        return java(arguments);
    }

    /// A JVM that reads UTF-8 arguments and prints to an ASCII terminal.
    private static Process java(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dstdout.encoding=US-ASCII",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder.start();
    }
}
