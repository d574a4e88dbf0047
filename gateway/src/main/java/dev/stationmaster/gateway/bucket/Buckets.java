package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.Rights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Lists, opens and creates buckets. Thread-safe.
public final class Buckets {
    private static final int NAME_LENGTH_MAX = 200;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1," + NAME_LENGTH_MAX + "}");
    private static final int CONCURRENT_REQUESTS = 64;

    private record Candidate(BucketKind kind, String name) {}

    private final BrokerLink link;

    public Buckets(BrokerLink link) {
        this.link = link;
    }

    public BucketsView list(Rights rights) {
        Set<String> missing = new ConcurrentSkipListSet<>();
        List<BucketsView.Bucket> buckets = streamNames().stream()
                .flatMap(Buckets::candidates)
                .filter(bucket -> rights.mayRead(bucket.kind().station(bucket.name())))
                .gather(Gatherers.mapConcurrent(CONCURRENT_REQUESTS, bucket -> describe(bucket, missing)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(BucketsView.Bucket::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
        return new BucketsView(buckets, List.copyOf(missing));
    }

    private List<String> streamNames() {
        List<String> names = new ArrayList<>();
        while (true) {
            JsonNode page = BucketStream.read(link, "STREAM.NAMES", Map.of("offset", names.size()))
                    .orElseThrow();
            page.path("streams").forEach(name -> names.add(name.asString()));
            if (page.path("streams").isEmpty()
                    || names.size() >= page.path("total").asInt(0)) {
                return names;
            }
        }
    }

    private static Stream<Candidate> candidates(String stream) {
        return Stream.of(BucketKind.values())
                .filter(kind -> stream.startsWith(kind.stream("")))
                .map(kind ->
                        new Candidate(kind, stream.substring(kind.stream("").length())))
                .filter(bucket -> NAME.matcher(bucket.name()).matches());
    }

    private Optional<BucketsView.Bucket> describe(Candidate bucket, Set<String> missing) {
        try {
            return BucketStream.find(link, bucket.kind(), bucket.name()).map(BucketStream::view);
        } catch (BrokerException | Refusal _) {
            missing.add(bucket.kind().stream(bucket.name()));
            return Optional.empty();
        }
    }

    /// @throws Refusal `UNKNOWN`, or `INVALID` for a name that no bucket can have
    public BucketStream open(BucketKind kind, String name) {
        return BucketStream.find(link, kind, requireValid(name))
                .orElseThrow(() ->
                        new Refusal(Refusal.Kind.UNKNOWN, "SM-BUCKET-UNKNOWN", title(kind, name) + " does not exist"));
    }

    /// Creates the stream with the settings that NATS clients use.
    public BucketsView.Bucket create(BucketKind kind, BucketRequest request) {
        String name = requireValid(Objects.requireNonNullElse(request.name(), ""));
        Map<String, Object> config = defaultConfig(kind, name);
        config.put("num_replicas", replicas(request));
        if (kind == BucketKind.KEY_VALUE) {
            config.put("max_msgs_per_subject", history(request));
            if (request.markerTtl() != null) {
                config.put("allow_msg_ttl", true);
                config.put(
                        "subject_delete_marker_ttl",
                        BucketStream.parseTtl("Marker TTL", request.markerTtl()).toNanos());
            }
        }
        if (BucketStream.read(link, "STREAM.INFO." + kind.stream(name), Map.of())
                .isPresent()) {
            throw new Refusal(Refusal.Kind.EXISTS, "SM-BUCKET-EXISTS", title(kind, name) + " already exists");
        }
        BucketStream.write(link, "STREAM.CREATE." + kind.stream(name), config);
        return open(kind, name).view();
    }

    /// The JetStream configuration of a new bucket, as a mutable map.
    ///
    /// @throws Refusal `INVALID` for a name that no bucket can have
    public static Map<String, Object> defaultConfig(BucketKind kind, String name) {
        Map<String, Object> config = new HashMap<>();
        config.put("name", kind.stream(requireValid(name)));
        config.put("subjects", BucketStream.subjects(kind, name));
        config.put("storage", "file");
        config.put("discard", "new");
        config.put("allow_rollup_hdrs", true);
        config.put("allow_direct", true);
        if (kind == BucketKind.KEY_VALUE) {
            config.put("max_msgs_per_subject", 1);
            config.put("deny_delete", true);
        }
        return config;
    }

    private static int replicas(BucketRequest request) {
        int replicas = Objects.requireNonNullElse(request.replicas(), 1);
        if (replicas != 1 && replicas != 3 && replicas != 5) {
            throw Refusal.invalid("Replicas must be 1, 3 or 5, but is " + replicas);
        }
        return replicas;
    }

    private static int history(BucketRequest request) {
        int history = Objects.requireNonNullElse(request.history(), 1);
        if (history < 1 || history > BucketRequest.HISTORY_MAX) {
            throw Refusal.invalid("History must be between 1 and " + BucketRequest.HISTORY_MAX + ", but is " + history);
        }
        return history;
    }

    private static String requireValid(String name) {
        if (!NAME.matcher(name).matches()) {
            throw Refusal.invalid("Invalid bucket name '" + name + "': use 1 to " + NAME_LENGTH_MAX
                    + " letters, digits, hyphens and underscores");
        }
        return name;
    }

    private static String title(BucketKind kind, String name) {
        return (kind == BucketKind.KEY_VALUE ? "Bucket " : "Object store ") + name;
    }
}
