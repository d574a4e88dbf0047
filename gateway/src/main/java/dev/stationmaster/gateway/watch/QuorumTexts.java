package dev.stationmaster.gateway.watch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Sentences about Raft groups that lost or regained their quorum, in terms of the partitions that they store.
public final class QuorumTexts {
    private final PartitionNames names;

    QuorumTexts(PartitionNames names) {
        this.names = names;
    }

    public QuorumTexts(List<StationFigures> stations) {
        this(new PartitionNames(stations));
    }

    /// One sentence for each cause, such as `hello is unavailable: its only replica is on node 1.`
    public String lost(List<ClusterReply.Group> groups) {
        Map<String, List<String>> byCause = groups.stream()
                .collect(Collectors.groupingBy(
                        QuorumTexts::cause,
                        LinkedHashMap::new,
                        Collectors.mapping(ClusterReply.Group::id, Collectors.toList())));
        return byCause.entrySet().stream()
                .map(entry -> subject(entry.getValue()) + " unavailable: "
                        + entry.getKey().formatted(count(entry.getValue()) == 1 ? "its" : "their") + ".")
                .collect(Collectors.joining(" "));
    }

    String restored(List<String> groups) {
        return subject(groups) + " available again.";
    }

    String emptied(List<String> groups) {
        return subject(groups) + " accepting messages again, after a loss of stored messages.";
    }

    /// A format whose argument is the possessive pronoun.
    private static String cause(ClusterReply.Group group) {
        int size = group.memberList().size();
        if (size == 1) {
            return "%s only replica is on node " + group.memberList().getFirst().node();
        }
        int inSync = group.count(ClusterReply.Member::isInSync);
        return inSync + " of %s " + size + " replicas " + (inSync == 1 ? "is" : "are") + " in sync, and a quorum needs "
                + group.quorum().needed();
    }

    private String subject(List<String> groups) {
        List<String> data =
                groups.stream().filter(Predicate.not(PartitionNames::isMeta)).toList();
        String verb = count(groups) == 1 ? " is" : " are";
        if (data.isEmpty()) {
            return "Cluster metadata" + verb;
        }
        String metadata = names.partitions(data).size() == 1 ? "Cluster metadata and " : "Cluster metadata, ";
        return (data.size() < groups.size() ? metadata : "") + names.of(data) + verb;
    }

    private long count(List<String> groups) {
        return names.partitions(groups).size()
                + groups.stream().filter(PartitionNames::isMeta).count();
    }
}
