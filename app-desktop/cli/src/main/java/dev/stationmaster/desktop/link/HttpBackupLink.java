package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.BackupRequest;
import dev.stationmaster.gateway.contract.ErrorView;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.contract.RestoreRequest;
import dev.stationmaster.gateway.endpoint.ApiCall;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A [BackupLink] to the management API.
public record HttpBackupLink(ApiClient api) implements BackupLink {

    @Override
    public InputStream download(List<String> stations, boolean isPartial) {
        return api.stream(
                BackupEndpoints.BACK_UP.call().queryIfSet(BackupEndpoints.PARTIAL, isPartial ? "true" : ""),
                HttpRequest.BodyPublishers.ofByteArray(Json.bytes(new BackupRequest(stations))));
    }

    @Override
    public RestorePlan plan(BackupManifest manifest, RestoreOptions options) {
        return api.send(with(options, BackupEndpoints.PLAN_RESTORE.call())
                .body(new RestoreRequest(manifest, options.stations(), options.replicas())));
    }

    private static <B, R> ApiCall<B, R> with(RestoreOptions options, ApiCall<B, R> call) {
        return call.queryIfSet(BackupEndpoints.NAME, options.name())
                .query(BackupEndpoints.RETENTION, options.retentionSeconds())
                .queryIfSet(
                        BackupEndpoints.ONLY,
                        options.only().stream().map(RestoreOptions::word).collect(Collectors.joining(" ")));
    }

    @Override
    public RestorePlan restore(Path file, RestoreOptions options, Consumer<RestoreProgress> onProgress)
            throws IOException {
        ApiCall<?, ?> call = with(options, BackupEndpoints.RESTORE.call())
                .queryIfSet(BackupEndpoints.STATIONS, String.join(" ", options.stations()))
                .query(BackupEndpoints.REPLICAS, options.replicas());
        InputStream response = api.stream(call, HttpRequest.BodyPublishers.ofFile(file));
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(response, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                RestoreProgress progress = ApiClient.read(line, RestoreProgress.class);
                ErrorView error = progress.error();
                if (error != null) {
                    throw LinkException.refused(error.code(), error.message());
                }
                if (progress.result() != null) {
                    return progress.result();
                }
                onProgress.accept(progress);
            }
        } catch (IOException _) {
            // Reported below, like a response that ends early.
        }
        throw LinkException.unreachable("The connection to " + api.address()
                + " was lost during the restore. Restore the same backup again to continue");
    }
}
