package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.DataInspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that this user can write the data directory, and that other users cannot read its secrets.
final class PermissionCheck {
    /// Reaches the directories of Raft groups; the files of every stream would be too many.
    private static final int DEPTH = 3;

    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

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
                            "Run Stationmaster as the owner of the data directory, or give this user access to all of it, such as with `chown -R` and `chmod -R u+rwX`.",
                            List.of()));
        }
        List<Path> exposed = exposed();
        if (exposed.isEmpty()) {
            return Check.PERMISSIONS.ok(
                    isPosix()
                            ? "The data directory is writable, and its secrets are private."
                            : "The data directory is writable.");
        }
        String names = exposed.stream().map(Path::toString).collect(Collectors.joining(", "));
        return Check.PERMISSIONS.failed(
                "Other users have access to " + names + ".",
                Remedy.automatic("Restrict access to the owner.", Check.PERMISSIONS));
    }

    void fix() throws IOException {
        for (Path path : exposed()) {
            Files.setPosixFilePermissions(
                    path, Files.isDirectory(path) ? OWNER : PosixFilePermissions.fromString("rw-------"));
        }
    }

    private List<Path> exposed() throws IOException {
        List<Path> exposed = new ArrayList<>();
        for (Path path : isPosix() ? inspection.privatePaths() : List.<Path>of()) {
            if (!OWNER.containsAll(Files.getPosixFilePermissions(path))) {
                exposed.add(path);
            }
        }
        return exposed;
    }

    private boolean isPosix() {
        return inspection
                .data()
                .root()
                .getFileSystem()
                .supportedFileAttributeViews()
                .contains("posix");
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
