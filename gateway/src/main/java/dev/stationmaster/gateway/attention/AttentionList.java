package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Expected;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The one list of problems: checks produce them, and every display presents this list. The limit applies to each kind,
/// so that 300 stuck groups do not hide a refused client. Thread-safe.
public final class AttentionList {
    private static final List<String> SEVERITIES =
            List.of(AttentionView.CRITICAL, AttentionView.WARNING, AttentionView.INFO);

    /// Within a severity, these follow all other kinds. Losing messages is worse than delaying them.
    private static final List<String> LAST_KINDS = List.of(
            AttentionView.EXPIRING_BACKLOG,
            AttentionView.REMOVED_UNREAD,
            AttentionView.SCHEMA_REJECTIONS,
            AttentionView.DROPPED_MESSAGES,
            AttentionView.DENIED_PUBLISHES,
            AttentionView.STUCK_GROUP,
            AttentionView.REFUSED_CLIENTS,
            AttentionView.DEAD_LETTERS,
            AttentionView.LAGGING_GROUP);

    private static final int SUBJECT_LENGTH_MAX = 1_000;

    private final Supplier<Picture> picture;
    private final List<AttentionCheck> checks;
    private final List<String> kinds;
    private final Comparator<Item> worstFirst;
    private final Dismissals dismissals;
    private final Expectations expectations;

    public AttentionList(Supplier<Picture> picture, List<AttentionCheck> checks, SettingsStore settings, Clock clock) {
        this.picture = picture;
        this.checks = List.copyOf(checks);
        this.kinds = checks.stream().flatMap(check -> check.kinds().stream()).toList();
        this.worstFirst = Comparator.<Item>comparingInt(item -> SEVERITIES.indexOf(item.severity()))
                .thenComparingInt(item -> LAST_KINDS.indexOf(item.kind()))
                .thenComparingInt(item -> kinds.indexOf(item.kind()));
        this.dismissals = new Dismissals(settings, clock);
        this.expectations = new Expectations(settings);
    }

    /// Every kind that a check can find.
    public List<String> kinds() {
        return kinds;
    }

    /// @param limit items of each kind
    public AttentionView view(int limit, Rights rights) {
        return view(limit, rights, _ -> true);
    }

    /// @param isWanted selects the checks by name
    public AttentionView view(int limit, Rights rights, Predicate<String> isWanted) {
        AttentionView all = runChecks(rights, isWanted);
        List<Expected> marks = expectations.read();
        List<Item> open = new ArrayList<>(all.items());
        open.removeIf(item -> marks.stream()
                .anyMatch(mark -> mark.covers(item.kind(), item.details().subject(), item.station())));
        if (open.stream().anyMatch(item -> item.latestMillis() != null)) {
            open.removeIf(dismissals.read());
        }
        open.sort(worstFirst);
        Set<List<String>> subjects = new HashSet<>();
        open.removeIf(item -> !subjects.add(
                slot(item.details().check(), item.kind(), item.details().subject())));
        List<Item> causes =
                open.stream().filter(item -> item.details().service() != null).toList();
        open.removeIf(item -> causes.stream().anyMatch(cause -> Symptoms.explains(cause, item)));

        List<Item> listed = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Integer> more = new HashMap<>();
        for (Item item : open) {

            if (counts.merge(item.kind(), 1, Integer::sum) <= limit) {
                listed.add(item);
            } else {
                more.merge(item.kind(), 1, Integer::sum);
            }
        }
        List<Expected> visible = marks.stream()
                .filter(mark -> mark.station().isEmpty() ? rights.readsAll() : rights.mayRead(mark.station()))
                .toList();
        return new AttentionView(listed, more, all.unchecked(), visible);
    }

    /// Of the problems in one slot, only the worst is listed. A loss has a slot of its own, because it is in the past
    /// and must not hide the subject's present state.
    static List<String> slot(String check, String kind, String subject) {
        // An earlier gateway does not name the check.
        return List.of(check.isEmpty() || AttentionView.isLoss(kind) ? kind : check, subject);
    }

    /// Does nothing if the caller sees no such item, which may have ended a moment ago.
    ///
    /// @throws Refusal `INVALID` for an unknown kind, or a problem that is a state; `FORBIDDEN`
    public void dismiss(AttentionView.Dismissal request, Rights rights) {
        String kind = requireKnown(Objects.requireNonNullElse(request.kind(), ""));
        List<Item> all = runChecks(rights, _ -> true).items();
        List<Item> items = all.stream().filter(request::matches).toList();
        if (items.size() > 1) {
            throw Refusal.invalid(items.size() + " problems of kind '" + kind + "' match; select one by its subject");
        }
        for (Item item : items) {
            if (item.latestMillis() == null) {
                throw Refusal.invalid("A problem of kind '" + kind
                        + "' cannot be dismissed, because it is still going on; mark it as expected instead");
            }
            if (!item.dismissible()) {
                throw Refusal.forbidden("User " + rights.user() + " is not allowed to dismiss " + kind);
            }
        }
        items.forEach(dismissals::add);
        // Otherwise they would take its place.
        all.stream()
                .filter(symptom ->
                        symptom.dismissible() && items.stream().anyMatch(cause -> Symptoms.explains(cause, symptom)))
                .forEach(dismissals::add);
    }

    /// The problem need not be listed now.
    ///
    /// @throws Refusal `INVALID`, `FORBIDDEN`
    public void expect(Expected mark, Rights rights) {
        boolean isAnyKind = mark.kind().equals(Expected.ANY_KIND);
        if (isAnyKind && (mark.station().isEmpty() || !mark.subject().equals(mark.station()))) {
            throw Refusal.invalid("Kind '" + Expected.ANY_KIND + "' requires a station, and no other subject");
        }
        if (!isAnyKind) {
            requireKnown(mark.kind());
        }
        int length = Math.max(mark.subject().length(), mark.station().length());
        if (length > SUBJECT_LENGTH_MAX) {
            throw Refusal.invalid("A subject of " + length + " characters exceeds the limit of " + SUBJECT_LENGTH_MAX);
        }
        requireMayMark(mark, rights);
        expectations.update(marks -> marks.add(mark));
    }

    /// Does nothing if there is no such mark.
    ///
    /// @throws Refusal `FORBIDDEN`
    public void removeMark(Expected mark, Rights rights) {
        requireMayMark(mark, rights);
        expectations.update(marks -> marks.remove(mark));
    }

    private String requireKnown(String kind) {
        if (!kinds.contains(kind)) {
            throw Refusal.invalid("Invalid kind '" + ItemText.shorten(kind) + "' (expected one of: "
                    + String.join(", ", kinds) + ")");
        }
        return kind;
    }

    private static void requireMayMark(Expected mark, Rights rights) {
        if (!mayMark(mark.station(), rights)) {
            throw Refusal.forbidden("User " + rights.user() + " is not allowed to change whether "
                    + ItemText.shorten(mark.kind()) + " is expected");
        }
    }

    private static boolean mayMark(String station, Rights rights) {
        return station.isEmpty() ? rights.manages() : rights.mayWrite(station);
    }

    private AttentionView runChecks(Rights rights, Predicate<String> isWanted) {
        Picture now = picture.get();
        List<Item> items = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (AttentionCheck check : checks) {
            AttentionCheck.Result result =
                    isWanted.test(check.name()) ? check.run(now, rights) : AttentionCheck.Result.NONE;
            result.items().forEach(item -> items.add(completed(item, check, rights)));
            if (!result.isComplete()) {
                unchecked.add(check.name());
            }
        }
        return new AttentionView(items, Map.of(), unchecked.stream().distinct().toList());
    }

    private static Item completed(Item item, AttentionCheck check, Rights rights) {
        AttentionView.Details given = item.details();
        return item.withDetails(new AttentionView.Details(
                check.name(),
                given.subject(),
                given.sinceMillis(),
                given.remedy(),
                given.command(),
                mayMark(item.station(), rights),
                given.service(),
                given.message()));
    }
}
