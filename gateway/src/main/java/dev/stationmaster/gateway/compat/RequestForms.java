package dev.stationmaster.gateway.compat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Bodies of the calls, as their clients send them.
public final class RequestForms {
    private RequestForms() {}

    public record Login(String username, String password) {}

    /// @param retentionType `message_age_sec` (default), `messages`, `bytes` or `ack_based`
    /// @param storageType `file` (default) or `memory`
    @JsonNaming(SnakeCaseStrategy.class)
    public record CreateStation(
            String name,
            @Nullable String retentionType,
            @Nullable Long retentionValue,
            @Nullable String storageType,
            @Nullable Integer replicas,
            @Nullable Integer partitionsNumber,
            @Nullable Long idempotencyWindowInMs,
            @Nullable DlsSwitches dlsConfiguration,
            @Nullable String dlsStation,
            @Nullable String schemaName,
            @Nullable Boolean tieredStorageEnabled) {}

    public record DlsSwitches(
            @Nullable Boolean poison, @Nullable Boolean schemaverse) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record RemoveStations(List<String> stationNames) {}

    /// @param partitionsList nothing, `[]` and `[-1]` mean all
    @JsonNaming(SnakeCaseStrategy.class)
    public record Purge(
            String stationName,
            @Nullable Boolean purgeStation,
            @Nullable Boolean purgeDls,
            @Nullable List<Long> partitionsList) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record UpdateDls(
            String stationName,
            @Nullable Boolean poison,
            @Nullable Boolean schemaverse) {}

    /// @param name of the dead-letter station
    @JsonNaming(SnakeCaseStrategy.class)
    public record DlsStation(String name, List<String> stationNames) {}

    /// @param type `protobuf`, `json`, `graphql` or `avro`
    /// @param messageStructName the protobuf message that is sent; the first by default
    @JsonNaming(SnakeCaseStrategy.class)
    public record CreateSchema(
            String name,
            String type,
            String schemaContent,
            @Nullable String messageStructName,
            @Nullable List<StationForm.TagForm> tags) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record CreateSchemaVersion(
            String schemaName,
            String schemaContent,
            @Nullable String messageStructName) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record RollBackSchema(String schemaName, int versionNumber) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record ValidateSchema(String schemaType, String schemaContent) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record RemoveSchemas(List<String> schemaNames) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record UseSchema(List<String> stationNames, String schemaName) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record OfStation(String stationName) {}

    /// @param entityType `station`, `schema` or `user`
    @JsonNaming(SnakeCaseStrategy.class)
    public record RemoveTag(String name, String entityType, String entityName) {}

    /// @param entityType `station`, `schema` or `user`
    @JsonNaming(SnakeCaseStrategy.class)
    public record UpdateTags(
            @Nullable List<StationForm.TagForm> tagsToAdd,
            @Nullable List<String> tagsToRemove,
            String entityType,
            String entityName) {}

    /// @param poisonMessageIds none for all of the station
    @JsonNaming(SnakeCaseStrategy.class)
    public record Resend(
            @Nullable String stationName, @Nullable List<Long> poisonMessageIds) {}

    /// @param dlsType `poison`, `schema` or `functions`
    @JsonNaming(SnakeCaseStrategy.class)
    public record Drop(
            String stationName, String dlsType, @Nullable List<Long> dlsMessageIds) {}

    /// @param username an email address
    @JsonNaming(SnakeCaseStrategy.class)
    public record SignUp(
            String username, String password, @Nullable String fullName) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Avatar(int avatarId) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Analytics(boolean sendAnalytics) {}

    /// @param file a PNG or JPEG image
    public record LogoUpload(String file) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record RemoveMessages(String stationName, List<MessageId> messages) {}

    /// @param partitionNumber the first partition if it is omitted or less than 1
    @JsonNaming(SnakeCaseStrategy.class)
    public record MessageId(long messageSeq, @Nullable Integer partitionNumber) {}

    /// @param partitionNumber any partition if it is omitted or less than 1
    /// @param amount number of copies, 1 by default
    /// @param bypassSchema true by default
    @JsonNaming(SnakeCaseStrategy.class)
    public record ProduceMessage(
            String stationName,
            @Nullable Integer partitionNumber,
            String messagePayload,
            @Nullable Map<String, String> messageHeaders,
            @Nullable Integer amount,
            @Nullable Boolean bypassSchema) {}
}
