package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.group.RepairStatus;
import dev.stationmaster.engine.group.RepairStatus.LostMessage;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.storage.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The latest losses of a node, in `losses.json`, so that they are still reported after a restart. Thread-safe.
final class LossRecord {
    private static final Logger LOG = LoggerFactory.getLogger(LossRecord.class);
    private static final int VERSION = 1;

    /// The losses are requested every second.
    private static final int LOSSES_MAX = 32;

    private static final int STREAMS_MAX = 20;
    private static final int COUNTED_MAX = 1_000;

    /// @param counted the latest lost messages, which a replica finds again after a restart
    private record Stored(int version, List<DataLoss> losses, List<LostMessage> counted) {}

    private final Path file;
    private final int node;

    // Guarded by this.
    private final SequencedSet<LostMessage> counted = new LinkedHashSet<>();
    private final Map<String, Long> totalsByGroup = new HashMap<>();
    private boolean isUnsaved;
    private boolean isFailing;

    /// Oldest first.
    private volatile List<DataLoss> losses = List.of();

    /// @throws StartFailure if a later release wrote the file
    LossRecord(Path directory, int node) {
        this.file = directory.resolve("losses.json");
        this.node = node;
        if (Files.exists(file)) {
            load();
        }
    }

    private void load() {
        try {
            JsonNode json = JsonMapper.shared().readTree(Files.readAllBytes(file));
            int version = json.path("version").asInt(0);
            if (version > VERSION) {
                Exception newer = new UnsupportedFormatException(file.toString(), version, VERSION);
                throw new StartFailure("SM-DATA-VERSION", String.valueOf(newer.getMessage()), newer);
            }
            if (version < 1
                    || !json.path("losses").isArray()
                    || !json.path("counted").isArray()) {
                throw new IOException("it is incomplete");
            }
            Stored stored = JsonMapper.shared().treeToValue(json, Stored.class);
            losses = List.copyOf(stored.losses());
            counted.addAll(stored.counted());
        } catch (IOException | JacksonException e) {
            LOG.warn("Failed to read {}, so this node does not report its earlier losses: {}", file, e.toString());
        }
    }

    /// Never blocks.
    List<DataLoss> losses() {
        return losses;
    }

    synchronized void onStreamsLost(RecreationReport report) {
        if (report.count() > 0) {
            add(new DataLoss(
                    DataLoss.RECREATED_STREAMS,
                    node,
                    report.group(),
                    report.atMillis(),
                    report.count(),
                    report.streams()));
        }
        maybeSave();
    }

    /// Adds the messages that a replica has lost since the last call to its group's loss.
    synchronized void onRepairStatus(String group, RepairStatus status, long nowMillis) {
        long added = status.lostMessages() - totalsByGroup.getOrDefault(group, 0L);
        totalsByGroup.put(group, status.lostMessages());
        List<LostMessage> listed = status.lost().reversed().stream()
                .limit(Math.max(0, added))
                .toList()
                .reversed();
        List<LostMessage> uncounted = listed.stream().filter(counted::add).toList();
        if (!uncounted.isEmpty()) {
            Optional<DataLoss> former = losses.stream()
                    .filter(loss -> loss.kind().equals(DataLoss.LOST_MESSAGES)
                            && loss.group().equals(group))
                    .findFirst();
            long count = former.map(DataLoss::count).orElse(0L) + added - (listed.size() - uncounted.size());
            List<String> streams = Stream.concat(
                            uncounted.stream().map(LostMessage::stream),
                            former.stream().flatMap(loss -> loss.streams().stream()))
                    .distinct()
                    .limit(STREAMS_MAX)
                    .toList();
            add(new DataLoss(DataLoss.LOST_MESSAGES, node, group, nowMillis, count, streams));
        }
        maybeSave();
    }

    private void add(DataLoss loss) {
        List<DataLoss> next = new ArrayList<>(losses);
        next.removeIf(former -> loss.kind().equals(DataLoss.LOST_MESSAGES)
                && former.kind().equals(loss.kind())
                && former.group().equals(loss.group()));
        next.add(loss);
        losses = List.copyOf(next.subList(Math.max(0, next.size() - LOSSES_MAX), next.size()));
        while (counted.size() > COUNTED_MAX) {
            counted.removeFirst();
        }
        isUnsaved = true;
    }

    /// Also retries a write that has failed.
    synchronized void maybeSave() {
        if (!isUnsaved) {
            return;
        }
        try {
            Stored stored = new Stored(VERSION, losses, List.copyOf(counted));
            WholeFile.write(file, JsonMapper.shared().writeValueAsBytes(stored));
            isUnsaved = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("Failed to write {}; will retry: {}", file, e.toString());
            }
        }
        isFailing = isUnsaved;
    }
}
