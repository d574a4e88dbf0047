package dev.stationmaster.gateway.compat;

import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.Producer;
import java.util.Locale;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Rows of the producer and consumer lists, one for each connection. Connection users and addresses are not stored, so
/// those fields are empty.
public final class ClientListForms {
    private ClientListForms() {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record ProducerRow(
            long id,
            String name,
            String type,
            String connectionId,
            int createdBy,
            String createdByUsername,
            String createdAt,
            String stationName,
            boolean isActive,
            boolean isDeleted,
            String clientAddress) {

        static ProducerRow of(Producer producer) {
            Client client = producer.client();
            return new ProducerRow(
                    producer.id(),
                    client.name(),
                    typeOf(client),
                    client.connectionId(),
                    0,
                    "",
                    StationForms.time(client.updatedAt()),
                    client.station(),
                    client.active(),
                    false,
                    "");
        }
    }

    @JsonNaming(SnakeCaseStrategy.class)
    public record ConsumerRow(
            long id,
            String name,
            String createdByUsername,
            String createdAt,
            boolean isActive,
            boolean isDeleted,
            String clientAddress,
            String consumersGroup,
            long maxAckTimeMs,
            int maxMsgDeliveries,
            String stationName) {

        static ConsumerRow of(ConsumerMember member) {
            Client client = member.client();
            return new ConsumerRow(
                    member.id(),
                    client.name(),
                    "",
                    StationForms.time(client.updatedAt()),
                    client.active(),
                    false,
                    "",
                    member.group(),
                    member.maxAckTimeMillis(),
                    member.maxDeliveries(),
                    client.station());
        }
    }

    static String typeOf(Client client) {
        return client.type().name().toLowerCase(Locale.ROOT);
    }
}
