package dev.stationmaster.gateway.compat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Small answers, with the names that their clients know.
public final class AnswerForms {
    private AnswerForms() {}

    /// `{}`: it went well.
    public record Done() {}

    public record Message(String message) {}

    /// @param message a text, or a list of `{field, reason}`
    /// @param code a stable word of ours, where there is one
    public record Refused(Object message, @Nullable String code) {}

    /// @param version level of the API, not of this program
    public record ClusterInfo(String version, String build) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record AvailableReplicas(long availableReplicas) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record SignUpFlag(boolean showSignup) {}

    public record DlsSwitches(boolean poison, boolean schemaverse) {}

    /// @param users and the others: names of what it hangs on
    @JsonNaming(SnakeCaseStrategy.class)
    public record CreatedTag(
            int id,
            String name,
            String color,
            List<String> users,
            List<String> stations,
            List<String> schemas,
            String tenantName) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Producer(String name, boolean isActive) {}

    /// @param data hexadecimal digits, in overviews of the first bytes alone
    @JsonNaming(SnakeCaseStrategy.class)
    public record MessageBody(String timeSent, long size, String data, Map<String, String> headers) {}

    /// @param image a data URI, or `""`
    public record Logo(String image) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record GeneralInfo(int totalAmountBrokers, int totalStations, int totalUsers, int totalSchemas) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Functions(
            boolean scmIntegrated, List<Object> other, List<Object> installed, List<Object> connectedRepos) {}
}
