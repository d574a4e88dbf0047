package dev.stationmaster.desktop.feature.notify;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.contract.NotificationsView.Target;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The addresses that are told, what came of trying them, and which one is about to be removed.
public final class NotifyModel extends LiveModel<NotificationsView> {
    /// How an address is, in words.
    ///
    /// @param tone `ok`, `bad`, or `muted` where nothing is known
    public record How(String tone, String text) {}

    private final Supplier<ConsoleLink> link;
    private final Map<String, How> tried = new HashMap<>();
    private String removing = "";

    public NotifyModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    /// Forgets what was tried and asked the last time, and asks the cluster.
    void begin() {
        tried.clear();
        removing = "";
        refresh();
    }

    /// What the last try said, else what the cluster knows.
    How how(Target target) {
        How known = tried.get(target.name());
        if (known != null) {
            return known;
        }
        String waiting = target.waiting() == 0 ? "" : " · " + t("notify.waiting", target.waiting());
        Long worked = target.workedMillis();
        if (!target.failure().isEmpty()) {
            String last = worked == null ? t("notify.never") : t("notify.worked", Figures.time(worked));
            return new How("bad", t("notify.failed", target.failure()) + " · " + last + waiting);
        }
        return worked == null
                ? new How("muted", t("notify.untried") + waiting)
                : new How("ok", t("notify.worked", Figures.time(worked)) + waiting);
    }

    /// `dead letters, lag`
    static String kinds(Target target) {
        return target.kinds().stream()
                .map(kind -> t("notify.kind." + kind.word()))
                .collect(Collectors.joining(", "));
    }

    /// Sends a notice there now; what came of it stands in [#how].
    void tryNow(String name) {
        ConsoleLink cluster = link.get();
        tried.put(name, new How("muted", t("notify.trying")));
        republish();
        once(
                "try " + name,
                progress -> cluster.tryNotification(name),
                answer -> tried.put(name, how(answer)),
                failure -> tried.put(name, new How("bad", Problem.of(failure).message())));
    }

    private static How how(NotificationsView.Tried answer) {
        Integer status = answer.status();
        if (status == null) {
            return new How("bad", t("notify.failed", answer.answer()));
        }
        return new How(
                answer.taken() ? "ok" : "bad",
                t(
                        answer.taken() ? "notify.taken" : "notify.refused",
                        String.valueOf(status),
                        answer.answer(),
                        Figures.span(answer.tookMillis())));
    }

    /// Which one the user was asked about; `""` for none.
    String removing() {
        return removing;
    }

    /// Asks before it is removed; `""` to keep all.
    void ask(String name) {
        removing = name;
        republish();
    }

    void remove(String name, Consumer<? super Exception> failed) {
        ConsoleLink cluster = link.get();
        removing = "";
        once(
                "remove " + name,
                progress -> {
                    cluster.removeNotification(name);
                    return name;
                },
                tried::remove,
                failed);
    }

    /// Adds somebody, or changes the one of that name.
    void save(NotificationRequest request, Runnable done, Consumer<? super Exception> failed) {
        ConsoleLink cluster = link.get();
        once(
                "save",
                progress -> {
                    cluster.putNotification(request);
                    return String.valueOf(request.name());
                },
                name -> {
                    tried.remove(name);
                    done.run();
                },
                failed);
    }

    /// The same as the command line takes it, after `notify add`.
    static List<String> words(NotificationRequest request) {
        List<String> words = new ArrayList<>();
        words.add(String.valueOf(request.name()));
        add(words, "", request.address());
        add(words, "--form=", request.form());
        add(words, "--kinds=", request.kinds() == null ? null : String.join(",", request.kinds()));
        add(words, "--lag-messages=", request.lagMessages());
        add(words, "--lag-seconds=", request.lagSeconds());
        add(words, "--dashboard=", request.dashboard());
        Map<String, String> headers = request.headers();
        if (headers != null && headers.isEmpty()) {
            words.add("--no-headers");
        } else if (headers != null) {
            headers.forEach((name, value) -> words.add("--header=" + name + ": " + value));
        }
        return words;
    }

    private static void add(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option + value);
        }
    }

    @Override
    protected BackgroundTask.Work<NotificationsView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.notifications();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(NotificationsView view) {
        return view.targets().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
    }
}
