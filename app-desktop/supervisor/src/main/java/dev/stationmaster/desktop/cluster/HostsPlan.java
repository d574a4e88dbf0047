package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The choices for a new cluster on several machines.
///
/// @param nodes the host of node 1, 2, …
/// @param gateways the host of each gateway
/// @param otherNames further names for all certificates, such as that of a load balancer
/// @param postgresUrl with user and password
/// @param clientTls whether the ports for clients use TLS; those between nodes always do
public record HostsPlan(
        List<String> nodes,
        List<String> gateways,
        List<String> otherNames,
        String postgresUrl,
        String rootPassword,
        boolean clientTls,
        ProtocolChoice protocols) {

    /// @throws ClusterException naming the option that is wrong
    public HostsPlan {
        if (!List.of(1, 3, 5).contains(nodes.size())) {
            throw ClusterException.wrongUsage("--nodes must list 1, 3 or 5 hosts, but lists " + nodes.size());
        }
        checkHosts("--nodes", nodes);
        checkHosts("--gateways", gateways);
        checkHosts("--names", otherNames);
        if (!postgresUrl.startsWith("jdbc:postgresql://")) {
            throw ClusterException.wrongUsage(
                    "--postgres or STATIONMASTER_POSTGRES must be a URL that starts with jdbc:postgresql://");
        }
        ExternalDatabase.requireNoLoginBeforeHost(postgresUrl);
        try {
            var _ = ExternalDatabase.parse(postgresUrl);
        } catch (IllegalArgumentException _) {
            throw ClusterException.wrongUsage(
                    "the user or password in --postgres or STATIONMASTER_POSTGRES is not URL-encoded; write % as %25");
        }
        if (rootPassword.isEmpty() || rootPassword.equals(ClusterOptions.DEFAULT_PASSWORD)) {
            throw ClusterException.wrongUsage(
                    "--password or STATIONMASTER_PASSWORD is required, and must not be the default password");
        }
        RootPassword.check(rootPassword);
    }

    /// With the protocols of a new cluster.
    public HostsPlan(
            List<String> nodes,
            List<String> gateways,
            List<String> otherNames,
            String postgresUrl,
            String rootPassword,
            boolean clientTls) {
        this(nodes, gateways, otherNames, postgresUrl, rootPassword, clientTls, ProtocolChoice.UNSPECIFIED);
    }

    List<String> namesOf(String host) {
        return Stream.concat(Stream.of(host), otherNames.stream()).toList();
    }

    static void checkHosts(String option, List<String> hosts) {
        try {
            hosts.forEach(host -> HostNames.check("each of " + option, host));
        } catch (InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        }
        if (hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).distinct().count() < hosts.size()) {
            throw ClusterException.wrongUsage(option + " lists a host twice: " + String.join(",", hosts));
        }
    }

    @Override
    public String toString() {
        return "HostsPlan[nodes=" + nodes + ", gateways=" + gateways + "]";
    }
}
