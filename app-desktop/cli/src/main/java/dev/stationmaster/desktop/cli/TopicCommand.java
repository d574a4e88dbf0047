package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.HttpTopicsLink;
import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.gateway.api.TopicEndpoints;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicList;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Inspects MQTT topics and clears retained messages.
@Command(
        name = "topic",
        mixinStandardHelpOptions = true,
        description = "Inspect MQTT topics and clear retained messages.")
final class TopicCommand extends CommandGroup {
    private static final int PAGE_TOPICS = 1_000;

    /// The arguments that select topics.
    static final class Selection {
        @Parameters(
                arity = "0..1",
                paramLabel = "FILTER",
                description = "An MQTT filter such as 'home/+/temp', or text that the topics contain.")
        private String filter = "";

        @Option(names = "--retained", description = "Only the retained messages.")
        private boolean retained;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of rows (default: 1000).")
        private int limit = 1_000;

        int limit() {
            if (limit < 1) {
                throw ClusterException.wrongUsage("--limit must be at least 1, but is " + limit);
            }
            return limit;
        }
    }

    @Command(
            name = "ls",
            aliases = "list",
            mixinStandardHelpOptions = true,
            description = "List the topics with their last values and rates.")
    int list(@Mixin Remote remote, @Mixin Selection selection) {
        List<TopicList.Entry> topics = new ArrayList<>();
        try (ApiClient api = remote.connect()) {
            TopicList page;
            String after = "";
            do {
                page = api.send(TopicEndpoints.LIST
                        .call()
                        .queryIfSet(TopicEndpoints.FILTER, selection.filter)
                        .query(TopicEndpoints.RETAINED, Boolean.toString(selection.retained))
                        .queryIfSet(TopicEndpoints.AFTER, after)
                        .query(TopicEndpoints.LIMIT, Math.min(PAGE_TOPICS, selection.limit() - topics.size())));
                if (!page.coverage().loading()) {
                    topics.addAll(page.topics());
                    after = page.next();
                }
            } while (after != null && topics.size() < selection.limit());
            TopicList all = new TopicList(topics, page.total(), after, page.coverage());
            remote.report(all, TopicLines.list(all, System.currentTimeMillis()));
        }
        return 0;
    }

    @Command(name = "tree", mixinStandardHelpOptions = true, description = "Show the topic tree with counts and rates.")
    int tree(
            @Mixin Remote remote,
            @Mixin Selection selection,
            @Option(names = "--expand", description = "Show all levels, not only the first; the default with a filter.")
                    boolean expand) {
        List<TopicTree.Row> rows = new ArrayList<>();
        try (ApiClient api = remote.connect()) {
            TopicTree page;
            do {
                int limit = Math.min(TopicTree.ROWS_MAX, selection.limit() - rows.size());
                page = new HttpTopicsLink(api)
                        .tree(new TopicTree.Query(
                                selection.filter,
                                selection.retained,
                                expand || !selection.filter.isEmpty(),
                                List.of(),
                                null,
                                rows.size(),
                                limit));
                if (!page.coverage().loading()) {
                    rows.addAll(page.rows());
                }
            } while (page.coverage().loading() || rows.size() < Math.min(selection.limit(), page.rowCount()));
            TopicTree all = new TopicTree(
                    rows, 0, page.rowCount(), null, page.topics(), page.retained(), page.perSecond(), page.coverage());
            remote.report(all, TopicLines.tree(all, System.currentTimeMillis()));
        }
        return 0;
    }

    @Command(
            name = "info",
            mixinStandardHelpOptions = true,
            description = "Show the last and the retained message of a topic. Exits with 1 if it has neither.")
    int info(@Mixin Remote remote, @Parameters(paramLabel = "TOPIC", description = "Topic name.") String topic) {
        try (ApiClient api = remote.connect()) {
            TopicDetail detail = new HttpTopicsLink(api).detail(topic);
            remote.report(detail, TopicLines.detail(detail));
            return detail.last() == null && detail.retained() == null ? 1 : 0;
        }
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "List a numeric value from the stored messages of a topic. Exits with 1 if there is none.")
    int history(
            @Mixin Remote remote,
            @Parameters(paramLabel = "TOPIC", description = "Topic name.") String topic,
            @Option(
                            names = "--field",
                            paramLabel = "PATH",
                            defaultValue = "",
                            description = "JSON field, such as battery.level (default: the payload itself).")
                    String field,
            @Option(
                            names = "--range",
                            paramLabel = "DURATION",
                            defaultValue = "1h",
                            converter = TypedValues.WholeSeconds.class,
                            description = "How far to go back (default: 1h).")
                    long seconds) {
        try (ApiClient api = remote.connect()) {
            TopicsLink link = new HttpTopicsLink(api);
            TopicSeries series = link.series(
                    topic, field, Math.max(0, System.currentTimeMillis() - TimeUnit.SECONDS.toMillis(seconds)));
            remote.report(
                    series,
                    series.points().isEmpty() ? TopicLines.noValues(link.detail(topic)) : TopicLines.series(series));
            return series.points().isEmpty() ? 1 : 0;
        }
    }

    @Command(
            name = "clear",
            mixinStandardHelpOptions = true,
            description = "Clear retained messages. Stored messages stay, and subscribers are not notified.")
    int clear(
            @Mixin Remote remote,
            @Parameters(paramLabel = "FILTER", description = "A topic, or an MQTT filter such as 'home/#'.")
                    String filter,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        try (ApiClient api = remote.connect()) {
            TopicsLink link = new HttpTopicsLink(api);
            if (!yes) {
                remote.confirmation().require(TopicText.wouldClear(link.countRetained(filter)));
            }
            ClearRetained.Result result = link.clearRetained(filter);
            remote.report(result, TopicText.cleared(result));
            return result.forbidden() + result.remaining() > 0 || result.truncated() ? 1 : 0;
        }
    }
}
