package dev.stationmaster.desktop.cli;

import dev.stationmaster.metadata.Release;
import picocli.CommandLine.IVersionProvider;

/// The version of this build.
public final class Version {
    private Version() {}

    /// Whether the arguments ask only for the version, which needs no parser.
    public static boolean isRequested(String[] arguments) {
        return arguments.length == 1 && (arguments[0].equals("--version") || arguments[0].equals("-V"));
    }

    public static String line() {
        return "Stationmaster " + Release.current();
    }

    /// A class of its own, because a class that implements an interface of picocli is left out of the AOT cache.
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {line()};
        }
    }
}
