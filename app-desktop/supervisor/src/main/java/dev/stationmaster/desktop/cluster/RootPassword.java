package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.PasswordRule;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// Root's password as who owns the data directory sets it, without knowing the old one. It is kept there too, for
/// `up`, the command line and the console log in with it.
public final class RootPassword {
    /// What the next start has to store.
    private record Waiting(String hash) {}

    private RootPassword() {}

    /// @return false when nothing runs: it counts from the next start on
    /// @throws ClusterException when it breaks the rule, or no cluster was ever started there
    public static boolean reset(DataDirectory data, String password) {
        check(password);
        data.requireClaimable();
        if (data.isNew()) {
            throw ClusterException.failed("SM-DATA", "no cluster found in " + data);
        }
        Optional<SupervisorClient> supervisor = LocalSupervisor.find(data);
        if (supervisor.isPresent()) {
            supervisor.get().maybeSetRootPassword(password);
            return true;
        }
        data.create();
        try (DataLock _ = DataLock.take(data)) {
            JsonFile.write(waitingFile(data), new Waiting(PasswordHash.of(password)));
            keep(data.secretsFile(), password);
        }
        return false;
    }

    /// Where the default is allowed, [Secrets#requirePassword] says.
    static void check(String password) {
        Optional<String> fault = PasswordRule.fault(password);
        if (fault.isPresent() && !password.equals(PasswordRule.DEFAULT)) {
            throw ClusterException.wrongUsage(fault.get());
        }
    }

    /// In the supervisor of a cluster that runs.
    static synchronized void set(ClusterPlan plan, String password) {
        check(password);
        store(plan, PasswordHash.of(password), List.of());
        keep(plan.data().credentialsFile(), password);
        keep(plan.data().secretsFile(), password);
    }

    /// At a start: stores a password that was set while nothing ran.
    ///
    /// @return its hash; empty where none waited
    static Optional<String> storeWaiting(ClusterPlan plan) {
        Path file = waitingFile(plan.data());
        return JsonFile.read(file, Waiting.class).map(waiting -> {
            String told = "Changed the password of user root in the data directory";
            store(
                    plan,
                    waiting.hash(),
                    List.of(new AuditEntry(0, "", "user-password", "root", told, "root", "", Instant.now())));
            if (!file.toFile().delete()) {
                throw ClusterException.failed("SM-DATA", "failed to delete " + file);
            }
            return waiting.hash();
        });
    }

    private static void store(ClusterPlan plan, String hash, List<AuditEntry> told) {
        try (MetadataStores stores = MetadataStores.open(plan.database())) {
            stores.audit().addAll(told);
            stores.users().setPasswordHash("root", hash);
        } catch (MetadataException cause) {
            throw ClusterException.failed(cause.code(), String.valueOf(cause.getMessage()));
        }
    }

    private static void keep(Path file, String password) {
        JsonFile.read(file, ObjectNode.class)
                .ifPresent(kept -> JsonFile.write(file, kept.put("rootPassword", password)));
    }

    private static Path waitingFile(DataDirectory data) {
        return data.root().resolve("root-password.json");
    }
}
