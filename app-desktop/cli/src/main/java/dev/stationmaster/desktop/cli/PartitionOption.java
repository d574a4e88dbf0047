package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import picocli.CommandLine.ITypeConverter;

/// Converts `--partition`. Scripts may pass 0 for all partitions, but a user of Kafka means the first.
final class PartitionOption implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
        int partition = parse(value);
        if (partition == 0) {
            Output.stderr().printNotice("Partitions are numbered from 1; --partition 0 selects all of them");
        }
        return partition;
    }

    private static int parse(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException _) {
            throw ClusterException.wrongUsage("--partition must be a whole number, got '" + value + "'");
        }
    }
}
