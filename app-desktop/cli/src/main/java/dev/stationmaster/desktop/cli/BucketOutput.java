package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketsView;
import java.util.ArrayList;
import java.util.List;

/// What `kv` and `object` print about buckets.
final class BucketOutput {
    private BucketOutput() {}

    static void list(Remote remote, BucketLink link, BucketKind kind) {
        BucketsView all = link.list();
        BucketsView view = new BucketsView(
                all.buckets().stream().filter(bucket -> bucket.kind() == kind).toList(),
                all.missing().stream()
                        .filter(stream -> stream.startsWith(kind.stream("")))
                        .toList());
        String format = "%-32s %14s %8s  %s";
        List<String> lines = new ArrayList<>(List.of(format.formatted("NAME", "BYTES", "REPLICAS", "CHANGED")));
        for (BucketsView.Bucket bucket : view.buckets()) {
            Long changed = bucket.changedMillis();
            lines.add(format.formatted(
                    bucket.name(),
                    bucket.bytes(),
                    bucket.replicas(),
                    changed == null ? "-" : TypedValues.formatTime(changed)));
        }
        view.missing().forEach(stream -> lines.add("Stream " + stream + " did not respond."));
        remote.report(view, lines);
    }
}
