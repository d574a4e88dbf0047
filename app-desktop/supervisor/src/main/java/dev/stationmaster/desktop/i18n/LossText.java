package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.util.ArrayList;
import java.util.List;

/// Describes what an action would cost: the same in the console and on the command line.
public final class LossText {
    private LossText() {}

    /// One sentence for the stored messages, followed by the [#details].
    public static List<String> lines(MessageLoss loss) {
        List<String> lines = new ArrayList<>();
        lines.add(t(
                loss.isExact() ? "loss.deleted" : "loss.deleted.about",
                loss.deleted(),
                Figures.count(loss.deleted()),
                StationName.of(loss.station())));
        lines.addAll(details(loss));
        return lines;
    }

    /// The affected groups, retained messages, schedules and dead letters.
    public static List<String> details(MessageLoss loss) {
        List<String> lines = new ArrayList<>();
        for (MessageLoss.Group group : loss.groups()) {
            lines.add(t(
                    "loss.group",
                    group.unacknowledged(),
                    Figures.count(group.unacknowledged()),
                    GroupLabel.of(group.group())));
        }
        addIfAny(lines, loss.groups().isEmpty() ? "loss.groups.unnamed" : "loss.groups.more", loss.moreGroups());
        addIfAny(lines, "loss.mqtt-kept", loss.mqttBacklogKept());
        addIfAny(lines, "loss.retained", loss.retained());
        if (loss.isRetainedUnknown()) {
            lines.add(t("loss.retained.unknown"));
        }
        addIfAny(lines, "loss.schedules", loss.schedules());
        Long deadLetters = loss.deadLetters();
        if (deadLetters == null) {
            lines.add(t("loss.dead-letters.unknown"));
        } else {
            addIfAny(lines, "loss.dead-letters", deadLetters);
        }
        return lines;
    }

    /// What new limits cost a NATS stream, and what a message is in a bucket.
    public static List<String> ofLimits(MessageLoss loss) {
        List<String> lines = new ArrayList<>(lines(loss));
        StoredKind kind = StoredKind.ofName(loss.station());
        if (loss.deleted() > 0 && kind != StoredKind.STREAM) {
            lines.add(t(kind == StoredKind.BUCKET ? "loss.revisions" : "loss.chunks"));
        }
        return lines;
    }

    /// What a reset costs besides the skipped messages; empty unless it deletes some.
    public static List<String> ofReset(GroupReset.Done reset) {
        List<String> lines = new ArrayList<>();
        reset.losses().stream().filter(loss -> loss.deleted() > 0).forEach(loss -> lines.addAll(lines(loss)));
        if (!lines.isEmpty()) {
            lines.add(t("loss.no-undo"));
        }
        return lines;
    }

    private static void addIfAny(List<String> lines, String key, long count) {
        if (count > 0) {
            lines.add(t(key, count, Figures.count(count)));
        }
    }
}
