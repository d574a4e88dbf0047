package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaInfo;
import dev.stationmaster.engine.schema.SchemaText;
import java.util.List;

/// Reads and compares Avro schemas. Pure; any thread.
public final class AvroSchemas {
    private AvroSchemas() {}

    public static MessageSchema read(SchemaText schema) throws SchemaFault {
        return new AvroSchema(new AvroReader(schema.references()).read(schema.text()));
    }

    /// @param isNew whether to apply the limits that stored texts are exempt from
    public static SchemaInfo inspect(SchemaText schema, boolean isNew) throws SchemaFault {
        if (isNew) {
            new AvroGrammar(Part.read(schema.text())).checkLimits();
        }
        AvroReader reader = new AvroReader(schema.references());
        reader.read(schema.text());
        return new SchemaInfo(reader.includedSchemas(), List.of());
    }

    /// By Avro's rules for readers and writers.
    public static Comparison compare(SchemaText older, SchemaText newer) throws SchemaFault {
        return ReaderChanges.between(
                new AvroReader(older.references()).read(older.text()),
                new AvroReader(newer.references()).read(newer.text()));
    }
}
