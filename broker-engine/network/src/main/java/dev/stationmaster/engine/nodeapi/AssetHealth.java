package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.monitor.NodeReport.HealthError;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Checks the account, stream or consumer that `/healthz` names. A stream is found only on the nodes with a replica.
final class AssetHealth {
    private static final Pattern CONSUMER_NAME = Pattern.compile("[^.*>\\s]+");

    private final AccountStreams account;
    private final HealthMonitor health;

    /// @param health of the account's groups
    AssetHealth(AccountStreams account, HealthMonitor health) {
        this.account = account;
        this.health = health;
    }

    /// @param stream `""` for all
    /// @param consumer `""` for none
    Optional<HealthError> check(String stream, String consumer) {
        if (stream.isEmpty()) {
            return account.here().stream()
                    .flatMap(group -> health.problemOf(group).stream())
                    .findFirst()
                    .map(problem -> new HealthError(503, "ACCOUNT", problem));
        }
        StreamRef ref = account.directory().stream(stream);
        if (ref == null || !account.here().contains(ref.group())) {
            return Optional.of(
                    new HealthError(404, "STREAM", "JetStream stream \"" + stream + "\" not found on this node"));
        }
        return health.problemOf(ref.group())
                .map(problem -> new HealthError(503, "STREAM", problem))
                .or(() -> consumer.isEmpty() ? Optional.empty() : checkConsumer(ref, consumer));
    }

    private Optional<HealthError> checkConsumer(StreamRef stream, String consumer) {
        String subject = "JetStream consumer \"" + consumer + "\" of stream \"" + stream.name() + "\"";
        HealthError notFound = new HealthError(404, "CONSUMER", subject + " not found");
        if (!CONSUMER_NAME.matcher(consumer).matches()) {
            return Optional.of(notFound);
        }
        JsonNode info = account.consumer(stream, consumer);
        if (info.has("name")) {
            return Optional.empty();
        }
        return Optional.of(
                info.path("error").path("code").asInt(0) == 404
                        ? notFound
                        : new HealthError(503, "CONSUMER", subject + " is unavailable: its leader did not respond"));
    }
}
