package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.NetworkHosts.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.manual.ManualPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Hosts that are set up and operated by the commands of `docs/deployment.md`.
abstract class ManualHosts {
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern SERVICE = Pattern.compile("stationmaster .* --config ([\\w-]+)/.*# on (\\S+)");

    final Map<String, Process> services = new HashMap<>();
    Path root;
    NetworkHosts hosts;

    /// Runs the manual's code block that contains `text`: services on their hosts, all else on the operator's machine.
    String follow(String text) throws IOException {
        Map<Boolean, List<String>> lines =
                block(text).lines().collect(Collectors.partitioningBy(SERVICE.asMatchPredicate()));
        String definition = block("copy_files() {").replaceFirst("(?m)^copy_files$", "");
        String output = hosts.run(ADMIN, definition + String.join("\n", lines.get(false)))
                .out();
        for (String line : lines.get(true)) {
            Matcher service = SERVICE.matcher(line);
            assertThat(service.matches()).isTrue();
            services.put(service.group(1), hosts.start(service.group(2), line, logFile(service.group(1))));
        }
        return output;
    }

    /// With the password that an operator types at the prompts.
    static String block(String text) {
        return ManualPage.codeBlock("deployment.md", text)
                .replace("--tls-ca cluster/clients/ca.pem", "--tls-ca cluster/clients/ca.pem --password -")
                .replace("--password -", "--password 'correct horse'");
    }

    void awaitHealthy() {
        client(ADMIN, "healthy host1.example");
        client(ADMIN, "healthy host2.example");
    }

    void awaitReady(String service) {
        await().atMost(TIMEOUT)
                .until(() -> log(service).contains("\"event\":")
                        || !services.get(service).isAlive());
        assertThat(log(service)).contains("\"event\":\"ready\"");
    }

    /// PostgreSQL refuses to run as root, so it gets a user namespace.
    void startDatabase() throws IOException {
        String run = "unshare --map-user=1000 --map-group=1000 '"
                + Product.root().resolve("target/run/postgres-unpacked/bin") + "'/";
        hosts.run(ADMIN, """
                echo secret >password
                %1$sinitdb --no-sync -D postgres -U stationmaster -E UTF8 --locale=C --pwfile=password
                echo 'host all all 10.77.0.0/24 scram-sha-256' >postgres/pg_hba.conf
                echo 'create database stationmaster' | %1$spostgres --single -D postgres postgres
                """.formatted(run));
        hosts.start(
                ADMIN,
                "exec " + run + "postgres -D postgres -h db.example -k '' -F -c dynamic_shared_memory_type=mmap",
                logFile("postgres"));
        await().atMost(TIMEOUT).until(() -> log("postgres").contains("ready to accept connections"));
    }

    JsonNode client(String host, String arguments) {
        return hosts.run(host, clientCommand(arguments)).json();
    }

    String clientCommand(String arguments) {
        return HostClients.command(hosts.home(ADMIN).resolve("cluster/clients"), "correct horse", arguments);
    }

    static int stop(Process service) throws InterruptedException {
        service.destroy();
        assertThat(service.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return service.exitValue();
    }

    static String host(int node) {
        return "host" + node + ".example";
    }

    Path logFile(String name) {
        return root.resolve(name + ".log");
    }

    String log(String name) {
        return contentOf(logFile(name).toFile());
    }
}
