package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.HttpBucketLink;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import dev.stationmaster.gateway.contract.KeysView;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `stationmaster kv`.
@Command(name = "kv", mixinStandardHelpOptions = true, description = "Manage key-value buckets.")
final class KeyValueCommand extends CommandGroup {
    private static final int INPUT_BYTES_MAX = 64 << 20;
    private static final String ROW = "%-40s %10s %-9s %10s  %-19s  %s";
    private static final String HEADING = ROW.formatted("KEY", "REVISION", "OPERATION", "BYTES", "CHANGED", "EXPIRES");

    /// The operands that name a key.
    static final class KeyOperands {
        @Parameters(index = "0", paramLabel = "BUCKET", description = "Bucket name.")
        private String bucket = "";

        @Parameters(index = "1", paramLabel = "KEY", description = "Key.")
        private String key = "";
    }

    /// The options of `del` and `purge`.
    static final class RemovalOptions {
        @Option(names = "--revision", paramLabel = "N", description = "Fail unless this is the current revision.")
        private long revision;

        @Option(names = "--yes", description = "Confirm the deletion.")
        private boolean yes;

        void requireConfirmed(Remote remote, String consequence) {
            if (!yes) {
                remote.confirmation().require(consequence + ".");
            }
        }
    }

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List the buckets, or the keys of one, most recently changed first.")
    int list(
            @Mixin Remote remote,
            @Parameters(paramLabel = "BUCKET", arity = "0..1", description = "Bucket name.") @Nullable String bucket,
            @Option(
                            names = "--filter",
                            paramLabel = "TEXT",
                            description = "Part of a key, or a pattern such as eu.*.price.")
                    @Nullable
                    String filter,
            @Option(names = "--deleted", description = "Include deleted keys.") boolean deleted) {
        try (ApiClient api = remote.connect()) {
            BucketLink link = new HttpBucketLink(api);
            if (bucket == null) {
                BucketOutput.list(remote, link, BucketKind.KEY_VALUE);
                return 0;
            }
            Long before = 0L;
            while (before != null && !Output.stdout().isClosed()) {
                KeysView page = link.keys(bucket, Objects.requireNonNullElse(filter, ""), deleted, before);
                if (before == 0 && !remote.json()) {
                    Output.stdout().println(HEADING);
                }
                page.keys().forEach(key -> remote.report(key, row(key)));
                page.damaged().forEach(revision -> Output.stderr().printNotice("revision " + revision + " is damaged"));
                before = page.next();
            }
        }
        return 0;
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Create a bucket.")
    int create(
            @Mixin Remote remote,
            @Parameters(paramLabel = "BUCKET", description = "Bucket name.") String bucket,
            @Option(
                            names = "--history",
                            paramLabel = "N",
                            description = "Revisions to keep of each key, 1 to 64 (default: 1).")
                    @Nullable
                    Integer history,
            @Option(names = "--replicas", paramLabel = "1|3|5", description = "Number of replicas (default: 1).")
                    @Nullable
                    Integer replicas,
            @Option(
                            names = "--marker-ttl",
                            paramLabel = "DURATION",
                            description = "Allow keys with a TTL, and keep the marker of an expired key this long.")
                    @Nullable
                    String markerTtl) {
        try (ApiClient api = remote.connect()) {
            remote.report(
                    CreationErrors.ofReplicas(
                            api,
                            replicas,
                            () -> new HttpBucketLink(api)
                                    .create(
                                            BucketKind.KEY_VALUE,
                                            new BucketRequest(bucket, history, replicas, markerTtl))),
                    "Created bucket " + bucket + ".");
        }
        return 0;
    }

    @Command(name = "get", mixinStandardHelpOptions = true, description = "Print the value of a key.")
    int get(
            @Mixin Remote remote,
            @Mixin KeyOperands operands,
            @Option(names = "--revision", paramLabel = "N", description = "Revision (default: the current one).")
                    long revision) {
        try (ApiClient api = remote.connect()) {
            KeyRevision found = new HttpBucketLink(api).value(operands.bucket, operands.key, revision);
            if (!found.hasValue()) {
                throw ClusterException.failed(
                        "SM-KEY-UNKNOWN",
                        "Key " + operands.key + (found.expired() ? " expired" : " was deleted") + " in revision "
                                + found.revision());
            }
            if (remote.json()) {
                Output.stdout().printJson(found);
            } else {
                Output.stdout().printBytes(found.decodeValue());
            }
        }
        return 0;
    }

    @Command(name = "history", mixinStandardHelpOptions = true, description = "List the stored revisions of a key.")
    int history(@Mixin Remote remote, @Mixin KeyOperands operands) {
        try (ApiClient api = remote.connect()) {
            KeyRevision.History history = new HttpBucketLink(api).history(operands.bucket, operands.key);
            remote.report(
                    history,
                    Stream.concat(
                                    Stream.of(HEADING),
                                    history.revisions().stream().map(KeyValueCommand::row))
                            .toList());
        }
        return 0;
    }

    @Command(name = "put", mixinStandardHelpOptions = true, description = "Set the value of a key.")
    int put(
            @Mixin Remote remote,
            @Mixin KeyOperands operands,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "VALUE",
                            description = "Value (default: all of standard input).")
                    @Nullable
                    String value,
            @Option(
                            names = "--revision",
                            paramLabel = "N",
                            description = "Fail unless this is the current revision; 0 if the key must not exist.")
                    @Nullable
                    Long revision,
            @Option(
                            names = "--ttl",
                            paramLabel = "DURATION",
                            description =
                                    "Delete the key after this duration. The key must be new, and the bucket must have a marker TTL.")
                    @Nullable
                    String ttl)
            throws IOException {
        try (ApiClient api = remote.connect()) {
            byte[] bytes = value == null ? readStandardInput() : value.getBytes(UTF_8);
            report(
                    remote,
                    "Set",
                    operands,
                    new HttpBucketLink(api)
                            .put(
                                    operands.bucket,
                                    operands.key,
                                    KeyUpdate.of(bytes, revision).withTtl(ttl)));
        }
        return 0;
    }

    private static byte[] readStandardInput() throws IOException {
        byte[] bytes = System.in.readNBytes(INPUT_BYTES_MAX + 1);
        if (bytes.length > INPUT_BYTES_MAX) {
            throw ClusterException.wrongUsage("Standard input exceeds " + TypedValues.formatSize(INPUT_BYTES_MAX)
                    + ". Store large files as objects");
        }
        return bytes;
    }

    @Command(name = "del", mixinStandardHelpOptions = true, description = "Delete a key and keep its history.")
    int delete(@Mixin Remote remote, @Mixin KeyOperands operands, @Mixin RemovalOptions options) {
        options.requireConfirmed(remote, "This deletes key " + operands.key + " from bucket " + operands.bucket);
        try (ApiClient api = remote.connect()) {
            report(
                    remote,
                    "Deleted",
                    operands,
                    new HttpBucketLink(api).deleteKey(operands.bucket, operands.key, options.revision));
        }
        return 0;
    }

    @Command(name = "purge", mixinStandardHelpOptions = true, description = "Delete a key and its history.")
    int purge(@Mixin Remote remote, @Mixin KeyOperands operands, @Mixin RemovalOptions options) {
        options.requireConfirmed(
                remote, "This deletes all revisions of key " + operands.key + " from bucket " + operands.bucket);
        try (ApiClient api = remote.connect()) {
            report(
                    remote,
                    "Purged",
                    operands,
                    new HttpBucketLink(api).purgeKey(operands.bucket, operands.key, options.revision));
        }
        return 0;
    }

    private static void report(Remote remote, String verb, KeyOperands operands, KeyUpdate.Result result) {
        remote.report(result, verb + " key " + operands.key + " (revision " + result.revision() + ").");
    }

    private static String row(KeyRevision key) {
        Long expires = key.expiresMillis();
        return ROW.formatted(
                key.key(),
                key.revision(),
                key.expired() ? "expired" : key.operation(),
                key.size(),
                TypedValues.formatTime(key.storedMillis()),
                expires == null ? "-" : TypedValues.formatTime(expires));
    }
}
