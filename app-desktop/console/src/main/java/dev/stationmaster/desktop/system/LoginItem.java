package dev.stationmaster.desktop.system;

import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The entry by which the operating system runs the console when the user logs in.
public interface LoginItem {
    /// The preference that holds the data directory to start. It is no argument, which Windows could damage.
    String DATA_PREFERENCE = "autostart.data";

    /// False if the entry runs another program, as it does after this one was moved.
    boolean isEnabled() throws IOException;

    void setEnabled(boolean isEnabled) throws IOException;

    /// Empty if this process belongs to neither a package nor a checkout.
    static Optional<LoginItem> ofThisUser(String argument) {
        Path home = UserPaths.home();
        return LauncherPath.ofThisProcess().map(launcher -> switch (OperatingSystem.current()) {
            case WINDOWS -> new RunKey(launcher, argument);
            case MACOS -> new LaunchAgent(home, launcher, argument);
            case LINUX ->
                new AutostartEntry(
                        Variables.path(Variables.all(), "XDG_CONFIG_HOME").orElse(home.resolve(".config")),
                        launcher,
                        argument);
        });
    }
}
