package dev.stationmaster.desktop.feature.schemas;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaExamplesTest {
    @ParameterizedTest
    @ValueSource(strings = {"json", "protobuf", "avro", "graphql"})
    void eachExampleIsAValidSchema(String kind) {
        SchemaText text = SchemaText.of(SchemaKind.of(kind).orElseThrow(), SchemaExamples.of(kind));

        assertThatNoException().isThrownBy(() -> Schemas.read(text));
    }
}
