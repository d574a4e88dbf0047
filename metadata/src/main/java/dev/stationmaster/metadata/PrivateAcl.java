package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The Windows access control list of a private file. It admits the file's owner and those who control the user's
/// profile folder: normally the user, SYSTEM and Administrators. Their names are localized, so they are not looked up.
///
/// The owner alone would not do. An elevated process creates files as Administrators, and PostgreSQL drops that group.
final class PrivateAcl {
    private static final Set<AclEntryPermission> SENSITIVE = Set.of(
            AclEntryPermission.READ_DATA,
            AclEntryPermission.WRITE_DATA,
            AclEntryPermission.APPEND_DATA,
            AclEntryPermission.WRITE_ACL,
            AclEntryPermission.WRITE_OWNER);

    private final Set<UserPrincipal> admitted = new LinkedHashSet<>();

    /// @throws IOException if only groups would be admitted, which could lock the user out
    PrivateAcl(UserPrincipal owner, List<AclEntry> profile) throws IOException {
        admitted.add(owner);
        grants(profile)
                .filter(entry -> entry.permissions().contains(AclEntryPermission.WRITE_ACL))
                .forEach(entry -> admitted.add(entry.principal()));
        if (admitted.stream().allMatch(GroupPrincipal.class::isInstance)) {
            throw new IOException("the user's account is unknown, and the owner " + owner.getName() + " is a group");
        }
    }

    /// @throws IOException also if the file system stores no access control lists
    static PrivateAcl of(Path path) throws IOException {
        // Java reports a missing list, which admits everyone, as an empty one, which admits nobody.
        if (!Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class)
                || view(path).getAcl().isEmpty()) {
            throw unsupported();
        }
        return new PrivateAcl(view(path).getOwner(), profileAcl());
    }

    private static List<AclEntry> profileAcl() {
        try {
            return view(Path.of(System.getProperty("user.home"))).getAcl();
        } catch (IOException _) {
            return List.of();
        }
    }

    static AclFileAttributeView view(Path path) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        if (view == null) {
            throw unsupported();
        }
        return view;
    }

    private static IOException unsupported() {
        return new IOException("the file system has no access control lists");
    }

    boolean admitsOthers(List<AclEntry> acl) {
        return grants(acl)
                .anyMatch(entry ->
                        !admitted.contains(entry.principal()) && !Collections.disjoint(entry.permissions(), SENSITIVE));
    }

    private static Stream<AclEntry> grants(List<AclEntry> acl) {
        return acl.stream()
                .filter(entry ->
                        entry.type() == AclEntryType.ALLOW && !entry.flags().contains(AclEntryFlag.INHERIT_ONLY));
    }

    /// A directory's list does not protect the files that are already in it, so those come first. Links and sockets
    /// are skipped.
    void restrictTree(Path path) throws IOException {
        AclFileAttributeView view = view(path);
        if (!admitsOthers(view.getAcl())) {
            return;
        }
        boolean isDirectory = Files.isDirectory(path);
        if (isDirectory) {
            for (Path child : children(path)) {
                if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
                        || Files.isRegularFile(child, LinkOption.NOFOLLOW_LINKS)) {
                    restrictTree(child);
                }
            }
        }
        restrict(view, isDirectory, () -> Files.isReadable(path));
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }

    /// Restores the previous list if the new one locks this process out, as on a server that knows the user by another
    /// account.
    void restrict(AclFileAttributeView view, boolean isDirectory, BooleanSupplier isAccessible) throws IOException {
        List<AclEntry> previous = view.getAcl();
        view.setAcl(admitted.stream().map(who -> fullControl(who, isDirectory)).toList());
        if (!isAccessible.getAsBoolean()) {
            view.setAcl(previous);
            throw new IOException("a private access control list would exclude this user");
        }
    }

    private static AclEntry fullControl(UserPrincipal principal, boolean isInherited) {
        return AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(principal)
                .setPermissions(AclEntryPermission.values())
                .setFlags(isInherited ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                .build();
    }
}
