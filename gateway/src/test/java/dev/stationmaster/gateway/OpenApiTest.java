package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Both sites tell everybody what can be called, and it is all that can be called. What they say of answers is held
/// against the answers of all tests here, by [RunningGateway].
@IntegrationTest
class OpenApiTest {
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static JsonNode document(String url) {
        HttpResponse<String> answer = RunningGateway.get(url + "/openapi.json");
        assertThat(answer.statusCode()).isEqualTo(200);
        return RunningGateway.json(answer);
    }

    @Test
    void theDocumentsAreOpenApi() throws IOException {
        for (String url : List.of(gateway.rest(), gateway.api())) {
            JsonNode document = document(url);
            try (InputStream official = OpenApiTest.class.getResourceAsStream("/openapi-3.1-schema.json")) {
                assertThat(SCHEMAS.getSchema(official).validate(document)).isEmpty();
            }
            var ofSchemas = SCHEMAS.getSchema(SchemaLocation.of("https://json-schema.org/draft/2020-12/schema"));
            document.path("components")
                    .path("schemas")
                    .forEach(schema -> assertThat(ofSchemas.validate(schema)).isEmpty());
        }
    }

    @Test
    void theDocumentsHaveEveryRouteWithASummaryAndNoOther() {
        hasAll(document(gateway.rest()), gateway.gateway.restRoutes());
        hasAll(document(gateway.api()), gateway.gateway.apiRoutes());
    }

    private static void hasAll(JsonNode document, List<Route> routes) {
        List<String> calls = new ArrayList<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(operation -> {
                    String call = operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    calls.add(call);
                    assertThat(operation.getValue().path("summary").asString())
                            .as(call)
                            .isNotBlank();
                    assertThat(operation.getValue().path("responses").has("200"))
                            .as("what " + call + " answers")
                            .isTrue();
                }));
        assertThat(calls)
                .containsExactlyInAnyOrderElementsOf(routes.stream()
                        .map(route -> route.method() + " " + route.path())
                        .toList());
    }
}
