package dev.stationmaster.desktop.export;

import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.metadata.FileReplacement;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Function;

/// A file with a line for each message.
final class LineFile implements MessageFile {
    private final Path target;
    private final Function<ExportView.Message, String> line;
    private final FileChannel file;
    private final OutputStream out;

    /// @param head what the file begins with
    LineFile(Path target, String head, Function<ExportView.Message, String> line) throws IOException {
        if (Files.isDirectory(target)) {
            throw new IOException(target + " is a directory; specify a file");
        }
        this.target = target;
        this.line = line;
        Path unfinished = MessageFile.unfinished(target);
        file = FileChannel.open(unfinished, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!isOurs(file)) {
            file.close();
            throw new IOException("another export is writing to " + unfinished);
        }
        file.truncate(0);
        out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
        out.write(head.getBytes(StandardCharsets.UTF_8));
    }

    static boolean isOurs(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    @Override
    public void write(ExportView.Message message) throws IOException {
        out.write(line.apply(message).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void finish() throws IOException {
        out.flush();
        file.force(true);
        // Some systems rename no file that is open.
        file.close();
        FileReplacement.replace(MessageFile.unfinished(target), target);
    }

    @Override
    public void close() throws IOException {
        if (file.isOpen()) {
            try {
                out.flush();
            } finally {
                file.close();
            }
        }
    }
}
