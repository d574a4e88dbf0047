package dev.stationmaster.engine.schema;

import dev.stationmaster.engine.schema.avro.AvroSchemas;
import dev.stationmaster.engine.schema.graphql.GraphqlSchemas;
import dev.stationmaster.engine.schema.json.JsonSchemas;
import dev.stationmaster.engine.schema.protobuf.ProtobufSchemas;
import java.util.List;
import java.util.Set;

/// Reads and compares schemas of every kind. Pure; any thread.
public final class Schemas {
    private Schemas() {}

    /// @throws SchemaFault if the text is invalid, uses a schema that it is not given, or defines no Protobuf message
    public static MessageSchema read(SchemaText schema) throws SchemaFault {
        return guarded(() -> switch (schema.kind()) {
            case PROTOBUF -> ProtobufSchemas.read(schema);
            case JSON -> JsonSchemas.read(schema);
            case GRAPHQL -> GraphqlSchemas.read(schema);
            case AVRO -> AvroSchemas.read(schema);
        });
    }

    /// Parses a stored text. Unlike [#read], this accepts a Protobuf file that defines no message.
    public static SchemaInfo inspect(SchemaText schema) throws SchemaFault {
        return inspect(schema, false);
    }

    /// Parses a new text, with the limits and checks that stored texts are exempt from.
    static SchemaInfo inspectNew(SchemaText schema) throws SchemaFault {
        return inspect(schema, true);
    }

    private static SchemaInfo inspect(SchemaText schema, boolean isNew) throws SchemaFault {
        return guarded(() -> switch (schema.kind()) {
            case PROTOBUF -> ProtobufSchemas.inspect(schema, isNew);
            case JSON -> JsonSchemas.inspect(schema);
            case AVRO -> AvroSchemas.inspect(schema, isNew);
            case GRAPHQL -> {
                GraphqlSchemas.read(schema);
                yield new SchemaInfo(Set.of(), List.of());
            }
        });
    }

    /// Both of the same kind.
    ///
    /// @throws SchemaFault if one of them is invalid
    public static Comparison compare(SchemaText older, SchemaText newer) throws SchemaFault {
        return guarded(() -> switch (newer.kind()) {
            case PROTOBUF -> ProtobufSchemas.compare(older, newer, true);
            case JSON -> JsonSchemas.compare(older, newer);
            case GRAPHQL -> GraphqlSchemas.compare(older, newer);
            case AVRO -> AvroSchemas.compare(older, newer);
        });
    }

    /// Like [#compare], for a return to an earlier version: that one may use the Protobuf fields that were reserved
    /// since.
    public static Comparison compareRollback(SchemaText active, SchemaText earlier) throws SchemaFault {
        return earlier.kind() == SchemaKind.PROTOBUF
                ? guarded(() -> ProtobufSchemas.compare(active, earlier, false))
                : compare(active, earlier);
    }

    interface Operation<T> {
        T run() throws SchemaFault;
    }

    /// The parsers recurse along references between types, which the nesting limits of a text do not bound.
    static <T> T guarded(Operation<T> operation) throws SchemaFault {
        try {
            return operation.run();
        } catch (StackOverflowError _) {
            throw new SchemaFault("the chain of type references is too long", 0, 0, "");
        }
    }
}
