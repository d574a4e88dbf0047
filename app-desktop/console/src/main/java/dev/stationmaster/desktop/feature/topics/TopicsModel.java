package dev.stationmaster.desktop.feature.topics;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicTree;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The topic tree. The gateway lays it out and returns only the rows around those in view, so the size of the tree
/// costs the console nothing.
public final class TopicsModel extends LiveModel<TopicsModel.Window> {
    private static final int WINDOW_ROWS = 200;

    /// Rows that are loaded above the view. Fewer than half as many on either side move the window.
    private static final int MARGIN_ROWS = 70;

    private final Supplier<ConsoleLink> link;
    private final TopicModel topic;

    /// The expanded paths. A filter expands all, and these are then the collapsed ones.
    private final Set<String> toggled = new HashSet<>();

    /// What was expanded before the filter was entered.
    private Set<String> unfiltered = Set.of();

    private String filter;
    private boolean isRetainedOnly;
    private @Nullable String selected;
    private int offset;

    /// A response with the query that it belongs to.
    public record Window(TopicTree.Query query, TopicTree tree) {
        Optional<TopicTree.Row> row(int index) {
            int at = index - tree.offset();
            return at >= 0 && at < tree.rows().size() ? Optional.of(tree.rows().get(at)) : Optional.empty();
        }

        /// Empty unless the row is loaded, or was the query's selection.
        Optional<Integer> indexOf(String path) {
            return IntStream.range(0, tree.rows().size())
                    .filter(at -> tree.rows().get(at).path().equals(path))
                    .mapToObj(at -> tree.offset() + at)
                    .findFirst()
                    .or(() -> Optional.ofNullable(path.equals(query.selected()) ? tree.selectedRow() : null));
        }
    }

    public TopicsModel(Place.Topics place, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.topic = new TopicModel(link, runner, clock);
        this.filter = place.filter();
        this.isRetainedOnly = place.retained();
        this.selected = place.topic().isEmpty() ? null : place.topic();
        expandToSelection();
    }

    TopicModel topic() {
        return topic;
    }

    Place.Topics place() {
        return new Place.Topics(filter, selected().orElse(""), isRetainedOnly);
    }

    /// A topic, or a level above some.
    Optional<String> selected() {
        return Optional.ofNullable(selected);
    }

    void select(String path) {
        selected = path;
        topic.select(path);
    }

    /// Selects a row that may not be loaded.
    void selectAndLocate(String path) {
        select(path);
        askAgain();
    }

    /// Whether the window is of the current filter and selection.
    boolean isCurrent(Window window) {
        TopicTree.Query query = window.query();
        return filter.equals(query.filter())
                && Objects.equals(isRetainedOnly, query.retained())
                && Objects.equals(selected, query.selected());
    }

    void filter(String text, boolean retainedOnly) {
        if (filter.isEmpty()) {
            unfiltered = Set.copyOf(toggled);
        }
        filter = text;
        isRetainedOnly = retainedOnly;
        offset = 0;
        toggled.clear();
        if (filter.isEmpty()) {
            toggled.addAll(unfiltered);
            expandToSelection();
        }
        askAgain();
    }

    private void expandToSelection() {
        String path = selected;
        if (path != null && filter.isEmpty()) {
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                toggled.add(path.substring(0, slash));
            }
        }
    }

    void setExpanded(String path, boolean isExpanded) {
        if (isExpanded == filter.isEmpty() ? toggled.add(path) : toggled.remove(path)) {
            askAgain();
        }
    }

    /// Loads the rows around these, unless they are loaded or requested.
    void setViewport(int firstRow, int lastRow) {
        boolean isNearTop = firstRow < offset + MARGIN_ROWS / 2;
        boolean isNearBottom = lastRow >= offset + WINDOW_ROWS - MARGIN_ROWS / 2;
        int next = Math.max(0, firstRow - MARGIN_ROWS);
        if ((isNearTop || isNearBottom) && next != offset) {
            offset = next;
            askAgain();
        }
    }

    void clearRetained(String topicFilter, Consumer<ClearRetained.Result> onCleared, Consumer<Exception> onFailure) {
        TopicsLink topics = link.get().topics();
        once("clear retained " + topicFilter, _ -> topics.clearRetained(topicFilter), onCleared, onFailure);
    }

    @Override
    protected BackgroundTask.Work<Window> request() {
        TopicsLink topics = link.get().topics();
        TopicTree.Query query = new TopicTree.Query(
                filter, isRetainedOnly, !filter.isEmpty(), List.copyOf(toggled), selected, offset, WINDOW_ROWS);
        return _ -> new Window(query, topics.tree(query));
    }

    @Override
    protected Window received(Window window) {
        if (offset > 0 && offset >= window.tree().rowCount()) {
            offset = Math.max(0, window.tree().rowCount() - WINDOW_ROWS + MARGIN_ROWS);
            askAgain();
        } else if (window.tree().coverage().loading()) {
            askAgain();
        }
        return window;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Window window) {
        if (window.tree().rowCount() > 0 || !window.tree().coverage().equals(TopicCoverage.COMPLETE)) {
            return null;
        }
        return filter.isEmpty() && !isRetainedOnly ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }

    @Override
    protected List<String> missing(Window window) {
        return window.tree().coverage().missing();
    }
}
