package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.User;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class DefinitionsApiTest {

    @Test
    void anExportOfRabbitMqIsNotMistakenForOurs() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            String request = "{\"definitions\":{\"rabbit_version\":\"4.2.5\",\"policies\":[]}}";

            assertThat(RunningGateway.post(
                                    gateway.api() + "/api/console/definitions",
                                    request,
                                    "Authorization",
                                    "Bearer " + gateway.adminToken())
                            .body())
                    .contains("in the field rabbitmq");
        }
    }

    @Test
    void anExportWithoutALeaderNamesTheStationsWhoseGroupsAreUnknown() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            gateway.brokers.station("orders", 2);
            gateway.brokers.station("refunds", 1);
            String url = gateway.api() + "/api/console/definitions";
            String[] login = {"Authorization", "Bearer " + gateway.adminToken()};
            assertThat(RunningGateway.get(url, login).body()).contains("orders", "\"groupsUnknownIn\":null");

            gateway.brokers.failsStatistics = true;
            String export = RunningGateway.get(url, login).body();

            assertThat(export).contains("\"partitions\":2", "\"groupsUnknownIn\":[\"orders\",\"refunds\"]");
            assertThat(RunningGateway.post(url, "{\"dryRun\":true,\"definitions\":" + export + "}", login)
                            .body())
                    .contains("may lack the order and retry settings of groups in orders, refunds");
        }
    }

    @Test
    void theExportOfAUserWhoSignedUpWithAnEmailAddressCanBeApplied() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            gateway.metadata.users().create(User.create("ann@example.com", User.UserType.MANAGEMENT, ""));
            String url = gateway.api() + "/api/console/definitions";
            String[] login = {"Authorization", "Bearer " + gateway.adminToken()};
            String users = RunningGateway.json(RunningGateway.get(url, login))
                    .path("users")
                    .toString();
            String request = "{\"definitions\":{\"users\":" + users + "}}";

            assertThat(RunningGateway.post(url, request, login).body()).contains("\"changes\":[]");
            assertThat(RunningGateway.post(url, request.replace("\"management\"", "null"), login)
                            .body())
                    .as("without a kind")
                    .contains("\"changes\":[]");

            HttpResponse<String> created = RunningGateway.post(url, request.replace("ann@", "bob@"), login);
            assertThat(created.statusCode()).isEqualTo(200);
            assertThat(gateway.metadata.users().byName("bob@example.com")).isPresent();
            assertThat(RunningGateway.post(url, request.replace("\"app\"", "\"app+1@example.com\""), login)
                            .body())
                    .as("an application user")
                    .contains("Invalid username");
        }
    }
}
