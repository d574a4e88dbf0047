package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.util.HexFormat;
import java.util.function.LongFunction;
import javafx.scene.control.TableColumn;

/// The columns of the tables that list revisions.
final class KeyColumns {
    private static final int HEX_PREVIEW_BYTES = 24;

    private KeyColumns() {}

    static TableColumn<KeyRevision, KeyRevision> key() {
        return Tables.text(t("kv.column.key"), 200, KeyRevision::key, "mono");
    }

    static TableColumn<KeyRevision, KeyRevision> revision() {
        return Tables.text(t("kv.column.revision"), 80, row -> Figures.count(row.revision()), "figure");
    }

    static TableColumn<KeyRevision, KeyRevision> size() {
        return Tables.text(
                t("buckets.column.size"),
                70,
                row -> row.hasValue() ? Figures.bytes((long) row.size()) : t("kv.operation." + markerKind(row)),
                "figure");
    }

    static TableColumn<KeyRevision, KeyRevision> changed(LongFunction<String> format) {
        return Tables.text(t("buckets.column.changed"), 130, row -> format.apply(row.storedMillis()), "figure");
    }

    static TableColumn<KeyRevision, KeyRevision> value(FieldMask mask) {
        return Tables.column(
                t("kv.column.value"),
                220,
                (cell, row) -> {
                    if (row.hasValue()) {
                        cell.setText(preview(row, mask));
                    } else {
                        cell.setGraphic(Labels.pill(t("kv.operation." + markerKind(row)), "plain"));
                        cell.setAccessibleText(t("kv.operation." + markerKind(row)));
                    }
                },
                "mono");
    }

    /// Why a revision has no value, as the last part of a text's key.
    static String markerKind(KeyRevision marker) {
        return marker.expired() ? "expire" : marker.operation();
    }

    /// The beginning of a value on one line: text, or hexadecimal for a binary value.
    static String preview(KeyRevision revision, FieldMask mask) {
        byte[] stored = revision.decodeValue();
        byte[] bytes = ValueMask.apply(mask, revision.key(), stored);
        boolean isTruncated = stored.length < revision.size();
        String text = new String(bytes, UTF_8).replaceAll("\\s+", " ");
        // Truncation can split the last character.
        String complete = isTruncated && text.endsWith("\uFFFD") ? text.substring(0, text.length() - 1) : text;
        if (complete.chars().noneMatch(c -> c == 0xFFFD || Character.isISOControl(c))) {
            return complete + (isTruncated ? "…" : "");
        }
        return "0x" + HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, HEX_PREVIEW_BYTES))
                + (bytes.length > HEX_PREVIEW_BYTES ? "…" : "");
    }
}
