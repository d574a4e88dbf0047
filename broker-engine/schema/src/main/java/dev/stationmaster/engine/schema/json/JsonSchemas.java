package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaInfo;
import dev.stationmaster.engine.schema.SchemaText;
import java.util.List;

/// Reads and compares JSON schemas of the drafts 04, 06, 07, 2019-09 and 2020-12. Pure; any thread.
///
/// Words and formats that the drafts do not know are passed over, and nothing is ever fetched: a text may refer to
/// itself
/// and to its [SchemaText#references], by their names or their own addresses.
public final class JsonSchemas {
    private JsonSchemas() {}

    /// @throws SchemaFault when the text is no schema
    public static MessageSchema read(SchemaText schema) throws SchemaFault {
        ShapeReader.Result result = ShapeReader.read(schema);
        return new JsonMessageSchema(result.root(), Outline.of(result.root()), result.isDynamic());
    }

    public static SchemaInfo inspect(SchemaText schema) throws SchemaFault {
        return new SchemaInfo(ShapeReader.read(schema).references(), List.of());
    }

    /// By the messages that pass. What cannot be decided is told as breaking.
    ///
    /// @throws SchemaFault when one of them is no schema
    public static Comparison compare(SchemaText older, SchemaText newer) throws SchemaFault {
        return Versions.compare(
                ShapeReader.read(older).root(), ShapeReader.read(newer).root());
    }
}
