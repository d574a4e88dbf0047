package dev.stationmaster.engine.schema.graphql;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.Comparison.Difference;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.graphql.Operations.Gap;
import java.util.ArrayList;
import java.util.List;

/// Reads and compares GraphQL schemas. Pure; any thread.
///
/// GraphQL has no word for references, so a text stands alone, whatever others are registered.
public final class GraphqlSchemas {
    private GraphqlSchemas() {}

    /// @throws SchemaFault when the text is no schema
    public static MessageSchema read(SchemaText schema) throws SchemaFault {
        return new GraphqlMessageSchema(SchemaReader.read(schema), schema.text());
    }

    /// By the operations that stay valid.
    ///
    /// @throws SchemaFault when one of them is no schema
    public static Comparison compare(SchemaText older, SchemaText newer) throws SchemaFault {
        var before = SchemaReader.read(older);
        var after = SchemaReader.read(newer);
        List<Difference> differences = new ArrayList<>();
        for (Gap gap : Operations.gaps(before, after)) {
            String text = gap.field() + " " + gap.text() + " in the new version, so old messages may be rejected";
            differences.add(new Difference(gap.field(), true, false, text));
        }
        for (Gap gap : Operations.gaps(after, before)) {
            String text =
                    gap.field() + " " + gap.text() + " in the old version, so old readers may reject new messages";
            differences.add(new Difference(gap.field(), false, true, text));
        }
        return new Comparison(differences);
    }
}
