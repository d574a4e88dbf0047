package dev.stationmaster.desktop.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The login item of macOS: a property list in `~/Library/LaunchAgents`.
final class LaunchAgent implements LoginItem {
    private static final String LABEL = "dev.stationmaster.console";

    private final Path directory;
    private final Path file;
    private final Path launcher;
    private final String argument;

    LaunchAgent(Path home, Path launcher, String argument) {
        this.directory = home.resolve("Library/LaunchAgents");
        this.file = directory.resolve(LABEL + ".plist");
        this.launcher = launcher;
        this.argument = argument;
    }

    @Override
    public boolean isEnabled() {
        return Files.exists(file);
    }

    @Override
    public void setEnabled(boolean isEnabled) throws IOException {
        if (!isEnabled) {
            Files.deleteIfExists(file);
            return;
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

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
