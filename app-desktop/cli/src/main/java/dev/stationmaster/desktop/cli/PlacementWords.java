package dev.stationmaster.desktop.cli;

import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ResendPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Describes where a resend to a station puts the dead letters.
final class PlacementWords {
    private PlacementWords() {}

    /// What the user should know before the resend; empty if every dead letter joins the other messages of its key.
    static List<String> warnings(JobView plan) {
        ResendPlacement placement = plan.placement();
        List<String> lines = new ArrayList<>();
        if (placement != null && placement.keyUnknown() > 0) {
            lines.add("The partition key of " + share(placement.keyUnknown(), placement, plan)
                    + " is unknown, so they may not go to their key's partition."
                    + " Use --key-from FIELD or --key-from headers.NAME to read the key from the message.");
        }
        if (placement != null && placement.keyMissing() > 0) {
            lines.add("The partition key of " + share(placement.keyMissing(), placement, plan)
                    + " cannot be read; they will not be resent.");
        }
        return lines;
    }

    /// The distribution over the partitions, and the warnings.
    static List<String> describe(JobView plan) {
        ResendPlacement placement = plan.placement();
        List<String> lines = new ArrayList<>();
        if (placement != null && !placement.partitions().isEmpty()) {
            lines.add((placement.checked() < plan.total() ? "Of the newest " + placement.checked() + ": " : "")
                    + placement.partitions().entrySet().stream()
                            .map(entry -> entry.getValue() + " to partition " + entry.getKey())
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        if (placement != null && placement.byJavaScriptKey() > 0) {
            lines.add("Keys of JavaScript SDK producers go to the partition that this SDK selects.");
        }
        lines.addAll(warnings(plan));
        return lines;
    }

    private static String share(int count, ResendPlacement placement, JobView plan) {
        return count + " of " + (placement.checked() < plan.total() ? "the newest " : "")
                + TypedValues.formatCount(placement.checked(), "dead letter");
    }
}
