package dev.stationmaster.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Which classes of all modules may delete trees, claim directories and read the environment.
class SurroundingsArchitectureTest {
    private static final String WALKS =
            "java\\.nio\\.file\\.Files\\.(walk|walkFileTree|find)|.*\\.OwnedDirectory\\.tree";
    private static final String LISTS =
            "java\\.nio\\.file\\.Files\\.(list|newDirectoryStream)|java\\.io\\.File\\.list(Files)?";
    private static final String DELETES =
            "java\\.nio\\.file\\.Files\\.delete(IfExists)?|java\\.io\\.File\\.delete|.*\\.ObsoleteFiles\\.delete";

    /// @param caller the top-level class
    private record Call(String caller, String method) {}

    private static final List<Call> calls = new ArrayList<>();

    @BeforeAll
    static void readCalls() throws IOException {
        for (String directory : List.of("metadata", "broker-engine", "gateway", "app-desktop")) {
            for (Path source : Checkout.mainSources(directory)) {
                String name = source.getFileName().toString().replace(".java", "");
                String[] parts = source.getParent().toString().split("src.main.java");
                try (DirectoryStream<Path> compiled =
                        Files.newDirectoryStream(Path.of(parts[0], "target/classes", parts[1]), name + "{,$*}.class")) {
                    for (Path file : compiled) {
                        readCalls(name, file);
                    }
                }
            }
        }
    }

    /// The constant pool has method references too, and is read much faster than ArchUnit imports all modules.
    private static void readCalls(String caller, Path classFile) throws IOException {
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                String method = member.owner().asInternalName().replace('/', '.') + "." + member.name();
                if (method.contains("File")
                        || method.contains("Directory")
                        || method.contains("getenv")
                        || method.contains("PathUtils")) {
                    calls.add(new Call(caller, method));
                }
            }
        }
    }

    @Test
    void onlyAnOwnedDirectoryDeletesATree() {
        assertThat(callers(WALKS))
                .as("classes that walk a tree; all but the first only read it or copy from it")
                .containsExactlyInAnyOrder(
                        "OwnedDirectory",
                        "Binaries",
                        "DatabaseTemplate",
                        "PinnedFiles",
                        "StagedFiles",
                        "ProcessUsage",
                        "WindowsCheckout",
                        "NodeDirectory");
        assertThat(callers(".*\\.(FileUtils|PathUtils|MoreFiles)\\.(delete|clean|forceDelete).*"))
                .as("callers of a library's recursive delete")
                .isEmpty();
    }

    @Test
    void classesThatListAndDeleteAreKnown() {
        Set<String> both = callers(LISTS);
        both.retainAll(callers(DELETES));

        assertThat(both)
                .as("classes that delete single files of a directory; each must select them by one of our names")
                .containsExactlyInAnyOrder(
                        "EventFiles",
                        "FileCut",
                        "HostDirectories",
                        "Level",
                        "NodeDirectory",
                        "OwnedDirectory",
                        "PayloadFolder",
                        "RestoreCalls",
                        "StagedFiles",
                        "TemporaryDirectory",
                        "Uploads");
    }

    @Test
    void directoriesAreClaimedInFewPlaces() {
        assertThat(callers(".*\\.OwnedDirectory\\.(claim|find)"))
                .containsExactlyInAnyOrder(
                        "OwnedDirectory",
                        "DataDirectory",
                        "DataLock",
                        "BrokerMain",
                        "GroupDirectories",
                        "NodeDirectory",
                        "Binaries",
                        "TemporaryDirectory",
                        "TrainingDirectory");
    }

    @Test
    void oneClassReadsTheEnvironment() {
        assertThat(callers("java\\.lang\\.System\\.getenv")).containsExactly("Variables");
    }

    private static Set<String> callers(String method) {
        return calls.stream()
                .filter(call -> call.method().matches(method))
                .map(Call::caller)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
