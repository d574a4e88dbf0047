package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.json.Library.Spot;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// The words of one schema, each in the form that its language asks for. Words that its draft does not know are not
/// there.
record Words(Spot spot) {
    /// By their names, in the order in which people are told of them.
    static final Map<String, Integer> TYPES = new LinkedHashMap<>();

    static {
        TYPES.put("object", Shape.OBJECT);
        TYPES.put("array", Shape.LIST);
        TYPES.put("string", Shape.TEXT);
        TYPES.put("boolean", Shape.BOOLEAN);
        TYPES.put("null", Shape.NULL);
        TYPES.put("integer", Shape.WHOLE);
        TYPES.put("number", Shape.NUMBER);
    }

    boolean has(String word) {
        return spot.node().has(word) && spot.home().draft().knows(word);
    }

    JsonNode node(String word) {
        return has(word) ? spot.node().path(word) : MissingNode.getInstance();
    }

    @Nullable
    String text(String word) throws SchemaFault {
        JsonNode node = node(word);
        if (node.isMissingNode()) {
            return null;
        }
        if (!node.isString()) {
            throw wrong(word, "a string");
        }
        return node.stringValue();
    }

    boolean isTrue(String word) throws SchemaFault {
        JsonNode node = node(word);
        if (!node.isMissingNode() && !node.isBoolean()) {
            throw wrong(word, "a boolean");
        }
        return node.asBoolean(false);
    }

    long count(String word, long otherwise) throws SchemaFault {
        JsonNode node = node(word);
        if (node.isMissingNode()) {
            return otherwise;
        }
        if (!node.isNumber() || Values.type(node) != Shape.WHOLE || Values.near(node) < 0) {
            throw wrong(word, "a non-negative integer");
        }
        return (long) Values.near(node);
    }

    @Nullable
    BigDecimal number(String word) throws SchemaFault {
        JsonNode node = node(word);
        if (node.isMissingNode()) {
            return null;
        }
        if (!node.isNumber() || Values.isEndless(node)) {
            throw wrong(word, "a number");
        }
        return node.decimalValue();
    }

    Set<String> names(String word) throws SchemaFault {
        return names(spot.in(word), word);
    }

    static Set<String> names(Spot list, String word) throws SchemaFault {
        if (!list.node().isArray()) {
            throw list.fault(word + " must be an array of strings, found " + Values.shown(list.node()));
        }
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < list.node().size(); i++) {
            JsonNode name = list.node().path(i);
            if (!name.isString()) {
                throw list.at(i).fault(word + " must contain only strings, found " + Values.shown(name));
            }
            if (!names.add(name.stringValue())) {
                throw list.at(i).fault(word + " has a duplicate entry \"" + Values.cut(name.stringValue()) + "\"");
            }
        }
        return names;
    }

    /// The kinds of values that `type` allows.
    int types() throws SchemaFault {
        JsonNode node = node("type");
        if (node.isMissingNode()) {
            return Shape.ANY;
        }
        if (node.isString()) {
            return type(spot.in("type"));
        }
        if (!node.isArray() || node.isEmpty()) {
            throw wrong("type", "a string or a non-empty array of strings");
        }
        int types = 0;
        for (int i = 0; i < node.size(); i++) {
            types |= type(spot.in("type").at(i));
        }
        return types;
    }

    private static int type(Spot spot) throws SchemaFault {
        Integer type = spot.node().isString() ? TYPES.get(spot.node().stringValue()) : null;
        if (type == null) {
            throw spot.fault("unknown type " + Values.cut(spot.node().toString()) + "; expected one of: "
                    + String.join(", ", TYPES.keySet()));
        }
        return type;
    }

    SchemaFault wrong(String word, String wanted) {
        return spot.in(word).fault(word + " must be " + wanted + ", found " + Values.shown(node(word)));
    }
}
