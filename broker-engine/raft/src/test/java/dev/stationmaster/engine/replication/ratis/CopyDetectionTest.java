package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// What the usual tools do to the Raft files of an open replica, which are in `$LIVE`. A close of the mark alone is a
/// crash.
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class CopyDetectionTest {
    private static final String COPIED = "its files were restored from a copy";
    private static final String BACKUP = "cp -a \"$LIVE\" old";
    private static final String OVERWRITE = "cp -a old/. \"$LIVE\"";

    static final List<String> HARMLESS = List.of(
            "chown -R \"$(id -u)\" \"$LIVE\"",
            "chmod -R g+rwX \"$LIVE\"",
            "cp -al \"$LIVE\" \"$(mktemp -d -p .)\"",
            "mv \"$LIVE\" moved && mv moved \"$LIVE\"");

    static final List<String> RESTORES = List.of(
            "rm -r \"$LIVE\" && cp -r old \"$LIVE\"",
            "rm -r \"$LIVE\" && cp -a old \"$LIVE\"",
            "rm -r \"$LIVE\" && mv old \"$LIVE\"",
            "cp -r old/. \"$LIVE\"",
            OVERWRITE,
            OVERWRITE + " && chmod -R g+rwX \"$LIVE\"",
            "tar -C old --format=posix -cf - . | tar -C \"$LIVE\" -xf -",
            "tar -C old --format=posix -cf - . | tar -C \"$LIVE\" --overwrite -xf -",
            // Like rsync, without and with --inplace, which skips the file that never changes.
            "rm old/created && cp -a --remove-destination old/. \"$LIVE\"",
            "rm old/created && " + OVERWRITE);

    @TempDir
    Path directory;

    private RaftFiles files;
    private Path markFile;
    private HighWaterMark mark;

    @BeforeEach
    void create() throws IOException {
        assumeTrue(FileFaults.hasBirthTimes(directory), "the file system has no birth times");
        files = new RaftFiles(ThreeLogs.config(directory, 1, node -> node), GroupId.META);
        markFile = files.directory().resolve(HighWaterMark.FILE);
        assertThat(open()).isEmpty();
    }

    @AfterEach
    void close() throws IOException {
        if (mark != null) {
            mark.close();
        }
    }

    @ParameterizedTest
    @FieldSource("HARMLESS")
    void aChangeOfAttributesIsNoCopy(String change) throws IOException {
        run(change);
        stop();
        assertThat(open()).as("while running").isEmpty();

        stop();
        run(change);
        assertThat(open()).as("after a stop").isEmpty();

        mark.close();
        run(change);
        assertThat(open()).as("after a crash").isEmpty();
    }

    /// An SELinux label is one.
    @Test
    void anExtendedAttributeIsNoCopy() throws IOException {
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("user"), "no extended attributes");
        stop();
        FileFaults.awaitLaterFileTime(directory);
        try (Stream<Path> paths = Files.walk(files.directory())) {
            for (Path path : paths.toList()) {
                Files.setAttribute(path, "user:label", new byte[] {1});
            }
        }

        assertThat(open()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("RESTORES")
    void aCopyOfAStoppedReplicaIsNoticedOnceItHasRun(String restore) throws IOException {
        stop();
        run(BACKUP);
        assertThat(open()).isEmpty();
        vote();
        mark.close();
        run(restore);

        assertThat(open()).isEqualTo(COPIED);
    }

    @ParameterizedTest
    @FieldSource("RESTORES")
    void aCopyOfARunningReplicaIsNoticedAfterAStop(String restore) throws IOException {
        run(BACKUP);
        vote();
        stop();
        run(restore);

        assertThat(open()).isEqualTo(COPIED);
    }

    @ParameterizedTest
    @FieldSource("RESTORES")
    void aCopyOfARunningReplicaIsNoticedAfterARenewalAndACrash(String restore) throws IOException {
        run(BACKUP);
        vote();
        mark.renewSentinel();
        mark.close();
        run(restore);

        assertThat(open()).isEqualTo(COPIED);
    }

    /// Its mark is the current one, but its vote is not.
    @Test
    void aCopyOfHardLinksIsNoticed() throws IOException {
        run("cp -al \"$LIVE\" old");
        vote();
        stop();
        run("rm -r \"$LIVE\" && mv old \"$LIVE\"");

        assertThat(open()).isEqualTo(COPIED);
    }

    @Test
    void aRestoreOverOpenFilesIsNoticedAtTheNextStart() throws IOException {
        run(BACKUP);
        vote();
        mark.renewSentinel();
        run(OVERWRITE);
        stop();

        assertThat(open()).isEqualTo(COPIED);
    }

    @Test
    void aCrashDuringARenewalIsNoCopy() throws IOException {
        Path sentinel = files.directory().resolve(Sentinel.FILE);
        mark.close();
        Files.write(markFile, mark.current().withSentinel(Provenance.UNKNOWN).encode());
        Files.delete(sentinel);

        assertThat(open()).isEmpty();
        assertThat(sentinel).exists();
    }

    @Test
    void withoutABirthTimeTheIdentityIsUnknown() throws IOException {
        Path sentinel = files.directory().resolve(Sentinel.FILE);
        assertThat(new Sentinel(files.directory()).identity()).isNotEqualTo(Provenance.UNKNOWN);

        Files.setAttribute(sentinel, "lastModifiedTime", Files.getAttribute(sentinel, "creationTime"));
        assertThat(new Sentinel(files.directory()).identity()).isEqualTo(Provenance.UNKNOWN);
    }

    @Test
    void aRollbackToRelease040AndAnotherUpgradeFindNoCopy() throws IOException {
        stop();
        run("chmod -R g+rwX \"$LIVE\"");
        assertThat(open()).isEmpty();
        stop();

        assertThat(files.mark().orElseThrow().files())
                .as("what 0.4.0 compares")
                .isEqualTo(HighWaterMark.provenance(files.directory()));
        rewriteAsRelease040();
        assertThat(open()).isEmpty();
    }

    @Test
    void aCopyMadeUnderRelease040IsNoticed() throws IOException {
        stop();
        rewriteAsRelease040();
        run(BACKUP + " && rm -f old/" + Sentinel.FILE);
        assertThat(open()).isEmpty();
        vote();
        stop();
        run(OVERWRITE);

        assertThat(open()).isEqualTo(COPIED);
    }

    /// Returns why the replica abstains.
    private String open() throws IOException {
        LogRecovery.Result result = LogRecovery.run(files, Position.NONE, 3, NodeConfig.Sync.ALWAYS);
        mark = result.mark();
        return result.reason();
    }

    private void vote() throws IOException {
        files.vote().write(7, "n2-disk2");
    }

    private void stop() throws IOException {
        mark.onLogClosed();
        mark.close();
    }

    private void run(String script) throws IOException {
        FileFaults.run(script, files, directory);
    }

    private void rewriteAsRelease040() throws IOException {
        byte[] bytes = Arrays.copyOf(Files.readAllBytes(markFile), 46);
        ByteBuffer.wrap(bytes).putInt(42, Checksums.crc32c(bytes, 0, 42));
        Files.write(markFile, bytes);
    }
}
