package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Machines in network namespaces of their own, on one bridge and without a route to anything else. Each has a home
/// directory, and shell functions for `stationmaster` and `scp`.
final class NetworkHosts implements AutoCloseable {
    /// The operator's machine, which also has the bridge and the database.
    static final String ADMIN = "db.example";

    private static final int HOSTS_FILE_BYTES = 2048;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path root;
    private final List<String> namespaces = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    NetworkHosts(Path root) {
        this.root = root;
    }

    static boolean isSupported() {
        String probe = "ip netns add $0 && ip netns delete $0";
        return Product.run(TIMEOUT, List.of("sh", "-c", probe, namespace("probe")))
                        .exit()
                == 0;
    }

    /// Creates the operator's machine, and `host1.example` and so on.
    void create(int count) throws IOException {
        Files.createDirectories(home(ADMIN));
        addNamespace(ADMIN);
        ip("-n " + namespace(ADMIN) + " link add bridge0 type bridge");
        Map<String, String> names = new LinkedHashMap<>(Map.of(ADMIN, configure(ADMIN, "bridge0")));
        for (int number = 1; number <= count; number++) {
            String host = "host" + number + ".example";
            Files.createDirectories(home(host));
            names.put(host, connect(host));
        }
        setNames(names);
    }

    /// Adds a machine, and returns its address, which no other has had.
    synchronized String connect(String host) {
        addNamespace(host);
        String admin = "-n " + namespace(ADMIN) + " link ";
        ip(admin + "add " + host + " type veth peer name eth0 netns " + namespace(host));
        ip(admin + "set " + host + " master bridge0 up");
        return configure(host, "eth0");
    }

    private void addNamespace(String host) {
        ip("netns add " + namespace(host));
        namespaces.add(namespace(host));
    }

    private String configure(String host, String device) {
        String address = "10.77.0." + (9 + namespaces.size());
        ip("-n " + namespace(host) + " address add " + address + "/24 dev " + device);
        ip("-n " + namespace(host) + " link set " + device + " up");
        ip("-n " + namespace(host) + " link set lo up");
        return address;
    }

    /// Rewrites every machine's `/etc/hosts`. It is mounted, so it is overwritten in place, and never truncated.
    void setNames(Map<String, String> addresses) throws IOException {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach(
                (name, address) -> text.append(address).append(' ').append(name).append('\n'));
        text.repeat('\n', HOSTS_FILE_BYTES - text.length());
        Files.writeString(hostsFile(), text, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    Path hostsFile() {
        return root.resolve("hosts");
    }

    Path home(String host) {
        return root.resolve(host);
    }

    /// The shell command that disconnects a host from the bridge, or connects it again.
    String cable(String host, boolean isConnected) {
        return "ip -n " + namespace(ADMIN) + " link set " + host + (isConnected ? " up" : " down");
    }

    /// Runs a script that must succeed, and returns its output.
    Product.Result run(String host, String script) {
        Product.Result result = attempt(host, script);
        assertThat(result.exit())
                .as("%s on %s:%n%s%s", script, host, result.out(), result.err())
                .isZero();
        return result;
    }

    Product.Result attempt(String host, String script) {
        return Product.run(TIMEOUT, command(host, script, ""));
    }

    /// Starts one command in its own session and without stdin, as a service manager does. The process is the command
    /// itself, and ends with the calling thread.
    Process start(String host, String line, Path log) throws IOException {
        return start(command(host, line, "exec "), log);
    }

    /// The same for a command that enters a namespace by itself.
    synchronized Process start(List<String> arguments, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid", "setpriv", "--pdeathsig", "KILL"));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        return process;
    }

    private List<String> command(String host, String script, String exec) {
        String preamble = """
                mount --bind '%1$s/hosts' /etc/hosts
                cd '%2$s'
                stationmaster() { %3$s'%4$s' "$@"; }
                scp() { target=${*: -1}; cp "${@:1:$#-1}" '%1$s'/"${target/://}"; }
                """.formatted(root, home(host), exec, Product.program());
        // `ip netns exec` also creates a mount namespace, so the mount is not visible outside.
        return List.of("ip", "netns", "exec", namespace(host), "bash", "-ec", preamble + script);
    }

    static String namespace(String host) {
        return "stationmaster-" + ProcessHandle.current().pid() + "-" + host;
    }

    private static void ip(String arguments) {
        Product.Result result = Product.run(TIMEOUT, List.of(("ip " + arguments).split(" ")));
        assertThat(result.exit()).as("ip %s: %s", arguments, result.err()).isZero();
    }

    @Override
    public synchronized void close() {
        for (Process process : processes.reversed()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        namespaces.forEach(namespace -> ip("netns delete " + namespace));
    }
}
