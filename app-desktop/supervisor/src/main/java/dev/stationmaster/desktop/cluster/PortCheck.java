package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Finds out by binding whether ports are free, on both loopback addresses and the address to be served.
final class PortCheck {
    /// How Java names the system's refusal, on all three of them.
    private static final String DENIED = "denied";

    private static final int PROBE_TIMEOUT_MILLIS = 200;

    /// Takes a port and lets it go again.
    @FunctionalInterface
    interface Binding {
        void bind(InetAddress address, int port) throws IOException;
    }

    private final List<InetAddress> addresses;
    private final Binding binding;

    PortCheck(String host) {
        this(host, probing(PortCheck::bind));
    }

    PortCheck(String host, Binding binding) {
        this.addresses = addresses(host);
        this.binding = binding;
    }

    boolean isFree(int port) {
        return state(port) == PortState.FREE;
    }

    PortState state(int port) {
        for (InetAddress address : addresses) {
            try {
                binding.bind(address, port);
            } catch (IOException refused) {
                boolean isDenied = String.valueOf(refused.getMessage()).contains(DENIED);
                return isDenied && PortHolder.of(port).isEmpty() ? PortState.RESERVED : PortState.TAKEN;
            }
        }
        return PortState.FREE;
    }

    /// @throws ClusterException naming the first taken port and, where the system tells, its holder
    void require(ClusterPorts ports, int nodes) {
        ClusterPorts.names(nodes, ports.protocols()).forEach(name -> require(ports, name));
    }

    void require(ClusterPorts ports, ClusterPorts.Name name) {
        int port = ports.of(name.key(), name.node());
        switch (state(port)) {
            case FREE -> {}
            case TAKEN -> throw taken(name.words(), port);
            case RESERVED -> throw reserved(name.words(), port);
        }
    }

    static ClusterException taken(String what, int port) {
        String holder = PortHolder.of(port).map(found -> " by " + found).orElse("");
        return new ClusterException(
                "SM-PORT-TAKEN",
                ClusterException.PORT_TAKEN,
                "port " + port + " (" + what + ") is already in use" + holder
                        + "; stop that program, or use `--ports free`, `--ports auto` or `--port-base`");
    }

    private static ClusterException reserved(String what, int port) {
        return new ClusterException(
                "SM-PORT-RESERVED",
                ClusterException.PORT_TAKEN,
                "port " + port + " (" + what + ") is reserved by the operating system;"
                        + " use `--ports free`, `--ports auto` or `--port-base`");
    }

    /// macOS and Windows let a loopback address be bound beside another program's wildcard listener, whose local
    /// clients would then reach the cluster. A connection finds that listener, and causes no firewall prompt.
    static Binding probing(Binding binding) {
        return (address, port) -> {
            binding.bind(address, port);
            if (address.isLoopbackAddress() && accepts(address, port)) {
                throw new BindException("Another program accepts connections on port " + port);
            }
        };
    }

    private static boolean accepts(InetAddress address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), PROBE_TIMEOUT_MILLIS);
            // TCP connects a socket to itself if the system gives it this very port.
            return socket.getLocalPort() != port;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void bind(InetAddress address, int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address, port), 1);
        }
    }

    private static List<InetAddress> addresses(String host) {
        Set<InetAddress> all = new LinkedHashSet<>();
        try {
            all.add(InetAddress.ofLiteral("127.0.0.1"));
            InetAddress six = InetAddress.ofLiteral("::1");
            if (exists(six)) {
                all.add(six);
            }
            for (InetAddress served : InetAddress.getAllByName(host)) {
                if (!exists(served)) {
                    throw ClusterException.wrongUsage("--host " + host
                            + " is not an address of this machine; use 127.0.0.1, or 0.0.0.0 for all addresses");
                }
                all.add(served);
            }
        } catch (IOException cause) {
            throw ClusterException.wrongUsage("--host " + host + " cannot be resolved");
        }
        return new ArrayList<>(all);
    }

    private static boolean exists(InetAddress address) {
        try {
            bind(address, 0);
            return true;
        } catch (IOException absent) {
            return false;
        }
    }
}
