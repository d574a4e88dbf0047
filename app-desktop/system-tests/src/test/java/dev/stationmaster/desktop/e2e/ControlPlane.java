package dev.stationmaster.desktop.e2e;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.cluster.HostFiles;
import dev.stationmaster.desktop.cluster.HostsPlan;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// A real etcd, API server and controller manager on the loopback, with one namespace that enforces the `restricted`
/// pod
/// security level.
final class ControlPlane implements AutoCloseable {
    static final String NAMESPACE = "brokers";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path root;
    private final String token = UUID.randomUUID().toString();
    private final int port = TestPorts.next();
    private final List<Process> processes = new ArrayList<>();
    private HttpClient http;

    ControlPlane(Path root) {
        this.root = root;
    }

    static boolean isInstalled() {
        String probe =
                "for p in helm kubectl etcd kube-apiserver kube-controller-manager curl; do command -v $p || exit 1; done";
        return Product.run(TIMEOUT, List.of("sh", "-c", probe)).exit() == 0;
    }

    void start() throws IOException, GeneralSecurityException {
        writeCredentials();
        int etcd = TestPorts.next();
        launch(
                "etcd --data-dir etcd --unsafe-no-fsync --listen-client-urls http://127.0.0.1:%1$d --advertise-client-urls http://127.0.0.1:%1$d --listen-peer-urls http://127.0.0.1:%2$d"
                        .formatted(etcd, TestPorts.next()));
        launch("""
                kube-apiserver --etcd-servers http://127.0.0.1:%d --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port %d
                --tls-cert-file tls/node-1/host.pem --tls-private-key-file tls/node-1/host.pem --token-auth-file tokens.csv
                --service-account-key-file accounts.pem --service-account-signing-key-file accounts.pem --service-account-issuer test
                --service-cluster-ip-range 10.78.0.0/24 --endpoint-reconciler-type none --disable-admission-plugins StorageObjectInUseProtection""".formatted(etcd, port));
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> send("GET", "/readyz", "").statusCode() == 200);
        launch("""
                kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false
                --controllers statefulset,deployment,replicaset,serviceaccount""");
        run("kubectl create namespace " + NAMESPACE + "; kubectl label namespace " + NAMESPACE
                + " pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted");
    }

    private void writeCredentials() throws IOException, GeneralSecurityException {
        new HostFiles(root.resolve("tls"))
                .create(
                        new HostsPlan(
                                List.of("127.0.0.1"),
                                List.of(),
                                List.of(),
                                "jdbc:postgresql://unused/",
                                "never used",
                                true),
                        Instant.now());
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                root.resolve("accounts.pem"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        Files.writeString(root.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
        Files.writeString(root.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: tls/clients/ca.pem}}]
                users: [{name: test, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: test, namespace: %s}}]
                """.formatted(port, token, NAMESPACE));
        http = HttpClient.newBuilder()
                .sslContext(
                        new TlsFiles("", "", root.resolve("tls/clients/ca.pem").toString()).clientContext())
                .build();
    }

    private void launch(String line) throws IOException {
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL"));
        command.addAll(List.of(line.split("\\s+")));
        processes.add(new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve(command.get(3) + ".log").toFile())
                .start());
    }

    /// Runs `helm` and `kubectl` commands in the checkout.
    Product.Result attempt(String script) {
        String preamble =
                "export HOME='%1$s' KUBECONFIG='%1$s/kubeconfig'; cd '%2$s'\n".formatted(root, Product.root());
        return Product.run(TIMEOUT, List.of("bash", "-ec", preamble + script));
    }

    /// The same for commands that must succeed without a warning about pod security.
    String run(String script) {
        Product.Result result = attempt(script);
        if (result.exit() != 0 || result.err().contains("PodSecurity")) {
            throw new AssertionError(script + "\n" + result.out() + result.err());
        }
        return result.out();
    }

    /// @param path below the namespace in the core API, such as `pods`
    JsonNode get(String path) {
        return Product.JSON.readTree(change("GET", path, "").body());
    }

    HttpResponse<String> change(String method, String path, String json) {
        return send(method, "/api/v1/namespaces/" + NAMESPACE + "/" + path, json);
    }

    private HttpResponse<String> send(String method, String path, String json) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
        if (http != null) {
            http.shutdownNow();
        }
    }
}
