package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.export.ObjectTransfer;
import dev.stationmaster.desktop.export.SafeFileName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.HttpBucketLink;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `stationmaster object`.
@Command(name = "object", mixinStandardHelpOptions = true, description = "Manage object stores.")
final class ObjectCommand extends CommandGroup {
    private static final String ROW = "%-48s %14s  %s";

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List the object stores, or the objects of one.")
    int list(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STORE", arity = "0..1", description = "Object store name.") @Nullable
                    String store,
            @Option(names = "--filter", paramLabel = "TEXT", description = "Part of an object name.") @Nullable
                    String filter) {
        try (ApiClient api = remote.connect()) {
            BucketLink link = new HttpBucketLink(api);
            if (store == null) {
                BucketOutput.list(remote, link, BucketKind.OBJECT_STORE);
                return 0;
            }
            String after = "";
            while (after != null && !Output.stdout().isClosed()) {
                ObjectsView page = link.objects(store, Objects.requireNonNullElse(filter, ""), after);
                if (after.isEmpty() && !remote.json()) {
                    Output.stdout().println(ROW.formatted("NAME", "BYTES", "CHANGED"));
                }
                page.objects().forEach(object -> remote.report(object, row(object)));
                after = page.next();
            }
        }
        return 0;
    }

    private static String row(ObjectsView.StoredObject object) {
        return ROW.formatted(
                object.name(),
                object.link().isEmpty() ? Long.toString(object.size()) : "link",
                TypedValues.formatTime(object.storedMillis()));
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Create an object store.")
    int create(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STORE", description = "Object store name.") String store,
            @Option(names = "--replicas", paramLabel = "1|3|5", description = "Number of replicas (default: 1).")
                    @Nullable
                    Integer replicas) {
        try (ApiClient api = remote.connect()) {
            remote.report(
                    CreationErrors.ofReplicas(
                            api,
                            replicas,
                            () -> new HttpBucketLink(api)
                                    .create(BucketKind.OBJECT_STORE, new BucketRequest(store, null, replicas))),
                    "Created object store " + store + ".");
        }
        return 0;
    }

    @Command(name = "put", mixinStandardHelpOptions = true, description = "Upload a file.")
    int put(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STORE", description = "Object store name.") String store,
            @Parameters(paramLabel = "FILE", description = "File to upload, or - for standard input.") Path file,
            @Option(names = "--name", paramLabel = "NAME", description = "Object name (default: the file name).")
                    @Nullable
                    String name,
            @Option(names = "--yes", description = "Replace the object if it exists.") boolean yes)
            throws IOException, InterruptedException {
        if (name == null && StandardStream.isDash(file)) {
            throw ClusterException.wrongUsage("--name is required to upload standard input");
        }
        ObjectsView.StoredObject object;
        try (ApiClient api = remote.connect()) {
            ObjectTransfer transfer = transfer(api, store, "uploading");
            String objectName = name == null ? String.valueOf(file.getFileName()) : name;
            boolean replaces = yes || transfer.exists(objectName);
            if (replaces && !yes) {
                remote.confirmation()
                        .require("Object " + objectName + " already exists.", "Add --yes to replace it", "Replace it?");
            }
            object = StandardStream.reading(file, source -> transfer.upload(source, objectName, replaces));
        } finally {
            Output.stderr().printProgress("");
        }
        remote.report(
                object, "Uploaded " + object.name() + " (" + TypedValues.formatCount(object.size(), "byte") + ").");
        return 0;
    }

    @Command(name = "get", mixinStandardHelpOptions = true, description = "Download an object and verify its digest.")
    int get(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STORE", description = "Object store name.") String store,
            @Parameters(paramLabel = "NAME", description = "Object name.") String name,
            @Option(
                            names = "--to",
                            paramLabel = "FILE",
                            description =
                                    "File to write, or - for standard output (default: the last part of the name, in the current directory).")
                    @Nullable
                    Path to,
            @Option(names = "--yes", description = "Overwrite FILE if it exists.") boolean yes)
            throws IOException, InterruptedException {
        // An object may be named like standard output.
        Path file = to == null ? Path.of(SafeFileName.of(name).replaceFirst("^-$", "./-")) : to;
        if (!yes) {
            remote.confirmation().requireOverwrite(file);
        }
        ObjectsView.StoredObject object;
        try (ApiClient api = remote.connect()) {
            object = StandardStream.writing(
                    file, target -> transfer(api, store, "downloading").download(name, target));
        } finally {
            Output.stderr().printProgress("");
        }
        StandardStream.report(
                remote,
                file,
                object,
                List.of("Downloaded " + name + " to " + StandardStream.outputName(file) + " ("
                        + TypedValues.formatCount(object.size(), "byte") + ")."));
        return 0;
    }

    private static ObjectTransfer transfer(ApiClient api, String store, String step) {
        return new ObjectTransfer(
                new HttpBucketLink(api), store, fraction -> BackupSummary.printProgress(step, fraction));
    }

    @Command(name = "del", mixinStandardHelpOptions = true, description = "Delete an object.")
    int delete(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STORE", description = "Object store name.") String store,
            @Parameters(paramLabel = "NAME", description = "Object name.") String name,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        if (!yes) {
            remote.confirmation().require("This deletes object " + name + " from object store " + store + ".");
        }
        try (ApiClient api = remote.connect()) {
            new HttpBucketLink(api).deleteObject(store, name, 0);
        }
        remote.report(DoneView.OK, "Deleted object " + name + ".");
        return 0;
    }
}
