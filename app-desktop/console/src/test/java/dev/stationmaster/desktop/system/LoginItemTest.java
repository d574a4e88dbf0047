package dev.stationmaster.desktop.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;

class LoginItemTest {
    private static final String ENTRY = "autostart/dev.stationmaster.console.desktop";

    @TempDir
    Path home;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its paths cannot have these characters")
    void anAutostartEntryKeepsThePathAsText() throws IOException {
        new AutostartEntry(home, Path.of("/a b/\"it's\" $x `y` 100%f \\\nHidden=true"), "--autostart").setEnabled(true);
        assertThat(Files.readAllLines(home.resolve(ENTRY)))
                .contains(
                        "Exec=/bin/sh \"/a b/\\\\\"it's\\\\\" \\\\$x \\\\`y\\\\` 100%%f \\\\\\\\\\nHidden=true\" --autostart")
                .doesNotContain("Hidden=true");
    }

    @Test
    void anEntryThatTheDesktopDisabledIsOff() throws IOException {
        LoginItem item = new AutostartEntry(home, Path.of("stationmaster"), "--autostart");
        item.setEnabled(true);
        assertThat(item.isEnabled()).isTrue();
        Files.writeString(home.resolve(ENTRY), "Hidden=true\n", StandardOpenOption.APPEND);
        assertThat(item.isEnabled()).isFalse();
        item.setEnabled(false);
        assertThat(home.resolve(ENTRY)).doesNotExist();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its paths cannot have these characters")
    void aLaunchAgentKeepsThePathAsTextAndLetsTheClusterOutliveTheConsole() throws Exception {
        boolean hasAccents = Charset.forName(System.getProperty("sun.jnu.encoding"))
                .newEncoder()
                .canEncode('é');
        Path launcher = Path.of("/Users/" + (hasAccents ? "Renée" : "Renee") + "/R&D <\"new\">/Stationmaster");
        LoginItem item = new LaunchAgent(home, launcher, "--autostart");
        item.setEnabled(true);
        Document plist = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(home.resolve("Library/LaunchAgents/dev.stationmaster.console.plist")
                        .toFile());
        var xpath = XPathFactory.newInstance().newXPath();
        assertThat(xpath.evaluate("//array/string[1]", plist)).isEqualTo(launcher.toString());
        assertThat(xpath.evaluate("name(//key[.='AbandonProcessGroup']/following-sibling::*)", plist))
                .isEqualTo("true");
        item.setEnabled(false);
        assertThat(item.isEnabled()).isFalse();
    }

    @Test
    void anEntryForAProgramThatWasMovedIsOff() throws IOException {
        Path before = home.resolve("Documents & more/stationmaster");
        Path after = home.resolve("src/stationmaster");
        new AutostartEntry(home, before, "--autostart").setEnabled(true);
        assertThat(new AutostartEntry(home, before, "--autostart").isEnabled()).isTrue();
        assertThat(new AutostartEntry(home, after, "--autostart").isEnabled()).isFalse();
        new LaunchAgent(home, before, "--autostart").setEnabled(true);
        assertThat(new LaunchAgent(home, before, "--autostart").isEnabled()).isTrue();
        assertThat(new LaunchAgent(home, after, "--autostart").isEnabled()).isFalse();
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its paths have another separator")
    @CsvSource({
        "Documents/checkout/stationmaster, Documents",
        "desktop/checkout/stationmaster, Desktop",
        "Downloads/Stationmaster.app/Contents/MacOS/Stationmaster, Downloads",
        "/Volumes/Stationmaster/Stationmaster.app/Contents/MacOS/Stationmaster, /Volumes",
        "/private/var/folders/x/T/AppTranslocation/1/d/Stationmaster.app/Contents/MacOS/Stationmaster, temporary copy"
    })
    void aLaunchAgentThatMacosWouldNotRunIsRefused(String launcher, String reason) throws IOException {
        LoginItem item = new LaunchAgent(home, home.resolve(launcher), "--autostart");
        assertThatThrownBy(() -> item.setEnabled(true)).hasMessageContainingAll(reason, "to Applications");
        assertThat(home).isEmptyDirectory();

        // Release 0.4.0 wrote an agent for any location.
        Path agents = Files.createDirectories(home.resolve("Library/LaunchAgents"));
        Files.writeString(
                agents.resolve("dev.stationmaster.console.plist"), "<string>" + home.resolve(launcher) + "</string>");
        assertThat(item.isEnabled()).isFalse();
        assertThatThrownBy(() -> item.setEnabled(true)).hasMessageContainingAll(reason, "was removed");
        assertThat(agents).isEmptyDirectory();
    }

    @Test
    void aRunCommandIsQuotedAndNotTooLong() throws IOException {
        assertThat(new RunKey(Path.of("Stationmaster Console.exe"), "--autostart").command())
                .isEqualTo("\"Stationmaster Console.exe\" --autostart");
        assertThatThrownBy(new RunKey(Path.of("a".repeat(250)), "--autostart")::command)
                .hasMessageContainingAll("264 characters", "260");
    }

    @Test
    void theLauncherIsFoundInEachPackageAndInACheckout() throws IOException {
        assertLauncher(OperatingSystem.LINUX, "linux/lib/runtime", "linux/lib/app/a.jar", "linux/bin/stationmaster");
        assertLauncher(OperatingSystem.WINDOWS, "win/runtime", "win/app/a.jar", "win/Stationmaster Console.exe");
        assertLauncher(OperatingSystem.MACOS, "mac/runtime/Contents/Home", "mac/app/a.jar", "mac/MacOS/Stationmaster");
        Files.createDirectories(home.resolve("checkout/.mvn"));
        assertLauncher(OperatingSystem.LINUX, "linux/lib/jdk", "checkout/target/run/a.jar", "checkout/stationmaster");
    }

    private void assertLauncher(OperatingSystem system, String runtime, String classes, String launcher)
            throws IOException {
        Files.createDirectories(home.resolve(launcher).getParent());
        Files.createFile(home.resolve(launcher));
        assertThat(LauncherPath.find(system, home.resolve(runtime), home.resolve(classes)))
                .contains(home.resolve(launcher));
    }
}
