package dev.stationmaster.engine;

import dev.stationmaster.engine.contract.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Everything one broker node is told at start. Read once in `boot`; the supervisor writes it as JSON, a bare broker
/// makes it from its flags.
///
/// @param node number of this node, 1..5
/// @param serverName what clients see in INFO
/// @param clusterName checked, with `secret`, when nodes link up
/// @param directory this node's data: `raft`, `streams`, `disk.json`
/// @param host address that the ports bind to, but for those with TLS
/// @param members all nodes of the cluster, this one included; one for a bare broker
/// @param maxPayload bytes of headers and payload that a message may have
/// @param metadata empty for a bare broker, which has no stations
/// @param allowedOrigins web pages that may connect, besides those of this machine
/// @param tls of a cluster; a bare broker has its own in its file
/// @param timeouts of Raft elections and client logins
/// @param network how nodes reach each other
/// @param protocols beside NATS
public record NodeConfig(
        int node,
        String serverName,
        String clusterName,
        String secret,
        Path directory,
        String host,
        Ports ports,
        List<Member> members,
        Sync sync,
        Duration syncInterval,
        int maxPayload,
        Access access,
        Optional<Metadata> metadata,
        List<String> allowedOrigins,
        Optional<Tls> tls,
        Timeouts timeouts,
        Network network,
        Protocols protocols) {

    /// The ports of MQTT, AMQP and gRPC; 0 for any free one, -1 where it is not served. A bare broker serves none.
    ///
    /// @param mqttAnonymous the user whose rights an MQTT client without credentials has; `""` refuses those
    /// @param mqttMaxInflight unacknowledged deliveries to a client of MQTT 3.1 or 3.1.1
    /// @param localLogin whether programs on loopback may connect as AMQP's `guest`, or to NATS without credentials
    public record Protocols(
            int mqtt, int amqp, int grpc, String mqttAnonymous, int mqttMaxInflight, boolean localLogin) {
        /// The user whose rights a local login has.
        public static final String LOCAL_USER = "guest";

        public static final int MQTT_INFLIGHT_DEFAULT = 32;
        public static final int MQTT_INFLIGHT_MAX = 1024;
        public static final Protocols NONE = new Protocols(-1, -1, -1, "");

        public Protocols {
            if (mqttMaxInflight < 1 || mqttMaxInflight > MQTT_INFLIGHT_MAX) {
                throw new IllegalArgumentException(
                        "mqttMaxInflight must be between 1 and " + MQTT_INFLIGHT_MAX + ", got " + mqttMaxInflight);
            }
        }

        public Protocols(int mqtt, int amqp, int grpc, String mqttAnonymous, int mqttMaxInflight) {
            this(mqtt, amqp, grpc, mqttAnonymous, mqttMaxInflight, false);
        }

        public Protocols(int mqtt, int amqp, int grpc, String mqttAnonymous) {
            this(mqtt, amqp, grpc, mqttAnonymous, MQTT_INFLIGHT_DEFAULT);
        }

        public static Builder builder() {
            return new Builder(NONE);
        }

        public Builder toBuilder() {
            return new Builder(this);
        }

        /// Builds a value of [Protocols].
        public static final class Builder {
            private int mqtt;
            private int amqp;
            private int grpc;
            private String mqttAnonymous;
            private int mqttMaxInflight;
            private boolean localLogin;

            private Builder(Protocols from) {
                mqtt = from.mqtt;
                amqp = from.amqp;
                grpc = from.grpc;
                mqttAnonymous = from.mqttAnonymous;
                mqttMaxInflight = from.mqttMaxInflight;
                localLogin = from.localLogin;
            }

            public Builder mqtt(int value) {
                mqtt = value;
                return this;
            }

            public Builder amqp(int value) {
                amqp = value;
                return this;
            }

            public Builder grpc(int value) {
                grpc = value;
                return this;
            }

            public Builder mqttAnonymous(String value) {
                mqttAnonymous = value;
                return this;
            }

            public Builder mqttMaxInflight(int value) {
                mqttMaxInflight = value;
                return this;
            }

            public Builder localLogin(boolean value) {
                localLogin = value;
                return this;
            }

            public Protocols build() {
                return new Protocols(mqtt, amqp, grpc, mqttAnonymous, mqttMaxInflight, localLogin);
            }
        }
    }

    /// Addresses and TLS that differ between clients and nodes.
    ///
    /// @param peerHost address that the Raft and link ports bind to; `""` for the node's `host`
    /// @param advertisedHost host at which clients reach every node; `""` for each member's own
    /// @param peerTls mutual TLS for Raft and the link; `trusted` is the cluster's CA
    public record Network(String peerHost, String advertisedHost, Optional<TlsFiles> peerTls) {
        /// The same addresses for clients and nodes, and no TLS between nodes.
        public static final Network DEFAULT = new Network("", "", Optional.empty());
    }

    /// Timeouts that a slow or overloaded machine may need to raise. Each is between 10 ms and 10 minutes.
    ///
    /// @param electionMin shortest time that a follower waits for its leader before it starts an election. It also
    ///     bounds the leader's lease, so all nodes of a cluster need the same value.
    /// @param electionMax longest such time; greater than `electionMin`
    /// @param login how long a client may take to authenticate
    /// @param scrubInterval between passes of the background scrub; also scales its rate
    public record Timeouts(Duration electionMin, Duration electionMax, Duration login, Duration scrubInterval) {
        private static final Duration SHORTEST = Duration.ofMillis(10);
        private static final Duration LONGEST = Duration.ofMinutes(10);
        private static final Duration SCRUB_INTERVAL = Duration.ofSeconds(4);

        /// Elections after 300 to 600 ms, and 2 s for a login.
        public static final Timeouts DEFAULT =
                new Timeouts(Duration.ofMillis(300), Duration.ofMillis(600), Duration.ofSeconds(2));

        public Timeouts {
            requireInRange("minimum election timeout", electionMin);
            requireInRange("maximum election timeout", electionMax);
            requireInRange("login timeout", login);
            requireInRange("scrub interval", scrubInterval);
            if (electionMax.compareTo(electionMin) <= 0) {
                throw new IllegalArgumentException(
                        "The maximum election timeout is %s ms, but must be greater than the minimum of %s ms"
                                .formatted(electionMax.toMillis(), electionMin.toMillis()));
            }
        }

        /// With the default scrub interval of 4 s.
        public Timeouts(Duration electionMin, Duration electionMax, Duration login) {
            this(electionMin, electionMax, login, SCRUB_INTERVAL);
        }

        /// Returns a copy with another interval between passes of the background scrub.
        public Timeouts withScrubInterval(Duration interval) {
            return new Timeouts(electionMin, electionMax, login, interval);
        }

        /// Returns a copy with election timeouts from `min` to twice that.
        public Timeouts withElection(Duration min) {
            return new Timeouts(min, min.multipliedBy(2), login, scrubInterval);
        }

        /// Returns a copy with another login timeout.
        public Timeouts withLogin(Duration timeout) {
            return new Timeouts(electionMin, electionMax, timeout, scrubInterval);
        }

        private static void requireInRange(String name, Duration timeout) {
            if (timeout.compareTo(SHORTEST) < 0 || timeout.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException("The %s is %s ms, but must be between %s and %s ms"
                        .formatted(name, timeout.toMillis(), SHORTEST.toMillis(), LONGEST.toMillis()));
            }
        }
    }

    /// TLS on the ports of clients.
    ///
    /// @param host address that those bind to
    /// @param reachableHost host of the other nodes that is advertised to clients; `""` leaves that to [Network]
    public record Tls(String host, String reachableHost, TlsFiles files) {}

    /// Port 0: any free one; -1: not served.
    public record Ports(int client, int websocket, int monitor, int cluster, int link) {}

    /// @param diskId id that the node's directory was formatted with; part of its Raft peer id
    public record Member(int node, String diskId, String host, int clientPort, int clusterPort, int linkPort) {}

    /// When a message counts as durable: flushed before the ack, or at an interval.
    public enum Sync {
        ALWAYS,
        INTERVAL
    }

    /// Who may connect. Users of a cluster come from the metadata; those here are a bare broker's own.
    ///
    /// @param internalUser name of the product's own connections, `""` when there are none
    /// @param token connection token, `""` for none
    public record Access(
            boolean clusterUsers, String internalUser, String internalPassword, String token, List<StaticUser> users) {}

    /// A user of a bare broker's configuration.
    ///
    /// @param nkey public key that stands for name and password, `""` for none
    public record StaticUser(String name, String password, String nkey, Rights rights) {}

    /// What a user may do with subjects; empty lists allow everything.
    ///
    /// @param responses how many answers to each request that a user receives, 0 for none
    /// @param responseTime how long
    public record Rights(
            List<String> publishAllow,
            List<String> publishDeny,
            List<String> subscribeAllow,
            List<String> subscribeDeny,
            int responses,
            Duration responseTime) {
        /// Everything.
        public static final Rights ALL = new Rights(List.of(), List.of(), List.of(), List.of(), 0, Duration.ZERO);
    }

    /// Where the metadata is: a PostgreSQL by URL.
    public record Metadata(String jdbcUrl, String user, String password) {}

    public NodeConfig {
        members = List.copyOf(members);
        allowedOrigins = List.copyOf(allowedOrigins);
        if (members.stream().noneMatch(member -> member.node() == node)) {
            throw new IllegalArgumentException("Node " + node + " is not one of the cluster members "
                    + members.stream().map(Member::node).toList());
        }
    }

    /// Without MQTT, AMQP and gRPC.
    public NodeConfig(
            int node,
            String serverName,
            String clusterName,
            String secret,
            Path directory,
            String host,
            Ports ports,
            List<Member> members,
            Sync sync,
            Duration syncInterval,
            int maxPayload,
            Access access,
            Optional<Metadata> metadata,
            List<String> allowedOrigins,
            Optional<Tls> tls,
            Timeouts timeouts,
            Network network) {
        this(
                node,
                serverName,
                clusterName,
                secret,
                directory,
                host,
                ports,
                members,
                sync,
                syncInterval,
                maxPayload,
                access,
                metadata,
                allowedOrigins,
                tls,
                timeouts,
                network,
                Protocols.NONE);
    }

    /// With the default network.
    public NodeConfig(
            int node,
            String serverName,
            String clusterName,
            String secret,
            Path directory,
            String host,
            Ports ports,
            List<Member> members,
            Sync sync,
            Duration syncInterval,
            int maxPayload,
            Access access,
            Optional<Metadata> metadata,
            List<String> allowedOrigins,
            Optional<Tls> tls,
            Timeouts timeouts) {
        this(
                node,
                serverName,
                clusterName,
                secret,
                directory,
                host,
                ports,
                members,
                sync,
                syncInterval,
                maxPayload,
                access,
                metadata,
                allowedOrigins,
                tls,
                timeouts,
                Network.DEFAULT);
    }

    /// With the default timeouts.
    public NodeConfig(
            int node,
            String serverName,
            String clusterName,
            String secret,
            Path directory,
            String host,
            Ports ports,
            List<Member> members,
            Sync sync,
            Duration syncInterval,
            int maxPayload,
            Access access,
            Optional<Metadata> metadata,
            List<String> allowedOrigins,
            Optional<Tls> tls) {
        this(
                node,
                serverName,
                clusterName,
                secret,
                directory,
                host,
                ports,
                members,
                sync,
                syncInterval,
                maxPayload,
                access,
                metadata,
                allowedOrigins,
                tls,
                Timeouts.DEFAULT);
    }

    /// With no web pages but those of this machine.
    public NodeConfig(
            int node,
            String serverName,
            String clusterName,
            String secret,
            Path directory,
            String host,
            Ports ports,
            List<Member> members,
            Sync sync,
            Duration syncInterval,
            int maxPayload,
            Access access,
            Optional<Metadata> metadata) {
        this(
                node,
                serverName,
                clusterName,
                secret,
                directory,
                host,
                ports,
                members,
                sync,
                syncInterval,
                maxPayload,
                access,
                metadata,
                List.of(),
                Optional.empty());
    }

    /// The same with its data in another folder.
    public NodeConfig in(Path folder) {
        return copy(folder, members, timeouts, network, protocols);
    }

    /// Returns a copy with other timeouts.
    public NodeConfig withTimeouts(Timeouts replacement) {
        return copy(directory, members, replacement, network, protocols);
    }

    /// Returns a copy with another network.
    public NodeConfig withNetwork(Network replacement) {
        return copy(directory, members, timeouts, replacement, protocols);
    }

    /// Returns a copy that serves other protocols.
    public NodeConfig withProtocols(Protocols replacement) {
        return copy(directory, members, timeouts, network, replacement);
    }

    /// Returns a copy in which this node has another disk ID.
    public NodeConfig withDiskId(String id) {
        List<Member> changed = members.stream()
                .map(member -> member.node() != node
                        ? member
                        : new Member(
                                node, id, member.host(), member.clientPort(), member.clusterPort(), member.linkPort()))
                .toList();
        return copy(directory, changed, timeouts, network, protocols);
    }

    private NodeConfig copy(
            Path newDirectory,
            List<Member> newMembers,
            Timeouts newTimeouts,
            Network newNetwork,
            Protocols newProtocols) {
        return new NodeConfig(
                node,
                serverName,
                clusterName,
                secret,
                newDirectory,
                host,
                ports,
                newMembers,
                sync,
                syncInterval,
                maxPayload,
                access,
                metadata,
                allowedOrigins,
                tls,
                newTimeouts,
                newNetwork,
                newProtocols);
    }

    /// Address that the Raft and link ports bind to.
    public String peerHost() {
        return network.peerHost().isEmpty() ? host : network.peerHost();
    }

    /// Host at which clients find a node.
    public String advertisedHost(Member member) {
        String shared =
                tls.map(Tls::reachableHost).filter(name -> !name.isEmpty()).orElse(network.advertisedHost());
        return shared.isEmpty() ? member.host() : shared;
    }

    /// Address that the ports of clients bind to.
    public String clientHost() {
        return tls.map(Tls::host).orElse(host);
    }

    /// `host:port` at which clients find a node.
    public String clientAddress(Member member) {
        return advertisedHost(member) + ":" + member.clientPort();
    }

    /// Whether this is one broker by itself: no stations, no metadata.
    public boolean isBare() {
        return metadata.isEmpty();
    }
}
