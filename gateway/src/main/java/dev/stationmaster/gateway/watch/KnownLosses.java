package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.DataLoss;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The losses that nodes have reported. They are kept in a file, because a node may be down, replaced or removed before
/// a user has seen its loss. Updated by the watch thread, and read by any.
final class KnownLosses {
    private static final int LOSSES_MAX = 500;

    /// Each replica reports the same lost messages, at about the same time.
    private static final long SAME_LOSS_MILLIS = Duration.ofHours(1).toMillis();

    private record Stored(List<DataLoss> losses) {
        Stored {
            losses = List.copyOf(Objects.requireNonNullElse(losses, List.of()));
        }
    }

    private final StateFile<Stored> file;
    private volatile List<DataLoss> losses;

    KnownLosses(Path directory) {
        this.file = new StateFile<>(directory.resolve("losses.json"), Stored.class);
        this.losses = file.read().map(Stored::losses).orElse(List.of());
    }

    /// The latest first.
    List<DataLoss> all() {
        return losses;
    }

    void take(List<DataLoss> reported) {
        List<DataLoss> next = new ArrayList<>(losses);
        for (DataLoss loss : reported) {
            Optional<DataLoss> known =
                    next.stream().filter(other -> isSame(loss, other)).findFirst();
            if (known.isEmpty() || supersedes(loss, known.get())) {
                known.ifPresent(next::remove);
                next.add(loss);
            }
        }
        next.sort(Comparator.comparingLong(DataLoss::atMillis).reversed());
        List<DataLoss> latest = List.copyOf(next.subList(0, Math.min(LOSSES_MAX, next.size())));
        if (!latest.equals(losses)) {
            losses = latest;
            file.write(new Stored(latest));
        }
    }

    private static boolean isSame(DataLoss one, DataLoss other) {
        return one.kind().equals(DataLoss.LOST_MESSAGES)
                ? one.kind().equals(other.kind()) && one.group().equals(other.group())
                : one.equals(other);
    }

    private static boolean supersedes(DataLoss loss, DataLoss known) {
        long later = loss.atMillis() - known.atMillis();
        return later > SAME_LOSS_MILLIS || (later > -SAME_LOSS_MILLIS && loss.count() > known.count());
    }
}
