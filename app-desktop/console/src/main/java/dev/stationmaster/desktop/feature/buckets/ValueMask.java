package dev.stationmaster.desktop.feature.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.masking.FieldMask;

/// Applies the masked fields to the value of a key.
final class ValueMask {
    private ValueMask() {}

    /// The last token of the key counts as a field name, so `password` masks the whole value of `db.password`.
    static byte[] apply(FieldMask mask, String key, byte[] value) {
        return mask.covers(key.substring(key.lastIndexOf('.') + 1))
                ? FieldMask.MARK.getBytes(UTF_8)
                : mask.payload(value);
    }
}
