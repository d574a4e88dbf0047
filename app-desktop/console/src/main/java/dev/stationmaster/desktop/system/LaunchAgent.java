package dev.stationmaster.desktop.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The login item of macOS: a property list in `~/Library/LaunchAgents`.
final class LaunchAgent implements LoginItem {
    private static final String LABEL = "dev.stationmaster.console";
    /// The privacy controls of macOS deny these to an agent, and a volume may not be mounted at login.
    private static final List<String> PROTECTED_DIRECTORIES = List.of(
            "Desktop", "Documents", "Downloads", "Library/CloudStorage", "Library/Mobile Documents", "/Volumes");

    private final Path home;
    private final Path directory;
    private final Path file;
    private final Path launcher;
    private final String argument;

    LaunchAgent(Path home, Path launcher, String argument) {
        this.home = home;
        this.directory = home.resolve("Library/LaunchAgents");
        this.file = directory.resolve(LABEL + ".plist");
        this.launcher = launcher;
        this.argument = argument;
    }

    @Override
    public boolean isEnabled() throws IOException {
        return locationProblem().isEmpty() && namesLauncher();
    }

    private boolean namesLauncher() throws IOException {
        return Files.exists(file)
                && new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .contains("<string>" + escape(launcher.toString()) + "</string>");
    }

    @Override
    public void setEnabled(boolean isEnabled) throws IOException {
        if (!isEnabled) {
            Files.deleteIfExists(file);
            return;
        }
        Optional<String> problem = locationProblem();
        if (problem.isPresent()) {
            // Release 0.4.0 wrote an agent for any location. It is shown as off, so it cannot be turned off.
            if (namesLauncher()) {
                Files.delete(file);
                throw new IOException(problem.get() + " The existing login item was removed.");
            }
            throw new IOException(problem.get());
        }
        // Without AbandonProcessGroup, launchd kills the cluster when the console quits. Without ProcessType, it
        // throttles CPU and I/O.
        String agent = """
                <?xml version="1.0" encoding="UTF-8"?>
                <plist version="1.0">
                <dict>
                  <key>Label</key><string>%s</string>
                  <key>ProgramArguments</key><array><string>%s</string><string>%s</string></array>
                  <key>RunAtLoad</key><true/>
                  <key>AbandonProcessGroup</key><true/>
                  <key>ProcessType</key><string>Interactive</string>
                  <key>LimitLoadToSessionType</key><string>Aqua</string>
                </dict>
                </plist>
                """.formatted(LABEL, escape(launcher.toString()), escape(argument));
        Files.createDirectories(directory);
        Files.writeString(file, agent);
    }

    /// Why macOS would not start the launcher at login.
    private Optional<String> locationProblem() {
        String path = launcher.toString();
        if (path.contains("/AppTranslocation/")) {
            return Optional.of("macOS runs Stationmaster from a temporary copy. "
                    + "Move it to Applications with the Finder, and open it there.");
        }
        for (String name : PROTECTED_DIRECTORIES) {
            String prefix = home.resolve(name) + "/";
            if (path.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return Optional.of("macOS may not start a program in " + home.resolve(name) + " at login. "
                        + "Move the app to Applications, or a checkout to a directory such as ~/Developer.");
            }
        }
        return Optional.empty();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
