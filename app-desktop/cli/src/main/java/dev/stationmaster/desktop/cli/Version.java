package dev.stationmaster.desktop.cli;

import dev.stationmaster.metadata.Release;
import picocli.CommandLine.IVersionProvider;

/// The version of this build.
public final class Version implements IVersionProvider {
    /// Whether the arguments ask only for the version, which needs no parser.
    public static boolean isRequested(String[] arguments) {
        return arguments.length == 1 && (arguments[0].equals("--version") || arguments[0].equals("-V"));
    }

    public static String line() {
        return "Stationmaster " + Release.current();
    }

    @Override
    public String[] getVersion() {
        return new String[] {line()};
    }
}
