package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.feature.cluster.ClusterModel.Copy;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.ClusterView.Placement;
import java.util.Locale;
import java.util.Set;

/// Selects the rows of the partition grid.
///
/// @param text a part of the row's label; case and spaces are ignored
/// @param onlyProblems only partitions without a leader or with a replica that is not known to be in sync
/// @param silent nodes whose state is unknown
record PartitionFilter(String text, boolean onlyProblems, Set<Integer> silent) {
    PartitionFilter {
        text = normalize(text);
    }

    static String label(Placement placement) {
        return StationName.isStream(placement.station())
                ? t("cluster.stream", StationName.of(placement.station()))
                : StationName.of(placement.station()) + " / " + placement.partition();
    }

    boolean matches(Placement placement) {
        return (text.isEmpty() || normalize(label(placement)).contains(text))
                && (!onlyProblems || hasProblem(placement));
    }

    private boolean hasProblem(Placement placement) {
        return placement.leader() == 0
                || placement.members().stream()
                        .map(member -> ClusterModel.copy(placement, member.node(), silent))
                        .anyMatch(copy -> copy != Copy.LEADER && copy != Copy.IN_STEP);
    }

    private static String normalize(String text) {
        return text.replace(" ", "").toLowerCase(Locale.ROOT);
    }
}
