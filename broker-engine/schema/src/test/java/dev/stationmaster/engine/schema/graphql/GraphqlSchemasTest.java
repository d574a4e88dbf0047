package dev.stationmaster.engine.schema.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Violation;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraphqlSchemasTest {
    private static final String YARD =
            "type Query { wagon(id: Int!): Wagon find: Any } type Wagon { id: Int load: String }"
                    + " type Crane { id: Int } union Any = Wagon | Crane";

    private static Optional<Violation> judge(String schema, String operation) throws SchemaFault {
        return GraphqlSchemas.read(SchemaText.of(SchemaKind.GRAPHQL, schema))
                .judge(operation.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type Query { a: Nope }                   | 14 | Query.a   | Query.a has unknown type Nope
            type Query { a: Int a: Int }             | 21 | Query.a   | Query.a is already defined
            type Query { a(x: Query): Int }          | 16 | Query.a.x | Query.a.x must have an input type, found Query
            type Query { a: In } input In { b: Int } | 14 | Query.a   | Query.a must have an output type, found In
            type Query { a: Int } type Query { b: Int } | 23 | Query  | type Query is already defined
            type Query { a: Int : }                  | 21 | ``        | unexpected ":"
            type Query { a: Int                      | 20 | ``        | unexpected end of input
            { a }                                    | 1  | ``        | operations and fragments are not allowed in a schema
            type Wagon { a: Int }                    | 0  | query     | A schema MUST have a query operation defined
            """)
    void aFaultIsToldWithItsPlace(String schema, int column, String field, String text) {
        SchemaFault fault = catchThrowableOfType(
                SchemaFault.class, () -> GraphqlSchemas.read(SchemaText.of(SchemaKind.GRAPHQL, schema)));
        assertThat(fault).hasMessage(text);
        assertThat(fault.field()).isEqualTo(field);
        assertThat(fault.column()).isEqualTo(column);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { wagon(id: 1) { colour } } | fieldUndefined | wagon.colour | wagon.colour is not a field of type Wagon
            { wagon { id } }            | missingFieldArgument | wagon | wagon is missing the required argument id
            { wagon(id: "x") { id } }   | wrongType | wagon | wagon has an invalid value for argument id: expected Int, found x
            { wagon(id: 1) }            | subselectionRequired | wagon | wagon of type Wagon must have a selection of subfields
            type A { a: Int }           | nonExecutableDefinition | `` | the message is invalid: Type A definition is not executable
            { wagon(id: 1               | syntax | `` | the message is not a valid GraphQL operation: unexpected end of input (line 1, column 14)
            """)
    void aViolationReadsLikeASentence(String operation, String rule, String field, String text) throws SchemaFault {
        assertThat(judge(YARD, operation)).contains(new Violation(rule, field, text));
    }

    @Test
    void hugeOperationsEnd() throws SchemaFault {
        String schema = "type Query { a: Int q: Query l(x: [Int]): Int }";
        String fragments = IntStream.range(0, 40)
                .mapToObj(i -> "fragment f%d on Query { q { ...f%d } p: q { ...f%d } }".formatted(i, i + 1, i + 1))
                .collect(Collectors.joining(" "));
        assertThat(judge(schema, "{ ...f0 } " + fragments + " fragment f40 on Query { a }"))
                .isPresent();
        assertThat(judge(schema, "{" + " a".repeat(50_000) + "}").map(Violation::rule))
                .contains("time");
        assertThat(judge(schema, "{ l(x: " + "[".repeat(5000) + "]".repeat(5000) + ") }")
                        .map(Violation::rule))
                .contains("syntax");
        assertThat(judge(schema, "{ a # " + "[".repeat(5000) + "\n }"))
                .as("remarks do not count")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type Query { a: Int } | type Query { a: String } | ``
            type Query { a: Int } | type Query { a: B } type B { b: Int } | Query.a requires a selection of subfields in the new version, so old messages may be rejected; Query.a has no subfields in the old version, so old readers may reject new messages
            type Query { a(x: E): Int } enum E { A B } | type Query { a(x: E): Int } enum E { A } | E.B is not defined in the new version, so old messages may be rejected
            type Query { a(x: I): Int } input I { b: Int } | type Query { a(x: I): Int } input I { b: Int c: Int! } | I.c is required in the new version, so old messages may be rejected; I.c is not defined in the old version, so old readers may reject new messages
            type Query { a: Int } type Unused { b: Int } | type Query { a: Int } | ``
            type Query { a: Int } directive @fast on FIELD | type Query { a: Int } | @fast is not defined in the new version, so old messages may be rejected
            """)
    void versionsDifferByTheOperationsThatStayValid(String older, String newer, String texts) throws SchemaFault {
        Comparison comparison = GraphqlSchemas.compare(
                SchemaText.of(SchemaKind.GRAPHQL, older), SchemaText.of(SchemaKind.GRAPHQL, newer));
        assertThat(comparison.differences().stream()
                        .map(Comparison.Difference::text)
                        .collect(Collectors.joining("; ")))
                .isEqualTo(texts);
    }

    @Test
    void everySchemaHasTypesOfItsOwn() throws Exception {
        String text = "type Query { person(id: Int!): String }";
        SchemaText second = new SchemaText(SchemaKind.GRAPHQL, text, "", Map.of("first", text));
        assertThat(GraphqlSchemas.read(second).forClients("second", 1).text()).isEqualTo(text);
    }
}
