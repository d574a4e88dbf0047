package dev.stationmaster.engine.schema;

import java.util.Locale;

/// Limits on new schema versions. They do not apply to stored versions, which must stay readable.
public final class SchemaLimits {
    /// Named Avro or Protobuf types in one text. Both parsers take time that is quadratic in this number.
    public static final int TYPES_MAX = 1_000;

    /// Avro compares each branch of a union with each branch of the other version.
    public static final int UNION_BRANCHES_MAX = 256;

    /// Other schemas that one version uses, directly or indirectly.
    public static final int REFERENCES_MAX = 100;

    /// Total size of those schemas. Every node keeps a copy of them.
    public static final int REFERENCED_BYTES_MAX = 2_000_000;

    private SchemaLimits() {}

    /// @param subject such as "the schema has"
    /// @param unit such as "bytes"
    /// @throws SchemaFault if the value exceeds the limit
    public static void check(String subject, long value, String unit, long limit) throws SchemaFault {
        if (value > limit) {
            throw new SchemaFault(
                    String.format(
                            Locale.ROOT, "%s %,d %s, which exceeds the limit of %,d", subject, value, unit, limit),
                    0,
                    0,
                    "");
        }
    }

    /// The JSON parser's message about one of its limits, without the name of its setting.
    public static String describeJsonLimit(String message) {
        return message.replaceFirst(", from `[^`]*`", "").toLowerCase(Locale.ROOT);
    }
}
