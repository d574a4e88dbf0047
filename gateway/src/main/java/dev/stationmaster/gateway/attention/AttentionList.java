package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// Merges the results of the checks into one list. The limit applies to each kind, so that 300 stuck groups do not hide
/// a refused client. Thread-safe.
public final class AttentionList {
    /// Losing messages is worse than delaying them, and that is worse than a risk.
    private static final List<String> WORST_FIRST = List.of(
            AttentionView.EXPIRING_BACKLOG,
            AttentionView.REMOVED_UNREAD,
            AttentionView.SCHEMA_REJECTIONS,
            AttentionView.DROPPED_MESSAGES,
            AttentionView.STUCK_GROUP,
            AttentionView.REFUSED_CLIENTS,
            AttentionView.DEAD_LETTERS,
            AttentionView.LAGGING_GROUP,
            AttentionView.SINGLE_REPLICA);

    private static final List<String> DISMISSIBLE = WORST_FIRST.stream()
            .filter(kind -> !AttentionView.isAboutGroups(kind))
            .toList();

    private final Supplier<Picture> picture;
    private final List<AttentionCheck> checks;
    private final Dismissals dismissals;

    public AttentionList(Supplier<Picture> picture, List<AttentionCheck> checks, SettingsStore settings, Clock clock) {
        this.picture = picture;
        this.checks = List.copyOf(checks);
        this.dismissals = new Dismissals(settings, clock);
    }

    /// @param limit items of each kind
    public AttentionView view(int limit, Rights rights) {
        AttentionView all = runChecks(rights);
        List<Item> open = new ArrayList<>(all.items());
        if (open.stream().anyMatch(item -> DISMISSIBLE.contains(item.kind()))) {
            open.removeIf(dismissals.read());
        }
        List<Item> listed = new ArrayList<>();
        Map<String, Integer> more = new HashMap<>();
        for (String kind : WORST_FIRST) {
            List<Item> ofKind =
                    open.stream().filter(item -> item.kind().equals(kind)).toList();
            listed.addAll(ofKind.subList(0, Math.min(limit, ofKind.size())));
            if (ofKind.size() > limit) {
                more.put(kind, ofKind.size() - limit);
            }
        }
        return new AttentionView(listed, more, all.unchecked());
    }

    /// Does nothing if the caller sees no such item, which may have ended a moment ago.
    ///
    /// @throws Refusal `INVALID` for a kind that cannot be dismissed; `FORBIDDEN`
    public void dismiss(AttentionView.Dismissal request, Rights rights) {
        String kind = Objects.requireNonNullElse(request.kind(), "");
        if (!DISMISSIBLE.contains(kind)) {
            throw Refusal.invalid("Invalid kind '" + ItemText.shorten(kind) + "' (expected one of: "
                    + String.join(", ", DISMISSIBLE) + ")");
        }
        for (Item item : runChecks(rights).items()) {
            if (request.matches(item)) {
                if (!item.dismissible()) {
                    throw Refusal.forbidden("User " + rights.user() + " is not allowed to dismiss " + kind);
                }
                dismissals.add(item);
            }
        }
    }

    private AttentionView runChecks(Rights rights) {
        Picture now = picture.get();
        List<Item> items = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (AttentionCheck check : checks) {
            AttentionCheck.Result result = check.run(now, rights);
            items.addAll(result.items());
            if (!result.isComplete()) {
                unchecked.add(check.name());
            }
        }
        return new AttentionView(items, Map.of(), unchecked);
    }
}
