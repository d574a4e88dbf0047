package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The unmodified clients of `hosts.cjs`.
final class HostClients {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private HostClients() {}

    /// @param files with `ca.pem`
    static String command(Path files, String password, String arguments) {
        return "node '%s' '%s' '%s' %s"
                .formatted(
                        Product.root().resolve("app-desktop/system-tests/src/test/npm/hosts.cjs"),
                        files,
                        password,
                        arguments);
    }

    /// A publisher and a consumer that run until [#finish].
    record Load(Process process, Path log) {
        static Load start(NetworkHosts hosts, String command, Path log) throws IOException {
            Load load = new Load(hosts.start(NetworkHosts.ADMIN, "exec " + command, log), log);
            load.awaitProgress();
            return load;
        }

        /// Returns when further messages have been stored and consumed.
        void awaitProgress() {
            long before = contentOf(log.toFile()).lines().count();
            await().atMost(TIMEOUT)
                    .until(() -> !process.isAlive()
                            || contentOf(log.toFile()).lines().count() > before + 1);
            assertThat(process.isAlive()).as(contentOf(log.toFile())).isTrue();
        }

        /// Fails unless every acknowledged message is stored once, in order, and was consumed.
        void finish() throws InterruptedException {
            process.toHandle().destroy();
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            String output = contentOf(log.toFile());
            assertThat(process.exitValue()).as(output).isZero();
            assertThat(output).contains("\"verified\":");
            System.out.println(output.lines().toList().getLast());
        }
    }
}
