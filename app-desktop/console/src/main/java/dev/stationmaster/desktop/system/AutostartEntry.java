package dev.stationmaster.desktop.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The login item of Linux desktops: a file in `~/.config/autostart`.
public final class AutostartEntry implements LoginItem {
    /// What the desktops' own settings write to turn an entry off.
    private static final Set<String> DISABLED = Set.of("Hidden=true", "X-GNOME-Autostart-enabled=false");

    private final Path directory;
    private final Path file;
    private final Path launcher;
    private final String argument;

    public AutostartEntry(Path configHome, Path launcher, String argument) {
        this.directory = configHome.resolve("autostart");
        this.file = directory.resolve("dev.stationmaster.console.desktop");
        this.launcher = launcher;
        this.argument = argument;
    }

    @Override
    public boolean isEnabled() throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.contains("TryExec=" + escape(launcher.toString()))
                && lines.stream().noneMatch(DISABLED::contains);
    }

    @Override
    public void setEnabled(boolean isEnabled) throws IOException {
        if (!isEnabled) {
            Files.deleteIfExists(file);
            return;
        }
        // The launcher is a shell script. It is passed as an argument, because a program's name may not have = or %.
        // TryExec makes desktops skip the entry once the product is uninstalled.
        String entry = """
                [Desktop Entry]
                Type=Application
                Name=Stationmaster
                Comment=Start the local cluster and the tray icon
                Icon=dev.stationmaster.console
                Terminal=false
                TryExec=%s
                Exec=/bin/sh %s %s
                """.formatted(escape(launcher.toString()), escape(quote(launcher.toString())), argument);
        Files.createDirectories(directory);
        Files.writeString(file, entry);
    }

    /// As an argument of `Exec`.
    private static String quote(String text) {
        return '"' + text.replaceAll("[\"`$\\\\]", "\\\\$0").replace("%", "%%") + '"';
    }

    /// As the value of any key.
    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
    }
}
