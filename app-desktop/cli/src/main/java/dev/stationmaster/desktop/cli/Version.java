package dev.stationmaster.desktop.cli;

import dev.stationmaster.metadata.Release;
import picocli.CommandLine.IVersionProvider;

/// The version of this build.
final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {"Stationmaster " + Release.current()};
    }
}
