package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.amqpcodec.AmqpSyntaxException;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import java.util.Base64;
import java.util.Optional;

/// The newest entry of a message's `x-death` header.
///
/// @param queue the one that dead-lettered it, without its virtual host
/// @param reason `rejected`, `expired`, `maxlen` or `delivery_limit`
/// @param exchange to which it had been published, with `routingKey`
public record AmqpDeath(String queue, String reason, String exchange, String routingKey) {
    /// Empty if the message was not dead-lettered.
    ///
    /// @param amqpHeader the value of [AmqpProperties#HEADER]
    public static Optional<AmqpDeath> of(String amqpHeader) {
        try {
            return Envelope.decode(Base64.getDecoder().decode(amqpHeader))
                    .flatMap(envelope -> envelope.properties().headers().get("x-death"))
                    .flatMap(deaths -> deaths.array().stream().findFirst())
                    .flatMap(newest -> of(newest.table()));
        } catch (IllegalArgumentException | AmqpSyntaxException _) {
            return Optional.empty();
        }
    }

    private static Optional<AmqpDeath> of(FieldTable entry) {
        return entry.text("queue")
                .map(queue -> new AmqpDeath(
                        queue,
                        entry.text("reason").orElse(""),
                        entry.text("exchange").orElse(""),
                        entry.get("routing-keys")
                                .flatMap(keys -> keys.array().stream().findFirst())
                                .flatMap(FieldValue::text)
                                .orElse(queue)));
    }
}
