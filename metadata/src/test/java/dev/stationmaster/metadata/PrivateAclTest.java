package dev.stationmaster.metadata;

import static java.nio.file.attribute.AclEntryPermission.EXECUTE;
import static java.nio.file.attribute.AclEntryPermission.READ_DATA;
import static java.nio.file.attribute.AclEntryPermission.WRITE_ACL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateAclTest {
    private static final UserPrincipal USER = () -> "ada";
    private static final GroupPrincipal ADMINISTRATORS = () -> "Administratoren";
    private static final GroupPrincipal USERS = () -> "Benutzer";
    private static final List<AclEntry> PROFILE = List.of(
            allow(USER, READ_DATA, WRITE_ACL), allow(ADMINISTRATORS, READ_DATA, WRITE_ACL), allow(USERS, EXECUTE));
    private static final List<AclEntry> DATA_DRIVE =
            List.of(allow(ADMINISTRATORS, READ_DATA, WRITE_ACL), allow(USERS, READ_DATA));

    private final View view = new View();

    @Test
    void theProfileIsPrivateAndADataDriveIsNot() throws IOException {
        PrivateAcl acl = new PrivateAcl(USER, PROFILE);
        assertThat(acl.admitsOthers(PROFILE)).isFalse();
        assertThat(acl.admitsOthers(DATA_DRIVE)).isTrue();
    }

    @Test
    void aDirectoryOfAnElevatedProcessAdmitsTheUserAndPassesThatOn() throws IOException {
        new PrivateAcl(ADMINISTRATORS, PROFILE).restrict(view, true, () -> true);

        assertThat(view.acl).extracting(AclEntry::principal).containsExactlyInAnyOrder(USER, ADMINISTRATORS);
        assertThat(view.acl)
                .allSatisfy(entry -> assertThat(entry.flags())
                        .containsExactlyInAnyOrder(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT));
    }

    @Test
    void theUserIsNeverLockedOut() throws IOException {
        assertThatThrownBy(() -> new PrivateAcl(ADMINISTRATORS, List.of())).isInstanceOf(IOException.class);

        PrivateAcl acl = new PrivateAcl(USER, PROFILE);
        assertThatThrownBy(() -> acl.restrict(view, false, () -> false)).isInstanceOf(IOException.class);
        assertThat(view.acl).isEqualTo(DATA_DRIVE);
    }

    @Test
    void aFileSystemWithoutAccessControlIsUsableAndNotReportedAsPrivate(@TempDir Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("fat.zip"), Map.of("create", "true"))) {
            Path file = zip.getPath("secret");
            OwnerOnly.write(file, "text");

            assertThat(Files.readString(file)).isEqualTo("text");
            assertThat(OwnerOnly.access(file)).isEqualTo(OwnerOnly.Access.UNKNOWN);
        }
    }

    private static AclEntry allow(UserPrincipal principal, AclEntryPermission... permissions) {
        return AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(principal)
                .setPermissions(permissions)
                .build();
    }

    private static final class View implements AclFileAttributeView {
        private List<AclEntry> acl = DATA_DRIVE;

        @Override
        public String name() {
            return "acl";
        }

        @Override
        public List<AclEntry> getAcl() {
            return acl;
        }

        @Override
        public void setAcl(List<AclEntry> entries) {
            acl = entries;
        }

        @Override
        public UserPrincipal getOwner() {
            return USER;
        }

        @Override
        public void setOwner(UserPrincipal owner) {
            throw new UnsupportedOperationException();
        }
    }
}
