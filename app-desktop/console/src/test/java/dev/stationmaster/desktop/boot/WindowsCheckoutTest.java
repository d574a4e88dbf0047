package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowsCheckoutTest {
    private static final Charset CODE_PAGE = Charset.forName("windows-1252");
    private static final String CLASS_PATH = "app-desktop/console/target/classpath";

    /// Later than the creation of the files below.
    private final Instant buildStart = Instant.now().plusSeconds(3600);

    private Path root;
    private WindowsCheckout checkout;

    @BeforeEach
    void build(@TempDir Path directory) throws IOException {
        root = directory.resolve("checkout");
        checkout = new WindowsCheckout(root, CODE_PAGE);
        write("pom.xml", "<module>gateway</module>\n<module>system-tests</module>");
        write("gateway/pom.xml", "");
        write("gateway/src/main/java/A.java", "");
        write("gateway/src/test/java/ATest.java", "");
        write(CLASS_PATH, "\\users\\Renée Smith\\a.jar");
        write("target/started", "");
        Files.setLastModifiedTime(root.resolve("target/started"), FileTime.from(buildStart));
    }

    @Test
    void writesTheClassPathInTheCodePage() throws IOException {
        assertThat(checkout.isCurrent()).isFalse();
        checkout.recordBuild();
        assertThat(Files.readString(root.resolve("target/run-windows.args"), CODE_PAGE))
                .startsWith("-cp\n\"")
                .endsWith("\\\\users\\\\Renée Smith\\\\a.jar\"\n");
        assertThat(checkout.isCurrent()).isTrue();
    }

    @Test
    void namesALibraryOutsideTheCodePage() throws IOException {
        write(CLASS_PATH, "\\users\\Анна\\a.jar");
        assertThatThrownBy(checkout::recordBuild).hasMessageContainingAll("Анна", "windows-1252", "maven.repo.local");
        assertThat(checkout.isCurrent()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "gateway/pom.xml", "gateway/src/main/java/A.java", "gateway/src/main/java"})
    void aChangedSourceNeedsABuild(String source) throws IOException {
        checkout.recordBuild();
        touch("gateway/src/test/java/ATest.java");
        assertThat(checkout.isCurrent()).isTrue();
        touch(source);
        assertThat(checkout.isCurrent()).isFalse();
    }

    @Test
    void aMovedCheckoutNeedsABuild() throws IOException {
        checkout.recordBuild();
        Path moved = Files.move(root, root.resolveSibling("moved"));
        assertThat(new WindowsCheckout(moved, CODE_PAGE).isCurrent()).isFalse();
    }

    private void touch(String path) throws IOException {
        Files.setLastModifiedTime(root.resolve(path), FileTime.from(buildStart.plusSeconds(10)));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }
}
