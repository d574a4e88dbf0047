package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/// The messages of a station from where the user wants to read, page by page; reading moves no cursor.
public final class MessagesModel extends LiveModel<MessagesView> {
    /// Identifies a message.
    public record Key(int partition, long sequence) {
        public static Key of(Message message) {
            return new Key(message.partition(), message.sequence());
        }

        MessagePlace place() {
            return new MessagePlace(partition, sequence);
        }
    }

    static final int PAGE = 200;
    private static final int ROWS_MAX = 20_000;
    private static final int LOADED_BYTES_MAX = 256 * 1024;
    private static final MessagesView NOTHING = new MessagesView(List.of(), null);

    private final String station;
    private final Supplier<ConsoleLink> link;
    private final ReadOnlyObjectWrapper<MessageQuery> query =
            new ReadOnlyObjectWrapper<>(new MessageQuery(0, "newest", PAGE));
    private final ObjectProperty<@Nullable Key> chosen = new SimpleObjectProperty<>();
    private final ReadOnlyObjectWrapper<@Nullable MessageSearch> search = new ReadOnlyObjectWrapper<>();
    private final Marks marks = new Marks();
    private Following following;
    /// Everything that was loaded, also what came while the list stands still; null where one page is read again.
    private @Nullable MessagesView grown;
    private boolean isPaused;
    private boolean loadingMore;
    private boolean isWorkingQueue;

    public MessagesModel(String station, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.link = link;
        this.following = new Following(clock);
        marks.markedProperty().addListener((property, before, now) -> {
            if (now.size() > before.size()) {
                pause();
            }
        });
    }

    public String station() {
        return station;
    }

    public ReadOnlyObjectProperty<MessageQuery> queryProperty() {
        return query.getReadOnlyProperty();
    }

    /// The message that the inspector shows.
    public ObjectProperty<@Nullable Key> chosenProperty() {
        return chosen;
    }

    /// Whether the station removes its messages once they are acknowledged.
    boolean isWorkingQueue() {
        return isWorkingQueue;
    }

    void setWorkingQueue(boolean value) {
        if (value != isWorkingQueue) {
            isWorkingQueue = value;
            republish();
        }
    }

    Marks marks() {
        return marks;
    }

    /// Whether new messages are asked for, be it to count them while the list stands still.
    public boolean isLive() {
        return query.get().from().equals("newest") && (search.get() == null || following.hasBegun());
    }

    /// Whether new messages come into the list: until somebody stops them, reads older ones or chooses one, so that no
    /// row moves away under the pointer.
    public boolean follows() {
        return isLive() && !isPaused && state().best().flatMap(this::chosen).isEmpty();
    }

    /// Whether a partition did not respond to the last request for new messages.
    boolean isPartitionSilent() {
        return isLive() && following.isPartitionSilent();
    }

    Following.Pace pace() {
        return following.pace();
    }

    /// Holds the list still; new messages are counted.
    void pause() {
        if (isLive()) {
            isPaused = true;
            republish();
        }
    }

    /// Has the list go on, with all that came meanwhile.
    void goOn() {
        isPaused = false;
        chosen.set(null);
        if (grown != null) {
            put(grown);
        }
        refresh();
    }

    /// The search whose finds are shown; null where all messages are.
    ReadOnlyObjectProperty<@Nullable MessageSearch> searchProperty() {
        return search.getReadOnlyProperty();
    }

    /// Reads from somewhere else, or the same again.
    ///
    /// @param where filter, `""` for all messages
    public void read(int partition, String from, String where) {
        MessageQuery asked = new MessageQuery(partition, from, where, PAGE);
        if (asked.equals(query.get()) && !asked.isSearch()) {
            refresh();
        } else {
            if (partition > 0 && from.matches("seq:\\d{1,18}")) {
                // This is the address of one message.
                chosen.set(new Key(partition, Long.parseLong(from.substring("seq:".length()))));
            }
            ask(asked);
        }
    }

    /// Reads the same messages from their start, including the partitions that were skipped.
    void reload() {
        ask(query.get());
    }

    private void ask(MessageQuery next) {
        MessageSearch before = search.get();
        if (before != null) {
            before.stop();
        }
        query.set(next);
        isPaused = false;
        following = new Following(clock());
        // Nothing shall be deleted that the user does not see any more.
        marks.clear();
        if (next.isSearch()) {
            grown = NOTHING;
            ConsoleLink cluster = link.get();
            MessageSearch begun = new MessageSearch(
                    runner(),
                    clock(),
                    next.from(),
                    from -> cluster.watchMessages(station, next.after(from)),
                    this::add);
            search.set(begun);
            restart();
            begun.goOn();
        } else {
            grown = null;
            search.set(null);
            restart();
        }
    }

    private void add(MessagesView page) {
        if (search.get() != null && !following.hasBegun()) {
            following.begin(page);
        }
        MessagesView seen = state().best().orElse(NOTHING);
        boolean isStill = !follows();
        grown = joined(grown == null ? seen : grown, page);
        put(isStill ? joined(seen, page) : grown);
    }

    private static MessagesView joined(MessagesView before, MessagesView page) {
        List<Message> all = new ArrayList<>(before.messages());
        all.addAll(page.messages());
        return new MessagesView(all, page.next()).alsoMissing(before.missing()).alsoMissing(page.missing());
    }

    /// Goes to the newest messages and chooses one, as after sending it.
    public void showNewest(int partition, long sequence) {
        chosen.set(new Key(partition, sequence));
        ask(new MessageQuery(0, "newest", PAGE));
    }

    /// Loads the page after the last one, if there is one; a search goes on.
    public void more() {
        MessageSearch searching = search.get();
        MessagesView now = state().best().orElse(null);
        if (searching != null) {
            searching.goOn();
            return;
        }
        if (now == null || now.next() == null || loadingMore || now.messages().size() >= ROWS_MAX) {
            return;
        }
        loadingMore = true;
        isPaused = true;
        MessageQuery asked = query.get();
        ConsoleLink cluster = link.get();
        MessageQuery next = asked.after(now.next());
        runner().run(BackgroundTask.quiet("more messages", progress -> cluster.watchMessages(station, next))
                .onSuccess(page -> {
                    if (asked.equals(query.get())) {
                        add(page);
                    }
                })
                .onFinished(() -> loadingMore = false));
    }

    /// Whether the rest of a message is loaded as soon as it is chosen; a larger one is loaded when asked for.
    static boolean isLoadedWhole(Message head) {
        return head.truncated() && head.size() <= LOADED_BYTES_MAX;
    }

    /// Whether both are one stored message, however its deliveries stand and however much of it came. A
    /// station that was made anew has others at the same places.
    static boolean isSame(Message one, Message other) {
        return Key.of(one).equals(Key.of(other)) && one.storedMillis() == other.storedMillis();
    }

    /// The whole payload of a message of which only the head came.
    public void whole(Message head, Consumer<Message> done, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        runner().run(BackgroundTask.quiet(
                        "message " + head.sequence(),
                        progress -> cluster.message(station, head.partition(), head.sequence()))
                .onSuccess(done)
                .onFailure(failed));
    }

    /// What an export takes along: the marked messages, or else all that are asked for, however many are loaded.
    List<ExportSpan> spans() {
        if (!marks.markedProperty().get().isEmpty()) {
            return ExportSpan.of(
                    station,
                    marks.markedProperty().get().stream().map(Key::place).toList());
        }
        MessageQuery asked = query.get();
        String from = asked.from().equals("newest") ? "oldest" : asked.from();
        return List.of(new ExportSpan(station, asked.partition(), from, "newest", asked.where()));
    }

    /// Reads what an export writes, on its own thread.
    Function<ExportSpan, ExportView> exporter() {
        return link.get()::export;
    }

    /// Deletes messages for good and takes them off the list.
    void delete(Set<Key> messages, Consumer<DeleteMessages.Done> done, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        List<MessagePlace> places = messages.stream().map(Key::place).toList();
        runner().run(BackgroundTask.quiet("delete", progress -> cluster.deleteMessages(station, places))
                .onSuccess(outcome -> {
                    Set<Key> gone = new HashSet<>(messages);
                    outcome.left().forEach(left -> gone.remove(new Key(left.partition(), left.sequence())));
                    forget(gone);
                    done.accept(outcome);
                })
                .onFailure(failed));
    }

    private void forget(Set<Key> gone) {
        marks.clear();
        if (grown == null) {
            refresh();
            return;
        }
        grown = without(gone, grown);
        put(without(gone, state().best().orElse(grown)));
    }

    private static MessagesView without(Set<Key> gone, MessagesView view) {
        return new MessagesView(
                        view.messages().stream()
                                .filter(message -> !gone.contains(Key.of(message)))
                                .toList(),
                        view.next())
                .alsoMissing(view.missing());
    }

    /// Gives a message with its whole payload; waits for the cluster where only the head came.
    UnaryOperator<Message> wholeReader() {
        ConsoleLink cluster = link.get();
        return head -> head.truncated() ? cluster.message(station, head.partition(), head.sequence()) : head;
    }

    /// The chosen message among those loaded.
    public Optional<Message> chosen(MessagesView view) {
        Key key = chosen.get();
        return key == null
                ? Optional.empty()
                : view.messages().stream()
                        .filter(message -> Key.of(message).equals(key))
                        .findFirst();
    }

    @Override
    protected BackgroundTask.Work<MessagesView> request() {
        MessagesView kept = grown;
        return kept == null || isLive() ? following.ask(link.get(), station, query.get()) : progress -> kept;
    }

    @Override
    protected MessagesView received(MessagesView answer) {
        if (!isLive()) {
            return answer;
        }
        boolean isStill = !follows();
        MessagesView all = following.take(grown == null ? NOTHING : grown, answer, isStill);
        grown = all;
        return isStill ? Following.renewed(state().best().orElse(all), answer) : all;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(MessagesView view) {
        if (isWorkingQueue) {
            // An empty queue is the normal case, and its list waits for the next message.
            return null;
        }
        if (!view.missing().isEmpty()) {
            // Whether the skipped partitions have messages is unknown.
            return null;
        }
        if (!view.messages().isEmpty() || search.get() != null) {
            // Who searches is told how far that got, whatever was found.
            return null;
        }
        MessageQuery asked = query.get();
        boolean everything = asked.partition() == 0
                && (asked.from().equals("newest") || asked.from().equals("oldest"));
        return everything ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }
}
