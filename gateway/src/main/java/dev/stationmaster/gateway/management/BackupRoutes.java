package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.backup.ClusterBackup;
import dev.stationmaster.gateway.backup.ClusterRestore;
import dev.stationmaster.gateway.backup.RestorePlanner;
import dev.stationmaster.gateway.backup.UploadedBackup;
import dev.stationmaster.gateway.contract.BackupRequest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.contract.RestoreRequest;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.http.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// `/api/console/backup` and `/api/console/restore`. The declared audit events record the start, and these handlers
/// record the outcome.
public final class BackupRoutes {

    private final ClusterBackup backups;
    private final RestorePlanner planner;
    private final ClusterRestore restores;
    private final Path uploadDirectory;
    private final AuditTrail audit;

    public BackupRoutes(
            ClusterBackup backups,
            RestorePlanner planner,
            ClusterRestore restores,
            Path uploadDirectory,
            AuditTrail audit) {
        this.backups = backups;
        this.planner = planner;
        this.restores = restores;
        this.uploadDirectory = uploadDirectory;
        this.audit = audit;
    }

    public void addTo(ApiRouter router) {
        router.addRaw(BackupEndpoints.BACK_UP, this::backUp);
        router.add(BackupEndpoints.PLAN_RESTORE, this::plan);
        router.addUpload(BackupEndpoints.RESTORE, this::restore);
    }

    private Response backUp(ApiRequest<BackupRequest> request) {
        List<String> names = Objects.requireNonNullElse(request.body().stations(), List.of());
        if (names.stream().anyMatch(name -> name == null || name.isBlank())) {
            throw Refusal.invalid("Field 'stations' must not contain an empty name");
        }
        ClusterBackup.Prepared backup =
                backups.prepare(names, BackupEndpoints.PARTIAL.of(request).equals("true"));
        return Response.stream(200, BackupEndpoints.ARCHIVE, out -> {
            boolean isComplete = false;
            try {
                isComplete = backup.writeTo(out);
            } finally {
                String scope = names.isEmpty() ? "the cluster" : String.join(", ", names);
                record(request, "backup", isComplete ? "Backed up {scope}" : "Failed to back up {scope}", scope);
            }
        });
    }

    private RestorePlan plan(ApiRequest<RestoreRequest> request) {
        RestoreRequest body = request.body();
        return planner.plan(
                body.manifest(),
                options(
                        request,
                        Objects.requireNonNullElse(body.stations(), List.of()),
                        Objects.requireNonNullElse(body.replicas(), 0)));
    }

    private static RestoreOptions options(ApiRequest<?> request, List<String> stations, int replicas) {
        return new RestoreOptions(
                stations,
                replicas,
                BackupEndpoints.NAME.of(request),
                BackupEndpoints.RETENTION.of(request),
                RestoreOptions.kinds(words(BackupEndpoints.ONLY.of(request))));
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    private Response restore(ApiRequest<String> request) throws IOException {
        List<String> names = words(BackupEndpoints.STATIONS.of(request));
        RestoreOptions options = options(request, names, BackupEndpoints.REPLICAS.countOf(request));
        UploadedBackup upload = UploadedBackup.receive(request.http().stream(), uploadDirectory);
        ClusterRestore.Run run;
        try {
            run = restores.prepare(upload, options);
        } catch (RuntimeException e) {
            upload.close();
            throw e;
        }
        // The writer is not called if the client has disconnected.
        request.http().onCallerGone(upload::close);
        return Response.stream(200, BackupEndpoints.JSON_LINES, out -> {
            boolean isComplete = false;
            try (upload) {
                RestoreProgress last = run.execute(progress -> send(progress, out));
                isComplete = last.error() == null;
                out.write(line(last));
            } finally {
                String scope = names.isEmpty() ? "a backup" : String.join(", ", names) + " from a backup";
                record(request, "restore", isComplete ? "Restored {scope}" : "Failed to restore {scope}", scope);
            }
        });
    }

    private static void send(RestoreProgress progress, OutputStream out) {
        try {
            out.write(line(progress));
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] line(RestoreProgress progress) {
        return (Json.mapper().writeValueAsString(progress) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private void record(ApiRequest<?> request, String action, String message, String scope) {
        audit.write(
                AuditEvent.of(action, message, ""),
                request.user(),
                request.http().head().address().getHostAddress(),
                true,
                _ -> List.of(scope));
    }
}
