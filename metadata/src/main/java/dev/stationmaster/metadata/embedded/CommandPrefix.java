package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// What goes before the commands of PostgreSQL's programs. They get a session of their own: a terminal's Ctrl-C
/// goes to all in its session, and they are ended in order. And since they refuse the superuser, root starts them
/// in a user namespace, where they are nobody to themselves and keep root's files.
final class CommandPrefix {

    private CommandPrefix() {}

    /// @throws EmbeddedDatabaseException where a namespace is needed and not to be had
    static List<String> words() {
        List<String> words = new ArrayList<>(OperatingSystem.current().ownSession());
        words.addAll(namespace());
        return words;
    }

    private static List<String> namespace() {
        boolean root = OperatingSystem.current().isRoot();
        boolean nameless = System.getProperty("user.name").equals("?");
        if (!root && !nameless) {
            return List.of();
        }
        if (works()) {
            return List.of("unshare", "-U");
        }
        throw new EmbeddedDatabaseException(
                "SM-DATABASE-ROOT",
                "PostgreSQL cannot run as " + (root ? "root" : "a user that has no passwd entry")
                        + ", and user namespaces are not available (`unshare -U` failed); run stationmaster"
                        + " as an ordinary user, or use an external database with --postgres"
                        + " jdbc:postgresql://host/database");
    }

    private static boolean works() {
        try {
            Process process = new ProcessBuilder("unshare", "-U", "true")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException cause) {
            return false;
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
