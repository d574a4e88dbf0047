package dev.stationmaster.desktop.link;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;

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
            new ProcessBuilder(command(page))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return page;
        } catch (IOException _) {
            throw LinkException.refused("SM-NO-BROWSER", "no browser can be opened here; the dashboard is at " + page);
        }
    }

    private static List<String> command(URI page) {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        return system.startsWith("windows")
                ? List.of("rundll32", "url.dll,FileProtocolHandler", page.toString())
                : List.of(system.startsWith("mac") ? "open" : "xdg-open", page.toString());
    }
}
