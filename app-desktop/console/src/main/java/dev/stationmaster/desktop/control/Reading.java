package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Payload.Form;
import dev.stationmaster.desktop.control.Unpacked.Packing;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.PayloadFields;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A payload as somebody reads it: what is inside its packing, in one form. What cannot be read in that form is shown
/// as far as it can, or as hex, with the place of the fault.
///
/// @param inside the bytes that were read
/// @param json the fields, where the form has some; else `""`
/// @param about the way to them, such as `gzip → JSON`; `""` where there is nothing to say
/// @param problem what is wrong with them and where, or `""`
record Reading(
        Form form,
        boolean isPacked,
        byte[] inside,
        CodeRows rows,
        String json,
        @Nullable Picture picture,
        String about,
        String problem) {

    /// Whether reading it can take long, however few bytes there are.
    static boolean isSlow(byte[] stored) {
        return Unpacked.packing(stored) != Packing.NONE || Picture.isOne(stored);
    }

    /// @param isHead whether the payload goes on behind these bytes
    /// @param wanted the form; empty to guess it
    static Reading of(byte[] stored, boolean isHead, Optional<Form> wanted) {
        Unpacked unpacked = Unpacked.of(stored, isHead);
        boolean isPacked = unpacked.packing() != Packing.NONE;
        boolean isLost =
                isPacked && unpacked.bytes().length == 0 && !unpacked.problem().isEmpty();
        Form form = isLost ? Form.STORED : wanted.orElseGet(() -> guess(unpacked.bytes(), isHead));
        Reading read = read(form == Form.STORED ? stored : unpacked.bytes(), form, isHead);
        if (!isPacked) {
            return read;
        }
        String way = t(
                "payload.packed",
                unpacked.packing().name().toLowerCase(Locale.ROOT),
                t("payload." + guess(unpacked.bytes(), isHead)),
                Figures.bytes((long) stored.length),
                Figures.bytes((long) unpacked.bytes().length));
        return new Reading(
                form,
                true,
                read.inside,
                read.rows,
                read.json,
                read.picture,
                read.about.isEmpty() ? way : way + " · " + read.about,
                unpacked.problem().isEmpty() ? read.problem : unpacked.problem());
    }

    /// What a schema made of the bytes; where they do not fit it, these themselves.
    ///
    /// @param name of the schema, as people know it
    static Reading of(byte[] stored, boolean isHead, PayloadFields fields, String name) {
        String about = t(
                "payload.schema.by",
                fields.messages().isEmpty()
                        ? name
                        : name + " · " + fields.messages().getFirst());
        String json = fields.json();
        if (json != null) {
            return new Reading(
                    Form.FIELDS,
                    false,
                    json.getBytes(StandardCharsets.UTF_8),
                    Payload.rows(json, Form.JSON),
                    json,
                    null,
                    about,
                    "");
        }
        Integer at = fields.position();
        CodeRows rows = Payload.rows(stored, guess(stored, isHead) == Form.JSON ? Form.JSON : Form.HEX);
        String problem = at == null
                ? t("payload.schema.unread", fields.problem())
                : t("payload.schema.wrong", Figures.count((long) at), Integer.toHexString(at), fields.problem());
        return new Reading(Form.FIELDS, false, stored, rows, "", null, about, problem);
    }

    private static Form guess(byte[] bytes, boolean isHead) {
        Form form = Payload.guess(bytes);
        boolean isBegun = isHead && form == Form.TEXT && Payload.looksLikeJson(text(bytes));
        return isBegun ? Form.JSON : form;
    }

    private static Reading read(byte[] bytes, Form form, boolean isHead) {
        return switch (form) {
            case JSON, TEXT -> text(bytes, form, isHead);
            case MESSAGEPACK -> fields(bytes, form, FieldText.ofMessagePack(bytes));
            case CBOR -> fields(bytes, form, FieldText.ofCbor(bytes));
            case PICTURE -> {
                Picture picture = Picture.of(bytes);
                boolean isShown = picture.image() != null;
                yield new Reading(
                        form,
                        false,
                        bytes,
                        new HexRows(bytes),
                        "",
                        isShown ? picture : null,
                        isShown ? picture.about() : "",
                        isShown ? "" : picture.about());
            }
            case FIELDS, HEX, STORED -> new Reading(form, false, bytes, new HexRows(bytes), "", null, "", "");
        };
    }

    private static Reading text(byte[] bytes, Form form, boolean isHead) {
        String text = text(bytes);
        int fault = isHead ? -1 : Payload.faultyByte(bytes);
        String problem = fault >= 0
                ? t("payload.no.text", Figures.count((long) fault))
                : !isHead && (form == Form.JSON || Payload.looksLikeJson(text)) ? Payload.problem(text) : "";
        boolean isJson = form == Form.JSON && problem.isEmpty();
        return new Reading(
                form,
                false,
                bytes,
                Payload.rows(text, form),
                isJson ? text : "",
                null,
                "",
                problem.isEmpty() || fault >= 0 ? problem : t("payload.no.json", problem));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static Reading fields(byte[] bytes, Form form, FieldText fields) {
        return fields.json().isEmpty()
                ? new Reading(form, false, bytes, new HexRows(bytes), "", null, "", fields.problem())
                : new Reading(
                        form,
                        false,
                        bytes,
                        Payload.rows(fields.json(), Form.JSON),
                        fields.json(),
                        null,
                        "",
                        fields.problem());
    }
}
