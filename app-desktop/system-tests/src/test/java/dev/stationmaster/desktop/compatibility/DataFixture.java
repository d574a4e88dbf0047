package dev.stationmaster.desktop.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A data directory as a release wrote it, stored in three files.
///
/// - `data.tar.xz`: the directory.
/// - `manifest.txt`: the SHA-256 of each file. A lost file could otherwise go unnoticed, because a node restores it
///   from its Raft log or reads are served by another replica.
/// - `contents.json`: the [ClusterContents] that the release reported before it ended.
record DataFixture(Path directory) {
    /// Programs, logs, ballast, and files that name processes, paths or the host.
    private static final Pattern EXCLUDED = Pattern.compile(
            "(postgres-bin|logs|run)(/.*)?|postgres/postmaster\\.(pid|opts)|.*/(in_use\\.lock|stationmaster\\.ballast)");

    /// Spans PostgreSQL's four nearly equal databases.
    private static final int DICTIONARY_BYTES = 32 << 20;

    /// Finds the fixtures in `root/RELEASE/NAME`.
    static List<DataFixture> findAll(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root, 2)) {
            return paths.filter(path ->
                            Files.isDirectory(path) && root.relativize(path).getNameCount() == 2)
                    .sorted()
                    .map(DataFixture::new)
                    .toList();
        }
    }

    /// Stores the data directory of a cluster that is not running.
    void write(Path data, SortedMap<String, JsonNode> contents) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Path list = Files.write(data.resolveSibling("archived.txt"), paths(data));
        // Requires GNU tar.
        Process tar = new ProcessBuilder(
                        "tar",
                        "-cf",
                        "-",
                        "--owner=0",
                        "--group=0",
                        "--numeric-owner",
                        "--no-recursion",
                        "-T",
                        "" + list)
                .directory(data.toFile())
                .redirectError(Redirect.INHERIT)
                .start();
        LZMA2Options options = new LZMA2Options();
        options.setDictSize(DICTIONARY_BYTES);
        try (OutputStream out = new XZOutputStream(Files.newOutputStream(directory.resolve("data.tar.xz")), options)) {
            tar.getInputStream().transferTo(out);
        }
        assertThat(tar.waitFor()).as("exit code of tar").isZero();
        Files.write(directory.resolve("manifest.txt"), manifest(data));
        Files.writeString(
                directory.resolve("contents.json"),
                contents.entrySet().stream()
                        .map(item -> "  \"" + item.getKey() + "\": " + item.getValue())
                        .collect(joining(",\n", "{\n", "\n}\n")));
    }

    /// Unpacks the data directory and fails if it differs from the manifest.
    void unpack(Path data) throws IOException, InterruptedException {
        Files.createDirectories(data);
        Process tar = new ProcessBuilder("tar", "-xmf", "-")
                .directory(data.toFile())
                .redirectError(Redirect.INHERIT)
                .start();
        try (InputStream in = new XZInputStream(Files.newInputStream(directory.resolve("data.tar.xz")));
                OutputStream out = tar.getOutputStream()) {
            in.transferTo(out);
        }
        assertThat(tar.waitFor()).as("exit code of tar").isZero();
        assertThat(manifest(data))
                .as("files of fixture %s", this)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(directory.resolve("manifest.txt")));
    }

    SortedMap<String, JsonNode> contents() {
        return JsonMapper.shared()
                .readValue(directory.resolve("contents.json"), new TypeReference<TreeMap<String, JsonNode>>() {});
    }

    /// One line per file, and one for all of PostgreSQL's.
    private static List<String> manifest(Path data) throws IOException {
        List<String> lines = new ArrayList<>();
        StringBuilder database = new StringBuilder();
        for (String path : paths(data)) {
            if (Files.isRegularFile(data.resolve(path))) {
                String line = sha256(Files.readAllBytes(data.resolve(path))) + "  " + path;
                if (path.startsWith("postgres/")) {
                    database.append(line).append('\n');
                } else {
                    lines.add(line);
                }
            }
        }
        lines.add(sha256(database.toString().getBytes(UTF_8)) + "  postgres/");
        return lines;
    }

    private static List<String> paths(Path data) throws IOException {
        try (Stream<Path> paths = Files.walk(data)) {
            return paths.map(path -> data.relativize(path).toString())
                    .filter(path -> !path.isEmpty() && !EXCLUDED.matcher(path).matches())
                    .sorted()
                    .toList();
        }
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("Every JDK has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return directory.getParent().getFileName() + "/" + directory.getFileName();
    }
}
