package dev.stationmaster.desktop.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.testing.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Of each known pair of versions it says the right thing.
class VersionVerdictsTest {
    private static final Path CORPUS =
            Checkout.path("broker-engine/schema/src/test/resources/dev/stationmaster/engine/schema/corpus");

    /// By whether the new one reads old messages, and the old one new messages.
    private static final Map<String, String> WORDS = Map.of(
            "true true",
            "fully compatible",
            "false true",
            "not backward compatible",
            "true false",
            "not forward compatible",
            "false false",
            "incompatible");

    @Test
    void eachKnownPairHasItsVerdict() {
        int pairs = 0;
        try (MetadataStores stores = MetadataStores.inMemory()) {
            // Stations are only asked when a version is activated.
            SchemaAdmin admin =
                    new SchemaAdmin(stores.schemas(), null, new SchemaShelf(stores.schemas()), stores.undos());
            for (String kind : List.of("protobuf", "json", "avro", "graphql")) {
                for (JsonNode pair : JsonMapper.shared()
                        .readTree(CORPUS.resolve(kind + "-corpus.json"))
                        .get("pairs")) {
                    String name = "pair" + ++pairs;
                    admin.put(request(name, kind, pair.get("old")), "ana");
                    SchemaChange change = admin.put(request(name, kind, pair.get("new")), "ana")
                            .change();
                    assertThat(ChangeList.verdict(change))
                            .as("%s %s", kind, pair.get("name"))
                            .isEqualTo(WORDS.get(pair.get("backward") + " " + pair.get("forward")));
                }
            }
        }
        assertThat(pairs).isGreaterThanOrEqualTo(25);
    }

    private static SchemaRequest request(String name, String kind, JsonNode text) {
        return new SchemaRequest(name, kind, text.isString() ? text.stringValue() : text.toString(), null, null, null);
    }
}
