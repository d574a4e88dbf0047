package dev.stationmaster.gateway;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.stationmaster.gateway.boot.Gateway;
import dev.stationmaster.gateway.export.MetricsSettings;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.User;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// A whole gateway on free ports, over brokers and metadata in memory, and an HTTP client for it that holds every
/// answer
/// against the OpenAPI document of its site.
final class RunningGateway implements AutoCloseable {
    static final String SECRET = "a-secret-of-tests-that-is-long-enough";
    static final String REFRESH_SECRET = "another-secret-of-tests-that-is-long-enough";

    /// Of the password `memphis`, at the lowest cost of bcrypt: the usual cost takes 0.1 s for each login.
    static final String PASSWORD_HASH = BCrypt.withDefaults().hashToString(4, "memphis".toCharArray());

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(60))
            .build();

    /// What each port says of its answers, by port.
    private static final Map<Integer, ApiDocument> DOCUMENTS = new ConcurrentHashMap<>();

    final FakeBrokers brokers;
    final MetadataStores metadata = MetadataStores.inMemory();
    final Gateway gateway;

    /// Whether the gateway's calls of `metadata` fail.
    volatile boolean isDatabaseDown;

    RunningGateway() throws IOException {
        this(new FakeBrokers(), config(null));
    }

    /// @param dataDirectory what outlives the gateway; null for nothing
    RunningGateway(FakeBrokers brokers, @Nullable Path dataDirectory) throws IOException {
        this(brokers, config(dataDirectory));
    }

    RunningGateway(FakeBrokers brokers, GatewayConfig config) throws IOException {
        this(brokers, config, Map.of(), Clock.systemUTC());
    }

    RunningGateway(GatewayConfig config, Clock clock) throws IOException {
        this(new FakeBrokers(), config, Map.of(), clock);
    }

    /// @param environment variables that its process would have
    RunningGateway(Map<String, String> environment) throws IOException {
        this(new FakeBrokers(), config(null), environment, Clock.systemUTC());
    }

    private RunningGateway(FakeBrokers brokers, GatewayConfig config, Map<String, String> environment, Clock clock)
            throws IOException {
        this.brokers = brokers;
        metadata.users().create(User.create("root", User.UserType.ROOT, PASSWORD_HASH));
        metadata.users().create(User.create("app", User.UserType.APPLICATION, PASSWORD_HASH));
        gateway = Gateway.start(
                config,
                RestSettings.of(new Environment(environment)),
                MetricsSettings.from(environment),
                brokers,
                UnreliableStores.of(metadata, () -> isDatabaseDown),
                clock);
        DOCUMENTS.put(URI.create(rest()).getPort(), ApiDocument.of(gateway.restRoutes()));
        DOCUMENTS.put(URI.create(api()).getPort(), ApiDocument.of(gateway.apiRoutes()));
    }

    static GatewayConfig config() {
        return config(null);
    }

    private static GatewayConfig config(@Nullable Path dataDirectory) {
        return config(dataDirectory, List.of());
    }

    static GatewayConfig config(@Nullable Path dataDirectory, List<String> trustedProxies) {
        return new GatewayConfig(
                "127.0.0.1",
                new GatewayConfig.Ports(0, 0, 0),
                List.of("nats://127.0.0.1:6666"),
                List.of(),
                "$sm",
                "x",
                new GatewayConfig.Metadata("jdbc:postgresql://127.0.0.1:1/none", "u", "p"),
                null,
                dataDirectory == null ? null : dataDirectory.toString(),
                SECRET,
                REFRESH_SECRET,
                List.of("https://shop.example"),
                "",
                null,
                trustedProxies);
    }

    String rest() {
        return gateway.addresses().rest();
    }

    String api() {
        return gateway.addresses().api();
    }

    String exporter() {
        return gateway.addresses().exporter();
    }

    /// A REST token of `user`.
    String token(String user) {
        HttpResponse<String> answer = post(
                rest() + "/auth/authenticate",
                "{\"username\":\"" + user + "\",\"password\":\"memphis\"}",
                "Content-Type",
                "application/json");
        return json(answer).path("jwt").asString();
    }

    /// A management token of root.
    String adminToken() {
        return json(post(api() + "/api/usermgmt/login", "{\"username\":\"root\",\"password\":\"memphis\"}"))
                .path("jwt")
                .asString();
    }

    static HttpResponse<String> get(String url, String... headers) {
        return send(request(url, headers).GET());
    }

    static HttpResponse<String> post(String url, String body, String... headers) {
        return send(request(url, headers).POST(BodyPublishers.ofString(body)));
    }

    static HttpResponse<String> post(String url, byte[] body, String... headers) {
        return send(request(url, headers).POST(BodyPublishers.ofByteArray(body)));
    }

    static HttpResponse<String> call(String method, String url, String body, String... headers) {
        return send(request(url, headers).method(method, BodyPublishers.ofString(body)));
    }

    private static HttpRequest.Builder request(String url, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(30));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return request;
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer = HTTP.send(request.build(), BodyHandlers.ofString());
            ApiDocument document = DOCUMENTS.get(answer.uri().getPort());
            if (document != null) {
                document.check(answer);
            }
            return answer;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static JsonNode json(HttpResponse<String> answer) {
        return Json.mapper().readTree(answer.body());
    }

    @Override
    public void close() {
        DOCUMENTS.remove(URI.create(rest()).getPort());
        DOCUMENTS.remove(URI.create(api()).getPort());
        gateway.close();
    }
}
