package dev.stationmaster.metadata;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What an [OwnedDirectory] is used for: the names that Stationmaster writes in it, and the files that identify one
/// that has no [#marker], as those of releases up to 0.5.0.
public enum DirectoryKind {
    /// The data directory of `up`.
    CLUSTER(
            withTemporaryNames(
                    "run logs gateway tls drills node-1 node-2 node-3 node-4 node-5 postgres postgres.new"
                            + " postgres.password postgres-bin postgres-bin.unpacking postgres-before-move"
                            + " postgres-dump.zip postgres-dump.partial postgres-upgrade postgres-upgrade.new"
                            + " postgres-upgrade.password",
                    "cluster.json secrets.json tls.json proxies.json network.json protocols.json disk-limit.json"
                            + " memory.json root-password.json",
                    ".new"),
            new Evidence("cluster.json", "\"stationmaster-[0-9a-f]{8}\".*\"diskIds\""),
            new Evidence("secrets.json", "\"internalPassword\".*\"clusterSecret\".*\"refreshJwtSecret\""),
            // The remaining files identify a directory whose first start did not get far.
            new Evidence("protocols.json", "\"mqttAnonymous\""),
            new Evidence("memory.json", "\"nodeMebibytes\""),
            new Evidence("run/last-start.json", "\"portsAuto\""),
            new Evidence("logs/supervisor-errors.log", "^\\z|^stationmaster: |^Picked up ")),

    /// The directory of a node, and the store of a bare broker or of one of its accounts.
    NODE(
            withTemporaryNames(
                    "lock raft log streams restore replaced foreign diverged before-recovery accounts"
                            + " stationmaster.ballast",
                    "disk.json topology.json losses.json cluster.json account recreate-streams",
                    ".tmp"),
            new Evidence("disk.json", "^\\{\"diskId\":\"[0-9a-f]+\"(,\"checksum\"|,\"formed\"|}$)"),
            // The remaining files identify a directory whose disk ID is damaged or lost.
            new Evidence("topology.json", "^\\{\"version\":\\d+,\"checksum\":\\d+,\"topology\":"),
            new Evidence("streams/meta/checkpoint", "^SMCP"),
            new Evidence("streams/r1-1/checkpoint", "^SMCP")),

    /// The data directory of a gateway without a supervisor.
    GATEWAY(List.of("lock", "gateway"), Evidence.exists("gateway/history/tens")),

    /// The work directory of the training run that creates the startup caches.
    TRAINING(List.of("scratch"), Evidence.exists("training.log")),

    /// A temporary cluster's data directory, all of which is ours.
    TEMPORARY(List.of(), Evidence.exists("temporary.lock")),

    /// Extracted PostgreSQL programs, or a database that is being created, all of which is ours.
    POSTGRES(
            List.of(),
            new Evidence("unpacked", "^/postgres-\\w+-\\w+\\.txz "),
            Evidence.exists("unpacked.crc32"),
            new Evidence("postmaster.opts", "\"cluster_name=stationmaster\""));

    private final List<String> names;
    private final List<Evidence> evidence;

    DirectoryKind(List<String> names, Evidence... evidence) {
        this.names = names;
        this.evidence = List.of(evidence);
    }

    /// The entries that belong to Stationmaster; all others are the user's. Empty if the directory cannot be shared.
    public List<String> names() {
        return names;
    }

    /// The name of the empty file that records a claim. It is not hidden, so that `rm -r *` ends the claim.
    public String marker() {
        return "stationmaster-" + name().toLowerCase(Locale.ROOT) + ".tag";
    }

    /// @throws IOException if a file that could identify the directory is unreadable, and no other does
    boolean identifies(Path directory) throws IOException {
        if (Files.isRegularFile(directory.resolve(marker()))) {
            return true;
        }
        IOException unreadable = null;
        for (Evidence file : evidence) {
            try {
                if (file.isIn(directory)) {
                    return true;
                }
            } catch (IOException e) {
                unreadable = e;
            }
        }
        if (unreadable != null) {
            throw unreadable;
        }
        return false;
    }

    /// @param replaced files that are written under a name with `suffix`, and then renamed
    private static List<String> withTemporaryNames(String entries, String replaced, String suffix) {
        return Stream.concat(
                        Stream.of(entries.split(" ")),
                        Stream.of(replaced.split(" ")).flatMap(file -> Stream.of(file, file + suffix)))
                .toList();
    }

    /// @param pattern found near the start of the file; empty if its name is enough
    private record Evidence(String file, String pattern) {
        private static final int BYTES_READ = 8192;

        static Evidence exists(String file) {
            return new Evidence(file, "");
        }

        boolean isIn(Path directory) throws IOException {
            Path path = directory.resolve(file);
            if (pattern.isEmpty() || !Files.isRegularFile(path)) {
                return pattern.isEmpty() && Files.exists(path);
            }
            try (InputStream in = Files.newInputStream(path)) {
                // An editor may have saved the file as UTF-16.
                String text = new String(in.readNBytes(BYTES_READ), StandardCharsets.ISO_8859_1).replace("\0", "");
                return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).find();
            }
        }
    }
}
