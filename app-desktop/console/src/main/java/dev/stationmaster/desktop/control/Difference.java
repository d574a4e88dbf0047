package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import dev.stationmaster.desktop.control.Payload.Kind;
import dev.stationmaster.desktop.i18n.Figures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/// What is different between two payloads: field by field where both have some, whatever they are packed in, else line
/// by line. Takes time; knows no toolkit.
///
/// @param isWhole whether all of both was compared
/// @param lines `+` before what only the second has, `-` before what only the first has; a changed field names both
///     values
public record Difference(boolean isWhole, List<String> lines) {
    private static final int FIELDS_MAX = 50_000;
    private static final int ROWS_MAX = 5_000;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    public static Difference between(byte[] before, byte[] after) {
        Reading first = Reading.of(before, false, Optional.empty());
        Reading second = Reading.of(after, false, Optional.empty());
        if (!first.json().isEmpty() && !second.json().isEmpty()) {
            Map<String, String> had = fields(first.json());
            Map<String, String> has = fields(second.json());
            if (had.size() < FIELDS_MAX && has.size() < FIELDS_MAX) {
                return new Difference(true, fields(had, has));
            }
        }
        boolean isWhole = Math.max(first.rows().size(), second.rows().size()) <= ROWS_MAX;
        return new Difference(isWhole, lines(rows(first.rows()), rows(second.rows())));
    }

    /// To be shown: what was added and what was removed in their colours.
    public CodeRows rows() {
        return new TextRows(
                String.join("\n", lines),
                row -> row.startsWith("+ ") ? Kind.ADDED : row.startsWith("- ") ? Kind.REMOVED : Kind.PLAIN);
    }

    private static List<String> fields(Map<String, String> had, Map<String, String> has) {
        Set<String> names = new LinkedHashSet<>(had.keySet());
        names.addAll(has.keySet());
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            String before = had.get(name);
            String after = has.get(name);
            if (before == null) {
                lines.add("+ " + name + ": " + after);
            } else if (after == null) {
                lines.add("- " + name + ": " + before);
            } else if (!before.equals(after)) {
                lines.add("  " + name + ": " + before + " → " + after);
            }
        }
        return lines;
    }

    /// Every value by the way to it, such as `items[0].sku`, as it is written.
    private static Map<String, String> fields(String json) {
        Map<String, String> fields = new LinkedHashMap<>();
        try (JsonParser in = JSON.createParser(json)) {
            in.nextToken();
            collect(in, "", fields);
        }
        return fields;
    }

    private static void collect(JsonParser in, String way, Map<String, String> fields) {
        JsonToken token = in.currentToken();
        if (fields.size() >= FIELDS_MAX) {
            in.skipChildren();
        } else if (token == JsonToken.START_OBJECT) {
            if (in.nextToken() == JsonToken.END_OBJECT) {
                fields.put(way, "{}");
            }
            while (in.currentToken() != JsonToken.END_OBJECT) {
                String name = in.currentName();
                String step = name.matches("[^.\\[\\]:\\s]+") ? name : quoted(name);
                in.nextToken();
                collect(in, way.isEmpty() ? step : way + "." + step, fields);
                in.nextToken();
            }
        } else if (token == JsonToken.START_ARRAY) {
            if (in.nextToken() == JsonToken.END_ARRAY) {
                fields.put(way, "[]");
            }
            for (int index = 0; in.currentToken() != JsonToken.END_ARRAY; index++) {
                collect(in, way + "[" + index + "]", fields);
                in.nextToken();
            }
        } else {
            fields.put(way, token == JsonToken.VALUE_STRING ? quoted(in.getString()) : in.getString());
        }
    }

    private static String quoted(String text) {
        return JSON.writeValueAsString(text);
    }

    private static List<String> lines(List<String> had, List<String> has) {
        List<String> lines = new ArrayList<>();
        List<String> added = new ArrayList<>();
        int next = -1;
        for (AbstractDelta<String> delta :
                DiffUtils.diff(had, has, new MyersDiffWithLinearSpace<>()).getDeltas()) {
            int at = delta.getSource().getPosition();
            // What was replaced comes in several pieces.
            if (at != next) {
                lines.addAll(added);
                added.clear();
                lines.add(t("compare.line", Figures.count(at + 1L)));
            }
            delta.getSource().getLines().forEach(line -> lines.add("- " + line));
            delta.getTarget().getLines().forEach(line -> added.add("+ " + line));
            next = at + delta.getSource().size();
        }
        lines.addAll(added);
        return lines;
    }

    private static List<String> rows(CodeRows rows) {
        return IntStream.range(0, Math.min(rows.size(), ROWS_MAX))
                .mapToObj(rows::row)
                .toList();
    }
}
