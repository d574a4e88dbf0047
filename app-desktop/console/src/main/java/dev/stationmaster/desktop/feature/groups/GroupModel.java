package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

/// One consumer group, live, and where the user would put it.
public final class GroupModel extends LiveModel<GroupView> {
    /// Where to put the group.
    public enum Target {
        START,
        SEQUENCE,
        TIME,
        BACK,
        NEWEST
    }

    /// A place that the user thinks of.
    ///
    /// @param number as the target needs it: a sequence, messages back, or epoch milliseconds; -1 when invalid
    /// @param partition 0 for all
    /// @param others groups of the station that go there too
    public record Wish(Target target, long number, int partition, List<String> others) {}

    /// What the cluster says a wish would do.
    public sealed interface Preview {
        /// Nothing is asked, or no answer is there yet.
        record None() implements Preview {}

        record Known(Wish wish, GroupReset.Done would) implements Preview {}

        record Refused(Problem problem) implements Preview {}
    }

    private final String station;
    private final String group;
    private final Supplier<ConsoleLink> link;
    private final ObjectProperty<Optional<Wish>> wish = new SimpleObjectProperty<>(this, "wish", Optional.empty());
    private final ReadOnlyObjectWrapper<Preview> preview =
            new ReadOnlyObjectWrapper<>(this, "preview", new Preview.None());

    public GroupModel(String station, String group, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.group = group;
        this.link = link;
        wish.subscribe(now -> look());
    }

    public String station() {
        return station;
    }

    public String group() {
        return group;
    }

    /// Where the user would put the group; empty while he thinks of nothing like that.
    public ObjectProperty<Optional<Wish>> wishProperty() {
        return wish;
    }

    public ReadOnlyObjectProperty<Preview> previewProperty() {
        return preview.getReadOnlyProperty();
    }

    /// Converts typed text to the number of a [Wish]. A relative time is resolved now, so that the reset does what
    /// its preview showed.
    long parse(Target target, String text) {
        return switch (target) {
            case START, NEWEST -> 0;
            case SEQUENCE, BACK -> TypedNumbers.whole(text).orElse(-1);
            case TIME -> parseTime(text);
        };
    }

    private long parseTime(String text) {
        try {
            return Math.max(
                    0, Instants.parse(text, Figures.zone(), clock().instant()).toEpochMilli());
        } catch (InvalidInputException _) {
            return -1;
        }
    }

    /// Asks which other groups read the station.
    void others(Consumer<List<String>> told, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        once(
                "other groups",
                progress -> cluster.station(station).groups().stream()
                        .map(StationView.Group::name)
                        .filter(name -> !name.equals(group))
                        .toList(),
                told,
                failed);
    }

    /// Asks what the wish of now would do; an answer to an older one is passed over.
    private void look() {
        preview.set(new Preview.None());
        wish.get().ifPresent(asked -> {
            if (asked.number() < 0) {
                String hint = t(asked.target() == Target.TIME ? "reset.no.time" : "reset.no.number");
                preview.set(new Preview.Refused(new Problem("", hint, false)));
                return;
            }
            ConsoleLink cluster = link.get();
            GroupReset request = request(asked, true);
            runner().run(BackgroundTask.quiet("reset preview", progress -> cluster.resetGroups(request))
                    .onSuccess(would -> answered(asked, new Preview.Known(asked, would)))
                    .onFailure(failure -> answered(asked, new Preview.Refused(Problem.of(failure)))));
        });
    }

    private void answered(Wish asked, Preview answer) {
        if (wish.get().equals(Optional.of(asked))) {
            preview.set(answer);
        }
    }

    private GroupReset request(Wish asked, boolean dryRun) {
        String to = asked.target().name().toLowerCase(java.util.Locale.ROOT);
        Long at = switch (asked.target()) {
            case START, NEWEST -> null;
            case SEQUENCE, BACK, TIME -> asked.number();
        };
        Integer only = asked.partition() == 0 ? null : asked.partition();
        List<GroupReset.Name> names = Stream.concat(Stream.of(group), asked.others().stream())
                .map(name -> new GroupReset.Name(station, name))
                .toList();
        return new GroupReset(names, to, at, only, dryRun);
    }

    /// Puts the group where the user wishes; it stays where it is when he wishes nothing.
    public void reset(Consumer<GroupReset.Done> done, Consumer<Throwable> failed) {
        wish.get().ifPresent(asked -> {
            ConsoleLink cluster = link.get();
            GroupReset request = request(asked, false);
            once(
                    "reset " + group,
                    progress -> cluster.resetGroups(request),
                    moved -> {
                        wish.set(Optional.empty());
                        done.accept(moved);
                    },
                    failed);
        });
    }

    @Override
    protected BackgroundTask.Work<GroupView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.group(station, group);
    }

    @Override
    protected List<String> missing(GroupView view) {
        return view.missing().stream()
                .map(partition -> "partition " + partition)
                .toList();
    }
}
