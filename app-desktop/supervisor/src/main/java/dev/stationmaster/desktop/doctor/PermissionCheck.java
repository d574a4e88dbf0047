package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.OwnerOnly;
import dev.stationmaster.metadata.OwnerOnly.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that this user can write the data directory, and that other users cannot read its secrets.
final class PermissionCheck {
    /// Reaches the directories of Raft groups; the files of every stream would be too many.
    private static final int DEPTH = 3;

    private final DataInspection inspection;

    PermissionCheck(DataInspection inspection) {
        this.inspection = inspection;
    }

    Finding run() throws IOException {
        Optional<Path> denied = firstDenied(inspection.data().root(), DEPTH);
        if (denied.isPresent()) {
            return Check.PERMISSIONS.failed(
                    "User " + System.getProperty("user.name") + " cannot read or write " + denied.get()
                            + ", which is owned by "
                            + Files.getOwner(denied.get()).getName() + ".",
                    Remedy.manual(
                            "Run Stationmaster as the owner of the data directory, or give this user access to all of it, such as with "
                                    + (OperatingSystem.current() == OperatingSystem.WINDOWS
                                            ? "`icacls /grant`."
                                            : "`chown -R` and `chmod -R u+rwX`."),
                            List.of()));
        }
        List<Path> exposed = withAccess(Access.OTHERS);
        if (exposed.isEmpty()) {
            return withAccess(Access.UNKNOWN).isEmpty()
                    ? Check.PERMISSIONS.ok("The data directory is writable, and its secrets are private.")
                    : Check.PERMISSIONS.unknown(
                            "The data directory is writable, but its file system does not report who can read the secrets.");
        }
        String names = exposed.stream().map(Path::toString).collect(Collectors.joining(", "));
        return Check.PERMISSIONS.failed(
                "Other users have access to " + names + ".",
                Remedy.automatic("Restrict access to the owner.", Check.PERMISSIONS));
    }

    void fix() throws IOException {
        for (Path path : withAccess(Access.OTHERS)) {
            OwnerOnly.restrict(path);
        }
    }

    private List<Path> withAccess(Access access) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (Path path : inspection.privatePaths()) {
            if (OwnerOnly.access(path) == access) {
                paths.add(path);
            }
        }
        return paths;
    }

    /// Skips what is not the cluster's, and files that vanish during the walk.
    private Optional<Path> firstDenied(Path path, int depth) {
        if (!(Files.isReadable(path) && Files.isWritable(path)) && Files.exists(path)) {
            return Optional.of(path);
        }
        String[] names = depth == 0 ? null : path.toFile().list();
        return Stream.of(names == null ? new String[0] : names)
                .filter(name -> depth == DEPTH
                        ? name.matches("node-\\d+|postgres|gateway|logs|run|tls|\\w+\\.json")
                        : !name.equals("lost+found") && !name.equals("release"))
                .sorted()
                .flatMap(name -> firstDenied(path.resolve(name), depth - 1).stream())
                .findFirst();
    }
}
