package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.JobEndpoints;
import dev.stationmaster.gateway.contract.ActivityView;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Reads the audit log, page after page.
@Command(
        name = "audit",
        mixinStandardHelpOptions = true,
        description = "Show the audit log, newest first. To export it as JSON Lines, use --all --json.")
final class AuditCommand implements Callable<Integer> {
    private static final int PAGE = 1_000;
    private static final String FORM = "%-20s  %-16s %-15s %s%n";

    @Mixin
    private final Remote remote = new Remote();

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of entries (default: 100).")
    private long limit = 100;

    @Option(names = "--all", description = "Show all retained entries.")
    private boolean all;

    @Option(
            names = "--by",
            paramLabel = "USER",
            description = "Show only entries by this user, even if the user has been deleted.")
    private @Nullable String by;

    @Override
    public Integer call() {
        TypedValues.requireAtLeast("--limit", limit, 1);
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            ActivityView first = page(api, Long.MAX_VALUE);
            if (!remote.json()) {
                Output.stdout().printf(FORM, "TIME", "USER", "ADDRESS", "ACTION");
            }
            long left = all ? Long.MAX_VALUE : limit;
            for (ActivityView page = first; page != null; ) {
                List<ActivityView.Entry> wanted = page.entries().stream()
                        .filter(this::isWanted)
                        .limit(left)
                        .toList();
                wanted.forEach(this::print);
                left -= wanted.size();
                page = left == 0 || page.next() == null ? null : page(api, page.next());
            }
        }
        return 0;
    }

    private static ActivityView page(ApiClient api, long before) {
        return api.send(JobEndpoints.LIST_AUDIT_LOG
                .call()
                .query(JobEndpoints.LIMIT, PAGE)
                .query(JobEndpoints.BEFORE, before));
    }

    private boolean isWanted(ActivityView.Entry entry) {
        return by == null || entry.user().replace("(deleted)", "").equalsIgnoreCase(by);
    }

    private void print(ActivityView.Entry entry) {
        if (remote.json()) {
            Output.stdout().printJson(entry);
        } else {

            Output.stdout()
                    .printf(
                            FORM,
                            Instant.ofEpochSecond(entry.atMillis() / 1000),
                            entry.user(),
                            entry.address(),
                            StationName.inText(entry.message()));
        }
    }
}
