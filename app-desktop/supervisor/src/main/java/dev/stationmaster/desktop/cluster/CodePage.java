package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.nio.charset.Charset;
import java.nio.file.Path;

/// On Windows, PostgreSQL and the JVMs of nodes and gateway receive paths in the system's code page. They would look
/// for a directory with other characters under another name.
final class CodePage {
    private CodePage() {}

    /// @throws ClusterException if the cluster's processes could not open the directory
    static void requireUsable(Path dataDirectory) {
        if (OperatingSystem.current() == OperatingSystem.WINDOWS) {
            requireEncodable(dataDirectory.toString(), Charset.forName(System.getProperty("sun.jnu.encoding")));
        }
    }

    static void requireEncodable(String dataDirectory, Charset codePage) {
        if (!codePage.newEncoder().canEncode(dataDirectory)) {
            throw ClusterException.failed(
                    "SM-DATA",
                    "cannot use the data directory " + dataDirectory + ": the path has characters outside the system's"
                            + " code page (" + codePage + "). Choose another with --data, such as C:\\Stationmaster");
        }
    }
}
