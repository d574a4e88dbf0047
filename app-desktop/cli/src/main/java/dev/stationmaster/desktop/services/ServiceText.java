package dev.stationmaster.desktop.services;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.i18n.ClientText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.services.Service.Link;
import dev.stationmaster.desktop.services.ServiceDirectory.Entry;
import dev.stationmaster.desktop.services.ServiceReport.Instance;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.List;
import java.util.stream.Collectors;

/// How the console and the command line word a service.
public final class ServiceText {
    private ServiceText() {}

    /// @param isChecked whether all checks for problems were completed
    public static String verdict(Entry entry, boolean isChecked) {
        Vertex vertex = entry.service().vertex();
        List<AttentionView.Item> problems = entry.problems();
        if (!problems.isEmpty()) {
            return t("services.problems", AttentionText.title(problems.getFirst()), problems.size() - 1);
        }
        if (vertex != null && vertex.goneSinceMillis() != 0) {
            return lastSeen(entry.service(), vertex);
        }
        return t(isChecked ? "services.fine" : "services.unchecked");
    }

    /// Its protocols and instances, or when it was last seen; `""` if it is not on the map.
    public static String facts(ServiceReport report) {
        Vertex vertex = report.service().vertex();
        if (vertex == null) {
            return "";
        }
        if (vertex.goneSinceMillis() != 0 && report.instances().isEmpty()) {
            return lastSeen(report.service(), vertex);
        }
        return t(
                "service.facts",
                protocols(report.service()),
                report.hasAllInstances() ? report.instances().size() : vertex.instances());
    }

    private static String lastSeen(Service service, Vertex vertex) {
        String time = Figures.time(vertex.goneSinceMillis());
        return service.isMapComplete() ? t("services.gone", time) : t("services.unseen", time);
    }

    public static String instances(Service service) {
        Vertex vertex = service.vertex();
        return vertex == null || (vertex.instances() == 0 && !service.isMapComplete())
                ? Figures.UNKNOWN
                : Figures.count(vertex.instances());
    }

    /// `""` for a service that only publishes.
    public static String totalLag(Service service) {
        return service.vertex() != null && service.inputs().isEmpty() ? "" : Figures.count(service.lag());
    }

    public static String protocols(Service service) {
        Vertex vertex = service.vertex();
        return vertex == null
                ? ""
                : vertex.protocols().stream().map(ClientText::of).collect(Collectors.joining(", "));
    }

    public static String name(Instance row) {
        String label = row.connection().label();
        return label.isEmpty() ? row.connection().address() : label;
    }

    public static String ackTime(Instance row) {
        return row.ackMillis() == null ? Figures.UNKNOWN : Figures.span(Math.round(row.ackMillis()));
    }

    public static String group(Link row) {
        String station = row.peer().name();
        String group = row.flow().group();
        return GroupLabel.isOfQueue(station, group) ? "" : GroupLabel.of(station, group);
    }

    public static String rate(Link row) {
        if (row.flow().goneSinceMillis() == 0) {
            return Figures.rate(row.flow().rate());
        }
        return row.isMapComplete() ? t("system.gone") : t("system.unseen");
    }

    public static String lag(Link row) {
        return row.flow().group().isEmpty() ? "" : Figures.count(row.flow().lag());
    }
}
