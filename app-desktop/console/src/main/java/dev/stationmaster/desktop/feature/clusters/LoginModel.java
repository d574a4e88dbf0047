package dev.stationmaster.desktop.feature.clusters;

import dev.stationmaster.desktop.link.LoginResult;
import dev.stationmaster.desktop.link.RemoteLogin;
import dev.stationmaster.desktop.link.ServerCertificate;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.remote.PasswordStore;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.Rights;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// Logs in to a remote cluster and stores its password and certificate. Confined to the runner's thread.
public final class LoginModel {
    /// Receives a successful login.
    @FunctionalInterface
    public interface Listener {
        void onLogin(KnownCluster.Remote cluster, String password, Rights rights, boolean failedToSavePassword);
    }

    /// @param password `""` to use the stored one
    record Attempt(KnownCluster.Remote cluster, String password, boolean savesPassword, boolean acceptsOtherVersion) {
        @Override
        public String toString() {
            return cluster.account();
        }
    }

    private record Outcome(String password, LoginResult result, boolean failedToSavePassword) {}

    private final TaskRunner runner;
    private final PasswordStore passwords;
    private final Path certificates;
    private final Listener listener;
    private final BooleanProperty busy = new SimpleBooleanProperty();
    private @Nullable BackgroundTask<?> running;

    /// @param certificates the directory for certificates that the user trusts
    public LoginModel(TaskRunner runner, PasswordStore passwords, Path certificates, Listener listener) {
        this.runner = runner;
        this.passwords = passwords;
        this.certificates = certificates;
        this.listener = listener;
    }

    BooleanProperty busyProperty() {
        return busy;
    }

    void checkStore(Consumer<Boolean> isAvailable) {
        runner.run(BackgroundTask.quiet("check the credential store", _ -> passwords.isAvailable())
                .onSuccess(isAvailable));
    }

    /// Does nothing further without a given or stored password.
    void logIn(Attempt attempt, Consumer<LoginResult> onRejected) {
        start(_ -> call(attempt), onRejected, outcome -> {
            if (outcome.isPresent() && outcome.get().result() instanceof LoginResult.Accepted(var rights)) {
                listener.onLogin(
                        attempt.cluster(),
                        outcome.get().password(),
                        rights,
                        outcome.get().failedToSavePassword());
            } else {
                outcome.map(Outcome::result).ifPresent(onRejected);
            }
        });
    }

    void trust(ServerCertificate certificate, Consumer<Path> onSaved, Consumer<LoginResult> onFailure) {
        start(_ -> certificate.saveIn(certificates), onFailure, onSaved);
    }

    void cancel() {
        if (running != null) {
            running.cancel();
        }
    }

    private <T> void start(BackgroundTask.Work<T> work, Consumer<LoginResult> onFailure, Consumer<T> onSuccess) {
        cancel();
        busy.set(true);
        BackgroundTask<T> task = BackgroundTask.quiet("log in", work)
                .onSuccess(value -> {
                    busy.set(false);
                    onSuccess.accept(value);
                })
                .onFailure(failure -> {
                    busy.set(false);
                    onFailure.accept(new LoginResult.Failed(
                            LoginResult.Reason.OTHER, Problem.of(failure).message()));
                });
        running = task;
        runner.run(task);
    }

    private Optional<Outcome> call(Attempt attempt) throws InterruptedException {
        String account = attempt.cluster().account();
        boolean isGiven = !attempt.password().isEmpty();
        String password = isGiven ? attempt.password() : passwords.read(account).orElse("");
        if (password.isEmpty()) {
            return Optional.empty();
        }
        LoginResult result =
                RemoteLogin.attempt(attempt.cluster().credentials(password), attempt.acceptsOtherVersion());
        boolean saves = isGiven && attempt.savesPassword() && result instanceof LoginResult.Accepted;
        return Optional.of(new Outcome(password, result, saves && !passwords.tryWrite(account, password)));
    }
}
