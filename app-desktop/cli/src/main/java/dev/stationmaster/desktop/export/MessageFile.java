package dev.stationmaster.desktop.export;

import dev.stationmaster.gateway.contract.ExportView;
import java.io.IOException;
import java.nio.file.Path;

/// What messages are written to. It bears another name until it is whole, so that half of an export is never taken for
/// one. Confined to its writer.
interface MessageFile extends AutoCloseable {
    void write(ExportView.Message message) throws IOException;

    /// Gives it its name, once all of it is on the disk.
    void finish() throws IOException;

    /// What is written stays, under the name that it has.
    @Override
    void close() throws IOException;

    /// The name until then. The next export replaces it, so it must not be one that other programs use.
    static Path unfinished(Path target) {
        return target.resolveSibling(target.getFileName() + ".stationmaster-part");
    }
}
