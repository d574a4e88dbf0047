package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The version of a schema that is in force, read once, by who needs it first. Thread-safe.
public final class ActiveSchema {
    private static final Logger log = LoggerFactory.getLogger(ActiveSchema.class);

    private final SchemaRef ref;
    private volatile @Nullable Reading reading;

    /// @param schema empty when the text is no schema
    /// @param problem why, `""` when it is one
    private record Reading(Optional<MessageSchema> schema, String problem) {}

    public ActiveSchema(SchemaRef ref) {
        this.ref = ref;
    }

    public SchemaRef ref() {
        return ref;
    }

    /// Empty when this program can not read it: older ones took texts that are none. The log tells of it once.
    public Optional<MessageSchema> schema() {
        return reading().schema;
    }

    /// Why there is no [#schema()], `""` when there is one.
    public String problem() {
        return reading().problem;
    }

    /// What clients are sent of it.
    public Optional<ClientSchema> forClients() {
        return schema().map(schema -> schema.forClients(ref.name(), ref.number()));
    }

    private Reading reading() {
        Reading known = reading;
        return known == null ? read() : known;
    }

    private synchronized Reading read() {
        Reading known = reading;
        if (known == null) {
            known = read(ref);
            reading = known;
            if (!known.problem.isEmpty()) {
                log.warn(
                        "Cannot parse version {} of schema {}; stations that use it are not validated: {}",
                        ref.number(),
                        ref.name(),
                        known.problem);
            }
        }
        return known;
    }

    private static Reading read(SchemaRef ref) {
        Optional<SchemaKind> kind = SchemaKind.of(ref.kind());
        if (kind.isEmpty()) {
            return new Reading(Optional.empty(), "unsupported schema type " + ref.kind());
        }
        try {
            MessageSchema schema =
                    Schemas.read(new SchemaText(kind.get(), ref.text(), ref.message(), ref.references()));
            return new Reading(Optional.of(schema), "");
        } catch (SchemaFault fault) {
            return new Reading(Optional.empty(), String.valueOf(fault.getMessage()));
        }
    }
}
