package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.contract.MqttPublishRequest.Published;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.concurrent.CompletableFuture;

/// Publishes a message that comes from no connection: a will, or one of the management API. Thread-safe.
record BlockingPublisher(StationServices stations, RetainedMessages retained) {
    /// Blocks.
    ///
    /// @param id `""` for none
    /// @throws StationException if it was refused, or `UNAVAILABLE` if the outcome is unknown
    Published publish(StationClient client, ApplicationMessage message, String id) {
        await(stations.queuesKnown());
        TopicAddress address = locateAfterDeletions(client, message.topic());
        if (client.station(address.station()).isEmpty()) {
            await(client.admin().declareTopicStation());
        }
        boolean updatesRetained = message.retain() && await(retained.admit(message));
        CompletableFuture<PublishResult> result = new CompletableFuture<>();
        client.executor().execute(() -> client.publish(message.toPublication(address, id, false), result::complete));
        return switch (await(result)) {
            case PublishResult.Stored stored -> {
                if (updatesRetained && !(stored.isDuplicate() && id.isEmpty())) {
                    await(retained.update(message, MessagePosition.of(client, address.station(), stored)));
                }
                yield new Published(address.station(), stored.partition(), stored.sequence(), stored.isDuplicate());
            }
            case PublishResult.Refused refused -> {
                if (refused.kind() != Kind.SCHEMA || !updatesRetained || message.payload().length > 0) {
                    throw new StationException(refused.kind(), refused.reason());
                }
                // Otherwise nothing could clear a retained message under a schema.
                await(retained.clear(message));
                yield new Published(address.station(), 0, 0, false);
            }
            case PublishResult.Unknown(String reason) ->
                throw new StationException(Kind.UNAVAILABLE, "the message may or may not be stored: " + reason);
        };
    }

    private static TopicAddress locateAfterDeletions(StationClient client, String topic) {
        while (true) {
            TopicAddress address = await(CompletableFuture.supplyAsync(() -> client.locate(topic), client.executor()));
            CompletableFuture<Void> hold = client.holdOn(address.station());
            if (hold == null) {
                return address;
            }
            await(hold.thenApply(_ -> true));
        }
    }
}
