package dev.stationmaster.desktop.drill;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.desktop.traffic.CheckTally;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.StationRequest;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The drills of the cluster that runs in a data directory.
public record LocalDrills(Path data, ConsoleLink link) implements DrillRunner {
    @Override
    public DrillReport run(DrillPlan plan, Observer observer) throws InterruptedException, IOException {
        try (LeaseHolder lease = new LeaseHolder(LocalSupervisor.require(new DataDirectory(data)), plan)) {
            List<ClusterView.Node> nodes = link.briefCluster().nodes();
            link.createStation(
                    new StationRequest(lease.station(), null, null, 1, nodes.size(), null, null, null, null, null));
            DrillReport report = measure(plan, lease, nodes, observer);
            new DrillReports(data).save(report);
            if (report.passed()) {
                link.removeStation(lease.station());
            }
            lease.send("release");
            return report;
        }
    }

    @Override
    public List<DrillReport> history() throws IOException {
        return new DrillReports(data).list();
    }

    private DrillReport measure(DrillPlan plan, LeaseHolder lease, List<ClusterView.Node> nodes, Observer observer)
            throws InterruptedException, IOException {
        Map<String, Integer> nodesByName =
                nodes.stream().collect(Collectors.toMap(ClusterView.Node::name, ClusterView.Node::id));
        ClusterView.Node target = nodes.get(plan.node() - 1);
        String port = target.client().substring(target.client().lastIndexOf(':'));
        try (StationClient client =
                StationClient.connect(link.connect(), link.credentials(), address -> !address.endsWith(port))) {
            JetStreamSubscription subscription = DrillWorkload.subscribe(client, lease.station());
            DrillTimeline timeline = new DrillTimeline(System.currentTimeMillis());
            CheckTally tally = new CheckTally();
            try (DrillWorkload workload = new DrillWorkload(client, lease.station(), nodesByName, timeline, tally)) {
                workload.start(subscription);
                return new Drill(plan, lease, workload, timeline, observer).run(link, target.name(), tally);
            }
        } catch (JetStreamApiException cause) {
            throw new IOException("Failed to subscribe to " + lease.station() + ": " + cause.getMessage(), cause);
        }
    }
}
