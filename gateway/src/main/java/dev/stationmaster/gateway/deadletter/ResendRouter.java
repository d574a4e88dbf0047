package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.RejectionHeaders;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.Producer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Chooses the station and partition of resent dead letters, so that they join the other messages of their key.
///
/// Messages do not carry their partition key. The partition that the producer chose stands for it, as long as the
/// target has the same number of partitions. Caches what it looks up: use one for each step of a job. Not thread-safe.
final class ResendRouter {
    private static final String JAVASCRIPT_LANG = "nats.js";
    private static final String JAVASCRIPT_SDK = "node.js";

    /// What the choice of a partition is based on.
    enum Basis {
        PARTITION,
        KEY,
        JAVASCRIPT_KEY,
        NONE
    }

    record Destination(int partition, Basis basis) {}

    private final String target;
    private final @Nullable KeySource keySource;
    private final Function<String, Optional<StationsReply.Station>> stations;
    private final Function<String, List<Producer>> producers;
    private final Map<String, Optional<StationsReply.Station>> stationCache = new HashMap<>();
    private final Map<String, List<Producer>> producerCache = new HashMap<>();

    /// @param target name of a station, or [JobRequest#HOME]
    /// @param producers of a station, the newest first
    ResendRouter(
            String target,
            @Nullable KeySource keySource,
            Function<String, Optional<StationsReply.Station>> stations,
            Function<String, List<Producer>> producers) {
        this.target = target;
        this.keySource = keySource;
        this.stations = stations;
        this.producers = producers;
    }

    /// Whether the dead letter's partition is the one that its message was sent to. Only partition 1 is in doubt: it is
    /// also the default.
    static boolean isPartitionKnown(DeadLetter letter) {
        return letter.kind() != DeadLetter.Kind.SCHEMA
                || letter.partition() > 1
                || letter.headers().containsKey(RejectionHeaders.PARTITION_KNOWN);
    }

    /// Empty if the target station does not exist.
    Optional<StationsReply.Station> station(DeadLetter letter) {
        return stationCache.computeIfAbsent(stationName(letter), stations);
    }

    String stationName(DeadLetter letter) {
        return target.equals(JobRequest.HOME) ? letter.station() : target;
    }

    /// @param payload supplies the edited payload; called only if the key is needed
    /// @throws Refusal `INVALID` if the key is needed and cannot be read
    Destination route(DeadLetter letter, StationsReply.Station to, Supplier<byte[]> payload) {
        List<Integer> partitions = to.partitionList().stream()
                .map(StationsReply.Partition::partition)
                .sorted()
                .toList();
        if (partitions.size() == 1) {
            return new Destination(partitions.getFirst(), Basis.PARTITION);
        }
        boolean isKnown = isPartitionKnown(letter);
        if (isKnown && partitions.contains(letter.partition()) && sourcePartitionCount(letter) == partitions.size()) {
            return new Destination(letter.partition(), Basis.PARTITION);
        }
        if (keySource == null) {
            // Dead letters of one partition stay together and in order; the others are spread like keyless messages.
            long index = isKnown ? letter.partition() - 1L : letter.id();
            return new Destination(partitions.get(Math.floorMod(index, partitions.size())), Basis.NONE);
        }
        String key = keySource.read(letter.headers(), payload.get());
        int partition = new PartitionChoice.Key(key).of(partitions, new AtomicInteger());
        if (!isFromJavaScript(letter)) {
            return new Destination(partition, Basis.KEY);
        }
        // The JavaScript SDK uses the zero-based index as the partition number, and 0 is an alias of the last
        // partition.
        int previous = Math.floorMod(partitions.indexOf(partition) - 1, partitions.size());
        return new Destination(partitions.get(previous), Basis.JAVASCRIPT_KEY);
    }

    private int sourcePartitionCount(DeadLetter letter) {
        return stationCache
                .computeIfAbsent(letter.station(), stations)
                .map(station -> station.partitionList().size())
                .orElse(0);
    }

    private boolean isFromJavaScript(DeadLetter letter) {
        List<String> lang = letter.headers().get(RejectionHeaders.CLIENT_LANG);
        if (lang != null) {
            return lang.contains(JAVASCRIPT_LANG);
        }
        return producerCache.computeIfAbsent(letter.station(), producers).stream()
                .map(Producer::client)
                .filter(client -> client.name().equalsIgnoreCase(letter.producer()))
                .findFirst()
                .filter(client -> client.sdk().equals(JAVASCRIPT_SDK))
                .isPresent();
    }
}
