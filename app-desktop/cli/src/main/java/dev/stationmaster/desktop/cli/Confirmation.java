package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Stands in for a missing `--yes`: asks on a terminal, and refuses elsewhere.
record Confirmation(Optional<Terminal> terminal) {

    static final String OR_PREVIEW = "Add --yes to confirm, or --dry-run to preview";

    /// A program reads JSON, even on a terminal.
    static Confirmation of(boolean json) {
        return new Confirmation(json ? Optional.empty() : Terminal.find());
    }

    boolean canAsk() {
        return terminal.isPresent();
    }

    void require(String consequence) {
        require(consequence, "Add --yes to confirm");
    }

    /// Does nothing unless the file exists.
    void requireOverwrite(Path file) {
        if (!StandardStream.isDash(file) && Files.isRegularFile(file)) {
            require(file + " already exists.", "Add --yes to overwrite it", "Overwrite it?");
        }
    }

    /// Returns only if the user agrees.
    ///
    /// @param consequence whole sentences; `""` if they were printed already
    /// @param remedy ends the error that a script gets
    void require(String consequence, String remedy) {
        require(consequence, remedy, "Continue?");
    }

    void require(String consequence, String remedy, String question) {
        Terminal asked = terminal.orElseThrow(() -> ClusterException.wrongUsage((consequence + " " + remedy).strip()));
        if (!consequence.isEmpty()) {
            asked.println(consequence);
        }
        if (!asked.readLine(question + " [y/N] ").orElse("").strip().matches("(?i)y|yes")) {
            throw ClusterException.failed("SM-STOPPED", "Canceled; nothing has changed");
        }
    }
}
