package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.http.Head;
import dev.stationmaster.gateway.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The page of the dashboard and the files that it names, out of the folder `web` of the class path. Immutable.
///
/// Their address has a version made of what is in them: browsers keep them, and get new ones when something changed.
final class DashboardFiles {
    private static final String FOLDER = "/web/";
    private static final String PAGE = "index.html";
    private static final Pattern NAMED = Pattern.compile("/web/VERSION/([a-z0-9-]+\\.([a-z0-9]+))");

    private static final Map<String, String> TYPES = Map.of(
            "js", "text/javascript",
            "css", "text/css",
            "svg", "image/svg+xml",
            "woff2", "font/woff2");

    /// Nothing but what this gateway serves, and no text that becomes markup or code.
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self';"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types lit-html";

    private final Map<String, Response> files = new LinkedHashMap<>();
    private final String version;
    private final String page;

    DashboardFiles() {
        String text = new String(read(PAGE), StandardCharsets.UTF_8);
        MessageDigest digest = sha256();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        Matcher named = NAMED.matcher(text);
        while (named.find()) {
            byte[] bytes = read(named.group(1));
            digest.update(bytes);
            files.put(
                    named.group(1),
                    guarded(Response.bytes(200, TYPES.getOrDefault(named.group(2), "application/octet-stream"), bytes))
                            .with("Cache-Control", "public, max-age=31536000, immutable"));
        }
        version = HexFormat.of().formatHex(digest.digest(), 0, 6);
        page = text;
    }

    private static Response guarded(Response response) {
        return response.with("X-Content-Type-Options", "nosniff").with("Referrer-Policy", "no-referrer");
    }

    private static byte[] read(String name) {
        try (InputStream in = DashboardFiles.class.getResourceAsStream(FOLDER + name)) {
            if (in == null) {
                throw new IllegalStateException(FOLDER + name + " is missing from the class path");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
        }
    }

    /// The page refers to its files by relative URLs, so it works under any path of a reverse proxy. A prefix that the
    /// proxy reports is used instead, because relative URLs fail for `/broker` without a trailing slash.
    Response page(Head head) {
        long depth = head.target().path().chars().filter(c -> c == '/').count() - 1;
        String root = head.pathPrefix().orElseGet(() -> "." + "/..".repeat((int) depth));
        byte[] html =
                page.replace("/web/VERSION/", root + FOLDER + version + "/").getBytes(StandardCharsets.UTF_8);
        return guarded(Response.bytes(200, "text/html; charset=utf-8", html))
                .with("Content-Security-Policy", POLICY)
                .with("X-Frame-Options", "DENY")
                .with("Cache-Control", "no-cache");
    }

    /// A file of this version; 404 for one of another.
    Response file(String wantedVersion, String name) {
        Response file = files.get(name);
        return file == null || !version.equals(wantedVersion)
                ? Response.json(
                        404,
                        Json.bytes(Map.of(
                                "message",
                                "File " + name + " not found in this version of the dashboard; reload the page")))
                : file;
    }
}
