package dev.stationmaster.desktop.remote;

import java.util.ArrayList;
import java.util.List;
/// The cluster that the command line asks the console to open.
///
/// @param password `""` if none was given

public record ConsoleRequest(KnownCluster cluster, String password) {
    /// Arguments that parse to the same request in any working directory.
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(cluster.options());
        if (!password.isEmpty()) {
            arguments.addAll(List.of("--password", password));
        }
        return arguments;
    }

    /// Omits the password.
    @Override
    public String toString() {
        return cluster.toString();
    }
}
