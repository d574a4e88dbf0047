package dev.stationmaster.desktop.system;

import static com.sun.jna.platform.win32.WinReg.HKEY_CURRENT_USER;

import com.sun.jna.platform.win32.Advapi32Util;
import com.sun.jna.platform.win32.Win32Exception;
import java.io.IOException;
import java.nio.file.Path;

/// The login item of Windows: a value of the user's `Run` key. The registry API keeps any character of a path.
final class RunKey implements LoginItem {
    private static final String KEY = "Software\\Microsoft\\Windows\\CurrentVersion\\Run";
    private static final String NAME = "Stationmaster";
    private static final int COMMAND_LENGTH_MAX = 260;

    private final String quotedLauncher;
    private final String argument;

    RunKey(Path launcher, String argument) {
        // A Windows path cannot contain a double quote.
        this.quotedLauncher = "\"" + launcher + "\"";
        this.argument = argument;
    }

    @Override
    public boolean isEnabled() throws IOException {
        try {
            return exists()
                    && Advapi32Util.registryGetValue(HKEY_CURRENT_USER, KEY, NAME) instanceof String command
                    && command.regionMatches(true, 0, quotedLauncher, 0, quotedLauncher.length());
        } catch (Win32Exception failure) {
            throw new IOException("HKEY_CURRENT_USER\\" + KEY + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void setEnabled(boolean isEnabled) throws IOException {
        try {
            if (isEnabled) {
                String command = command();
                Advapi32Util.registryCreateKey(HKEY_CURRENT_USER, KEY);
                Advapi32Util.registrySetStringValue(HKEY_CURRENT_USER, KEY, NAME, command);
            } else if (exists()) {
                Advapi32Util.registryDeleteValue(HKEY_CURRENT_USER, KEY, NAME);
            }
        } catch (Win32Exception failure) {
            throw new IOException("HKEY_CURRENT_USER\\" + KEY + ": " + failure.getMessage(), failure);
        }
    }

    private static boolean exists() {
        return Advapi32Util.registryValueExists(HKEY_CURRENT_USER, KEY, NAME);
    }

    String command() throws IOException {
        String command = quotedLauncher + " " + argument;
        if (command.length() > COMMAND_LENGTH_MAX) {
            throw new IOException("the command " + command + " has " + command.length()
                    + " characters, and Windows allows " + COMMAND_LENGTH_MAX);
        }
        return command;
    }
}
