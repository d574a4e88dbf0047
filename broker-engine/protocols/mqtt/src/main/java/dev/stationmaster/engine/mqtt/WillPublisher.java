package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes wills with the rights that their users have now. Thread-safe.
final class WillPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(WillPublisher.class);

    private final StationServices stations;
    private final RetainedMessages retained;

    WillPublisher(StationServices stations, RetainedMessages retained) {
        this.stations = stations;
        this.retained = retained;
    }

    /// Blocks. A will that is refused is logged and dropped. Its message ID makes a repeated call harmless.
    ///
    /// @throws StationException if it should be tried again
    void publish(String name, SessionRecord session, Will will) {
        try {
            StationClient client = stations.openDetachedForTopics(
                    session.user(), ApplicationMessage.PROTOCOL, name, session.clientId());
            String id = ApplicationMessage.ID_PREFIX + session.presence().connection();
            publish(client, will.message().withExpiry(ApplicationMessage.expiryTime(will.expirySeconds())), id);
        } catch (StationException e) {
            if (e.kind() == Kind.UNAVAILABLE) {
                throw e;
            }
            LOG.warn("The will of MQTT session {} was refused: {}", name, e.getMessage());
        }
    }

    private void publish(StationClient client, ApplicationMessage message, String id) {
        await(stations.queuesKnown());
        TopicAddress address =
                await(CompletableFuture.supplyAsync(() -> client.locate(message.topic()), client.executor()));
        if (client.station(address.station()).isEmpty()) {
            await(client.admin().declareTopicStation());
        }
        boolean updatesRetained = message.retain() && await(retained.admit(message));
        CompletableFuture<PublishResult> result = new CompletableFuture<>();
        client.executor().execute(() -> client.publish(message.toPublication(address, id, false), result::complete));
        switch (await(result)) {
            case PublishResult.Stored stored -> {
                if (updatesRetained) {
                    await(retained.update(message, MessagePosition.of(client, address.station(), stored)));
                }
            }
            case PublishResult.Refused refused -> throw new StationException(refused.kind(), refused.reason());
            case PublishResult.Unknown(String reason) -> throw new StationException(Kind.UNAVAILABLE, reason);
        }
    }
}
