package dev.stationmaster.engine.replication.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.storage.WholeFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;

/// A replica's term and vote (`raft-meta`): Ratis' properties, after a line with their checksum that Ratis ignores.
final class VoteFile {
    private final Path file;

    /// @param votedFor a peer ID, or `""`
    /// @param checksummed false if Ratis or an earlier release wrote the file
    record Vote(long term, String votedFor, boolean checksummed) {}

    VoteFile(Path logDirectory) {
        this.file = logDirectory.resolve("raft-meta");
    }

    Path path() {
        return file;
    }

    /// Empty if the file is damaged or missing.
    Optional<Vote> read() throws IOException {
        Properties properties = new Properties();
        try (Reader in = new InputStreamReader(Files.newInputStream(file), UTF_8)) {
            properties.load(in);
            long term = Long.parseLong(properties.getProperty("term", ""));
            String votedFor = properties.getProperty("votedFor");
            String checksum = properties.getProperty("checksum");
            return votedFor != null && (checksum == null || checksum.equals(checksum(body(term, votedFor))))
                    ? Optional.of(new Vote(term, votedFor, checksum != null))
                    : Optional.empty();
        } catch (IllegalArgumentException | NoSuchFileException _) {
            return Optional.empty();
        }
    }

    void write(long term, String votedFor) throws IOException {
        byte[] body = body(term, votedFor);
        WholeFile.write(file, ("checksum=" + checksum(body) + "\n").getBytes(UTF_8), body);
    }

    private static byte[] body(long term, String votedFor) {
        return ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(UTF_8);
    }

    private static String checksum(byte[] body) {
        return HexFormat.of().toHexDigits(Checksums.crc32c(body, 0, body.length));
    }
}
