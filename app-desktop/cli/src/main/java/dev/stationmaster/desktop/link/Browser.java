package dev.stationmaster.desktop.link;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The browser that this computer's user prefers.
public final class Browser {
    private Browser() {}

    /// Shows a page of a cluster's dashboard, whose addresses are those of the console. Any thread; starts a process.
    ///
    /// @param cluster its management API
    /// @param place such as `stations/orders`, `""` for the overview
    /// @throws LinkException when nothing here can show it; the message has the address
    public static URI open(URI cluster, String place) {
        URI page = URI.create(cluster.getScheme() + "://" + cluster.getAuthority() + "/" + place);
        try {
            start(page);
            return page;
        } catch (IOException _) {
            throw LinkException.refused("SM-NO-BROWSER", "failed to open a browser; the dashboard is at " + page);
        }
    }

    /// Shows any web page.
    ///
    /// @throws LinkException when nothing here can show it
    public static URI openPage(URI page) {
        try {
            start(page);
            return page;
        } catch (IOException _) {
            throw LinkException.refused("SM-NO-BROWSER", "failed to open a browser; the page is " + page);
        }
    }

    /// Shows a folder in the file manager.
    ///
    /// @throws LinkException when nothing here can show it
    public static Path openFolder(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw LinkException.refused("SM-DATA", folder + " does not exist");
        }
        try {
            start(folder.toUri());
            return folder;
        } catch (IOException _) {
            throw LinkException.refused("SM-NO-BROWSER", "failed to open a file manager; the folder is " + folder);
        }
    }

    private static void start(URI target) throws IOException {
        new ProcessBuilder(command(target))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static List<String> command(URI page) {
        return switch (OperatingSystem.current()) {
            case WINDOWS -> List.of("rundll32", "url.dll,FileProtocolHandler", page.toString());
            case MACOS -> List.of("open", page.toString());
            case LINUX -> List.of("xdg-open", page.toString());
        };
    }
}
