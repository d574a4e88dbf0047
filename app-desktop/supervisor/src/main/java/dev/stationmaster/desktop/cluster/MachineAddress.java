package dev.stationmaster.desktop.cluster;

import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An IPv4 address at which other devices may reach this machine.
public record MachineAddress(String host, String interfaceName) {
    /// The name of this machine in a Docker container.
    public static final String FROM_DOCKER = "host.docker.internal";

    private static final Logger LOG = LoggerFactory.getLogger(MachineAddress.class);
    private static final Pattern VIRTUAL =
            Pattern.compile("(?i)^(docker|br-|bridge|veth|virbr|vmnet|vbox|cni|podman|u?tun|tap|wg)|virtual|hyper-v");

    /// Those of container bridges, virtual machines and tunnels come last. Empty without a network.
    public static List<MachineAddress> all() {
        List<MachineAddress> found = new ArrayList<>();
        try {
            for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
                if (each.isUp() && !each.isLoopback()) {
                    each.inetAddresses()
                            .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                            .forEach(address ->
                                    found.add(new MachineAddress(address.getHostAddress(), each.getDisplayName())));
                }
            }
        } catch (SocketException failure) {
            LOG.debug("Failed to list the network interfaces", failure);
        }
        found.sort(Comparator.comparing(
                address -> VIRTUAL.matcher(address.interfaceName()).find()));
        return found;
    }
}
