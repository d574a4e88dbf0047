package dev.stationmaster.gateway.mend;

import dev.stationmaster.engine.contract.filter.FieldPath;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Where the fields of one path stand in a JSON text, from its start on. Arrays are looked through, as in a filter.
final class FieldPlaces {
    private static final JsonFactory JSON = new JsonFactory();

    /// A member of an object, or an element of an array.
    ///
    /// @param owner where the object or array begins
    /// @param begin where the name begins; of an element, the value
    /// @param nameTo behind the name; of an element, `begin`
    /// @param from where the value begins
    /// @param to behind the value
    record Place(int owner, int begin, int nameTo, int from, int to) {}

    /// An object that could have the field and has not.
    ///
    /// @param last its last member, null where it has none
    record Gap(int open, @Nullable Place last) {}

    private final String text;
    private final List<String> steps;
    private final boolean isOfElements;
    private final List<Place> found = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final JsonParser in;

    private FieldPlaces(String text, FieldPath field, boolean isOfElements, JsonParser in) {
        this.text = text;
        this.steps = field.steps();
        this.isOfElements = isOfElements;
        this.in = in;
    }

    /// @throws ImpossibleException when the text is no JSON
    static FieldPlaces of(String text, FieldPath field) {
        return read(text, field, false);
    }

    /// Likewise, but instead of a list its elements.
    static FieldPlaces ofValues(String text, FieldPath field) {
        return read(text, field, true);
    }

    private static FieldPlaces read(String text, FieldPath field, boolean isOfElements) {
        // As signs in one piece, for only then all offsets are those of the text.
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            FieldPlaces places = new FieldPlaces(text, field, isOfElements, in);
            if (in.nextToken() == null) {
                throw new ImpossibleException("the payload is empty");
            }
            places.value(0, 0, 0, 0);
            if (in.nextToken() != null) {
                throw new ImpossibleException(
                        "the payload is not valid JSON: unexpected content after the top-level value");
            }
            return places;
        } catch (JacksonException e) {
            throw new ImpossibleException("the payload is not valid JSON: " + e.getOriginalMessage());
        }
    }

    List<Place> found() {
        return found;
    }

    List<Gap> gaps() {
        return gaps;
    }

    private int offset() {
        return (int) in.currentTokenLocation().getCharOffset();
    }

    /// Reads the value that begins at the current token, to its end.
    ///
    /// @param step how many steps led here
    /// @return behind the value
    private int value(int step, int owner, int begin, int nameTo) {
        int from = offset();
        boolean isTarget = step == steps.size();
        boolean isIndex = !isTarget && FieldPath.isIndex(steps.get(step));
        if (in.currentToken() == JsonToken.START_ARRAY && (!isTarget || isOfElements)) {
            for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
                int element = offset();
                if (!isIndex) {
                    value(step, from, element, element);
                } else if (steps.get(step).equals("[" + i + "]")) {
                    value(step + 1, from, element, element);
                } else {
                    in.skipChildren();
                }
            }
            return offset() + 1;
        }
        if (in.currentToken() == JsonToken.START_OBJECT && !isTarget && !isIndex) {
            members(step, from);
            return offset() + 1;
        }
        int to = skip(from);
        if (isTarget) {
            found.add(new Place(owner, begin, nameTo, from, to));
        }
        return to;
    }

    private void members(int step, int open) {
        boolean isThere = false;
        Place last = null;
        while (in.nextToken() != JsonToken.END_OBJECT) {
            boolean isWanted = in.currentName().equals(steps.get(step));
            int begin = offset();
            int nameTo = behindText(begin);
            in.nextToken();
            int from = offset();
            int to = isWanted ? value(step + 1, open, begin, nameTo) : skip(from);
            isThere |= isWanted;
            last = new Place(open, begin, nameTo, from, to);
        }
        if (!isThere && step == steps.size() - 1) {
            gaps.add(new Gap(open, last));
        }
    }

    /// @return behind the value that was skipped
    private int skip(int from) {
        if (in.currentToken().isStructStart()) {
            in.skipChildren();
            return offset() + 1;
        }
        if (text.charAt(from) == '"') {
            return behindText(from);
        }
        int to = from;
        while (to < text.length() && ",]} \t\r\n".indexOf(text.charAt(to)) < 0) {
            to++;
        }
        return to;
    }

    private int behindText(int quote) {
        int at = quote + 1;
        while (text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }
}
