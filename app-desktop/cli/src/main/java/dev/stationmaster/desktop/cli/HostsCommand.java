package dev.stationmaster.desktop.cli;

import static java.util.Objects.requireNonNullElse;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ExternalDatabase;
import dev.stationmaster.desktop.cluster.HostCertificates;
import dev.stationmaster.desktop.cluster.HostChanges;
import dev.stationmaster.desktop.cluster.HostFiles;
import dev.stationmaster.desktop.cluster.HostsPlan;
import dev.stationmaster.engine.input.Variables;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "hosts",
        mixinStandardHelpOptions = true,
        description = "Create and change the configuration and certificates of a multi-machine cluster.")
final class HostsCommand extends CommandGroup {

    private static final String COPY = "Copy the directories to their hosts.";

    static final class Directory {
        @Option(
                names = "--dir",
                required = true,
                paramLabel = "DIR",
                description = "Directory with the cluster's CA and the files of all hosts.")
        private Path path = Path.of("");

        HostFiles files() {
            return new HostFiles(path);
        }
    }

    @Command(
            name = "init",
            mixinStandardHelpOptions = true,
            description =
                    "Create a CA, and a directory with the configuration and certificate of each node and gateway.")
    int init(
            @Mixin Directory directory,
            @Option(
                            names = "--nodes",
                            required = true,
                            split = ",",
                            paramLabel = "HOST",
                            description = "Host names or IP addresses of the 1, 3 or 5 nodes.")
                    List<String> nodes,
            @Option(
                            names = "--gateways",
                            split = ",",
                            paramLabel = "HOST",
                            description = "Host names or IP addresses of the gateways (default: the first node's).")
                    @Nullable
                    List<String> gateways,
            @Option(
                            names = "--names",
                            split = ",",
                            paramLabel = "HOST",
                            description = "Further names for all certificates, such as that of a load balancer.")
                    @Nullable
                    List<String> names,
            @Option(
                            names = "--postgres",
                            paramLabel = "URL",
                            description = "JDBC URL of the PostgreSQL database (default: STATIONMASTER_POSTGRES).")
                    @Nullable
                    String postgres,
            @Option(
                            names = "--password",
                            paramLabel = "PASSWORD",
                            parameterConsumer = VerbatimValue.class,
                            description = "Password for the root user (default: STATIONMASTER_PASSWORD).")
                    @Nullable
                    String password,
            @Option(
                            names = "--no-client-tls",
                            description = "Serve clients without TLS. The nodes still use mutual TLS among themselves.")
                    boolean noClientTls,
            @Mixin ProtocolOptions protocols) {
        HostsPlan plan = new HostsPlan(
                nodes,
                requireNonNullElse(gateways, nodes.stream().limit(1).toList()),
                requireNonNullElse(names, List.of()),
                ExternalDatabase.withCredentials(
                        requireNonNullElse(postgres, variable("STATIONMASTER_POSTGRES")),
                        variable("STATIONMASTER_POSTGRES_USER"),
                        variable("STATIONMASTER_POSTGRES_PASSWORD")),
                requireNonNullElse(password, variable("STATIONMASTER_PASSWORD")),
                !noClientTls,
                protocols.choice());
        List<Path> created = directory.files().create(plan, Instant.now());
        Output out = Output.stdout();
        for (int index = 0; index < created.size(); index++) {
            String host =
                    index < nodes.size() ? nodes.get(index) : plan.gateways().get(index - nodes.size());
            out.println("Created " + created.get(index) + " for " + host + ".");
        }
        out.println("Copy each directory to its host, and start 'node run' or 'gateway run' there.");
        out.println("Clients need the files in " + directory.path.resolve("clients") + ". Keep all others secret.");
        return 0;
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            description = "Create a new key and certificate for each node and gateway.")
    int renew(@Mixin Directory directory) {
        Output out = Output.stdout();
        directory.files().renew(Instant.now()).forEach(file -> out.println("Renewed " + file + "."));
        out.println("Copy each file to its host. No restart is needed.");
        return 0;
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = "Change a node's configuration so that it rejoins empty, after its disk is lost or damaged.")
    int replace(
            @Mixin Directory directory,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node,
            @Option(names = "--yes", description = "Confirm the replacement.") boolean yes) {
        if (!yes) {
            Confirmation.of(false)
                    .require(
                            "Node " + node + " will discard its replicas and copy them from the other"
                                    + " nodes, which must have a quorum. If its disk is lost, its single-replica stations and streams"
                                    + " restart empty.",
                            "No changes were made. Add --yes to replace the node");
        }
        Path file = directory.files().replace(node);
        Output.stdout().println("Changed " + file + ". Copy it to the node's host, and start the node.");
        return 0;
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Create the files of further nodes, before 'scale'.")
    int add(
            @Mixin Directory directory,
            @Option(
                            names = "--nodes",
                            required = true,
                            split = ",",
                            paramLabel = "HOST",
                            description = "Host names or IP addresses of the 2 or 4 new nodes.")
                    List<String> nodes) {
        List<Path> created = new HostChanges(directory.path).addNodes(nodes, Instant.now());
        Output out = Output.stdout();
        for (int index = 0; index < created.size(); index++) {
            out.println("Created " + created.get(index) + " for " + nodes.get(index) + ".");
        }
        out.println("Copy all directories to their hosts, start the new nodes, and run 'scale'.");
        return 0;
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Take the nodes with the highest numbers out of the files, after 'scale'.")
    int remove(
            @Mixin Directory directory,
            @Option(
                            names = "--keep",
                            required = true,
                            paramLabel = "N",
                            description = "Number of nodes that remain: 1 or 3.")
                    int keep) {
        Output out = Output.stdout();
        new HostChanges(directory.path)
                .keepNodes(keep)
                .forEach(removed -> out.println("Moved a removed node's files to " + removed + "."));
        out.println(COPY + " No restart is needed.");
        return 0;
    }

    @Command(
            name = "recover",
            mixinStandardHelpOptions = true,
            description = "Change the configuration of all nodes so that they recover from a lost quorum.")
    int recover(
            @Mixin Directory directory,
            @Option(names = "--cancel", description = "Withdraw a recovery that is not confirmed yet.")
                    boolean cancel) {
        int number = new HostChanges(directory.path).requestRecovery(cancel);
        Output.stdout()
                .println(
                        cancel
                                ? "Canceled recovery " + (number + 1) + ". " + COPY + " Then restart all nodes."
                                : "Requested recovery " + number + ". " + COPY
                                        + " Then restart all nodes, and run 'recover --config'.");
        return 0;
    }

    @Command(
            name = "rotate-ca",
            mixinStandardHelpOptions = true,
            description = "Replace the CA in three steps, while the cluster runs.")
    int rotateCa(
            @Mixin Directory directory,
            @Parameters(
                            paramLabel = "STEP",
                            description =
                                    "In this order: trust (a new CA), issue (new certificates), retire (the old CA).")
                    String step) {
        HostCertificates certificates = new HostCertificates(directory.path);
        String next = switch (step) {
            case "trust" -> {
                certificates.trustNext(Instant.now());
                yield " Give clients/ca.pem to all clients. Then run 'hosts rotate-ca issue'.";
            }
            case "issue" -> {
                certificates.issueFromNext(Instant.now());
                yield " Then run 'hosts rotate-ca retire'.";
            }
            case "retire" -> {
                certificates.retirePrevious();
                yield " Give clients/ca.pem to all clients. To close the connections of the old CA, restart one process at a time.";
            }
            default -> throw ClusterException.wrongUsage("STEP must be trust, issue or retire, but is '" + step + "'");
        };
        Output.stdout().println(COPY + next);
        return 0;
    }

    @Command(
            name = "rotate-secrets",
            mixinStandardHelpOptions = true,
            description = "Replace the gateways' password and the keys that sign tokens.")
    int rotateSecrets(@Mixin Directory directory) {
        new HostChanges(directory.path).rotateSecrets();
        Output.stdout()
                .println(COPY + " Then restart node 1, the gateways, and the other nodes, one at a time."
                        + " Users must log in again, and webhooks must be set again.");
        return 0;
    }

    private static String variable(String name) {
        return Variables.get(name).orElse("");
    }
}
