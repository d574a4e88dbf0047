package dev.stationmaster.desktop.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Uses a session bus and a keyring of its own, never those of the user.
@LongRunOnly
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class SystemPasswordStoreTest {
    /// Runs its arguments beside an unlocked keyring.
    private static final String WITH_KEYRING = """
            printf secret | gnome-keyring-daemon --foreground --unlock --components=secrets >/dev/null &
            trap "kill $!" EXIT
            until [ -e "$XDG_DATA_HOME/keyrings/login.keyring" ] && dbus-send --print-reply --dest=org.freedesktop.DBus / \\
                org.freedesktop.DBus.GetNameOwner string:org.freedesktop.secrets >/dev/null; do sleep 0.2; done
            "$@"
            """;

    @TempDir
    Path home;

    @Test
    void theSecretServiceStoresAPasswordIntactOrNotAtAll() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/gnome-keyring-daemon")) && Files.exists(Path.of("/usr/bin/secret-tool")),
                "the Secret Service: gnome-keyring and libsecret-tools are not installed");
        List<String> keyring = List.of("dbus-run-session", "--", "sh", "-c", WITH_KEYRING, "sh");
        assertThat(probe(keyring, "C.UTF-8")).isEqualTo("available=true written=true read=same afterDelete=none");
        // The library encodes passwords in the locale's character set.
        assertThat(probe(keyring, "C")).isEqualTo("available=true written=false read=none afterDelete=none");
    }

    @Test
    void withoutASecretServiceNothingIsStored() throws Exception {
        assertThat(probe(List.of(), "C.UTF-8")).isEqualTo("available=false written=false read=none afterDelete=none");
    }

    private String probe(List<String> wrapper, String locale) throws Exception {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Probe.class.getName()));
        String directory = Files.createTempDirectory(home, "user").toString();
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME", directory,
                        "XDG_DATA_HOME", directory,
                        "XDG_RUNTIME_DIR", directory,
                        "DBUS_SESSION_BUS_ADDRESS", "unix:path=" + directory + "/no-bus",
                        "LC_ALL", locale));
        Process process = builder.start();
        try {
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } finally {
            process.destroy();
        }
    }

    static final class Probe {
        private static final String ACCOUNT = "ada@https://127.0.0.1:9000";
        private static final String PASSWORD = "pä\"ss <&> 😀";

        public static void main(String[] arguments) {
            PasswordStore store = new SystemPasswordStore();
            System.out.print("available=" + store.isAvailable());
            System.out.print(" written=" + store.tryWrite(ACCOUNT, PASSWORD) + " read=" + read(store));
            store.delete(ACCOUNT);
            System.out.println(" afterDelete=" + read(store));
        }

        private static String read(PasswordStore store) {
            return store.read(ACCOUNT)
                    .map(password -> password.equals(PASSWORD) ? "same" : "other")
                    .orElse("none");
        }
    }
}
