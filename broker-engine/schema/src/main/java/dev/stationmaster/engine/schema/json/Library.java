package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import dev.stationmaster.engine.schema.SchemaText;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The texts that may refer to one another, and what each reference in them names. Nothing else is ever looked for.
final class Library {
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    /// Start of the address of a registered schema; its name follows.
    private static final String REGISTERED = "sm:/";

    private static final int LENGTH_MAX = 2 << 20;
    private static final List<String> SINGLE = List.of(
            "not",
            "if",
            "then",
            "else",
            "items",
            "additionalItems",
            "additionalProperties",
            "contains",
            "propertyNames",
            "unevaluatedItems",
            "unevaluatedProperties");
    private static final List<String> LISTS = List.of("allOf", "anyOf", "oneOf", "prefixItems", "items");
    private static final List<String> NAMED =
            List.of("properties", "patternProperties", "definitions", "$defs", "dependentSchemas", "dependencies");

    /// One registered text.
    record Document(String name, String text) {}

    /// A text, or a part of it with an address of its own: references in it begin there.
    ///
    /// @param spots by anchor; `dynamic` those that a `$dynamicRef` may find, `""` for `$recursiveAnchor`
    record Home(
            Document document,
            JsonNode root,
            String pointer,
            Draft draft,
            URI address,
            Map<String, Spot> spots,
            Map<String, Spot> dynamic) {}

    /// A schema in its text.
    record Spot(Home home, JsonNode node, String pointer) {
        Spot in(String word) {
            return new Spot(home, node.path(word), pointer + "/" + Place.escaped(word));
        }

        Spot at(int index) {
            return new Spot(home, node.path(index), pointer + "/" + index);
        }

        SchemaFault fault(String text) {
            Place place = Place.of(JSON, home.document().text(), pointer);
            return fault(text, place, pointer.isEmpty() ? "" : "#" + pointer);
        }

        SchemaFault fault(String text, String field) {
            return fault(text, Place.of(JSON, home.document().text(), pointer), field);
        }

        private SchemaFault fault(String text, Place place, String field) {
            String name = home.document().name();
            return name.isEmpty()
                    ? new SchemaFault(text, place.line(), place.column(), field)
                    : new SchemaFault(
                            "error in referenced schema " + name + " at line " + place.line() + ": " + text,
                            0,
                            0,
                            field);
        }
    }

    private final Map<String, Spot> byName = new HashMap<>();
    private final Map<String, Home> byAddress = new HashMap<>();
    private final IdentityHashMap<JsonNode, Home> byNode = new IdentityHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Map<String, String> references;

    /// The names of the references that were not searched for an address yet.
    private final Iterator<String> unsearched;

    private final Spot main;

    Library(SchemaText schema) throws SchemaFault {
        references = schema.references();
        unsearched = references.keySet().iterator();
        main = add(new Document("", schema.text()));
    }

    /// Names of the registered schemas that references led to so far.
    Set<String> usedSchemas() {
        return used;
    }

    /// Registered schemas are parsed only when a reference may mean them.
    private @Nullable Home lookUp(String address, String resolved) throws SchemaFault {
        String name = resolved.startsWith(REGISTERED) ? resolved.substring(REGISTERED.length()) : "";
        if (references.containsKey(name)) {
            return load(name).home();
        }
        while (!byAddress.containsKey(resolved) && unsearched.hasNext()) {
            String next = unsearched.next();
            try {
                if (references.getOrDefault(next, "").contains("id\"")) {
                    load(next);
                }
            } catch (SchemaFault _) {
                // An invalid schema that is not referenced by name must not affect others.
            }
        }
        Home known = byAddress.get(resolved);
        return known == null && references.containsKey(address) ? load(address).home() : known;
    }

    private Spot load(String name) throws SchemaFault {
        Spot spot = byName.get(name);
        if (spot == null) {
            spot = add(new Document(name, references.getOrDefault(name, "")));
            byName.put(name, spot);
        }
        return spot;
    }

    Spot main() {
        return main;
    }

    private Spot add(Document document) throws SchemaFault {
        SchemaLimits.check("the schema has", document.text().length(), "characters", LENGTH_MAX);
        JsonNode root;
        try {
            root = JSON.readTree(document.text());
        } catch (JacksonException e) {
            Place place = Place.of(e.getLocation());
            throw new SchemaFault(
                    (document.name().isEmpty() ? "the schema" : "referenced schema " + document.name())
                            + " is not valid JSON: " + SyntaxComplaint.of(e),
                    place.line(),
                    place.column(),
                    document.name());
        }
        if (!root.isObject() && !root.isBoolean()) {
            throw new SchemaFault(
                    root.isMissingNode()
                            ? "the schema is empty"
                            : "a schema must be an object, found " + Values.shown(root),
                    0,
                    0,
                    document.name());
        }
        URI address = URI.create(REGISTERED + URLEncoder.encode(document.name(), StandardCharsets.UTF_8));
        Home home = new Home(document, root, "", Draft.UNSAID, address, new HashMap<>(), new LinkedHashMap<>());
        Spot spot = visit(new Spot(home, root, ""));
        byAddress.put(address.toString(), spot.home());
        return spot;
    }

    /// Notes the addresses and anchors of a schema and all in it.
    private Spot visit(Spot found) throws SchemaFault {
        JsonNode node = found.node();
        if (!node.isObject()) {
            return found;
        }
        Home home = home(found);
        Spot spot = new Spot(home, node, found.pointer());
        if (home.pointer().equals(spot.pointer())) {
            byNode.put(node, home);
        }
        anchors(spot);
        for (String word : SINGLE) {
            if (node.path(word).isObject()) {
                visit(spot.in(word));
            }
        }
        for (String word : LISTS) {
            Spot list = spot.in(word);
            for (int i = 0; list.node().isArray() && i < list.node().size(); i++) {
                visit(list.at(i));
            }
        }
        for (String word : NAMED) {
            Spot map = spot.in(word);
            if (map.node().isObject()) {
                for (String name : map.node().propertyNames()) {
                    visit(map.in(name));
                }
            }
        }
        return spot;
    }

    /// The home that a schema has or opens.
    private Home home(Spot spot) throws SchemaFault {
        JsonNode node = spot.node();
        Draft draft = draft(spot);
        String word = draft == Draft.DRAFT_4 || (draft == Draft.UNSAID && !node.has("$id")) ? "id" : "$id";
        String id = node.path(word).isString() ? node.path(word).stringValue() : "";
        boolean isAlone = node.has("$ref") && draft.isReferenceAlone();
        if (draft != Draft.UNSAID && node.has(word) && !node.path(word).isString() && !isAlone) {
            throw spot.in(word).fault(word + " must be a URI string, found " + Values.shown(node.path(word)));
        }
        boolean isAddress = !isAlone && !id.isEmpty() && !id.startsWith("#");
        if (!isAddress && draft == spot.home().draft()) {
            return spot.home();
        }
        URI address = isAddress
                ? resolve(spot.home().address(), id, spot.in(word))
                : spot.home().address();
        Home home = new Home(
                spot.home().document(), node, spot.pointer(), draft, address, new HashMap<>(), new LinkedHashMap<>());
        if (isAddress) {
            byAddress.putIfAbsent(address.toString(), home);
        }
        return home;
    }

    private static Draft draft(Spot spot) throws SchemaFault {
        JsonNode said = spot.node().path("$schema");
        if (said.isMissingNode()) {
            return spot.home().draft();
        }
        if (!said.isString()) {
            throw spot.in("$schema").fault("$schema must be a URI string, found " + Values.shown(said));
        }
        return Draft.of(said.stringValue())
                .orElseThrow(() -> spot.in("$schema")
                        .fault("unsupported $schema " + Values.cut(said.stringValue())
                                + "; supported drafts: 04, 06, 07, 2019-09, 2020-12"));
    }

    private static void anchors(Spot spot) {
        Home home = spot.home();
        JsonNode node = spot.node();
        for (String word : List.of("$anchor", "$dynamicAnchor")) {
            if (node.path(word).isString() && home.draft().knows(word)) {
                home.spots().putIfAbsent(node.path(word).stringValue(), spot);
            }
        }
        if (node.path("$dynamicAnchor").isString() && home.draft().knows("$dynamicAnchor")) {
            home.dynamic().putIfAbsent(node.path("$dynamicAnchor").stringValue(), spot);
        }
        if (node.path("$recursiveAnchor").asBoolean(false) && home.draft().knows("$recursiveAnchor")) {
            home.dynamic().putIfAbsent("", spot);
        }
        for (String word : List.of("id", "$id")) {
            String id = node.path(word).isString() ? node.path(word).stringValue() : "";
            if (id.startsWith("#") && id.length() > 1) {
                home.spots().putIfAbsent(id.substring(1), spot);
            }
        }
    }

    /// What a reference names.
    ///
    /// @param from the reference itself
    Spot find(Spot from) throws SchemaFault {
        String reference = from.node().stringValue();
        int mark = reference.indexOf('#');
        String address = mark < 0 ? reference : reference.substring(0, mark);
        String fragment = mark < 0 ? "" : decoded(reference.substring(mark + 1), from);
        Home home = from.home();
        if (!address.isEmpty()) {
            String whole = resolve(home.address(), address, from).toString();
            Home known = lookUp(address, whole);
            if (known == null) {
                throw from.fault(
                        "cannot resolve reference " + Values.cut(reference)
                                + ": no registered schema has that name or $id (remote schemas are not fetched)",
                        reference);
            }
            home = known;
            if (!home.document().name().isEmpty()) {
                used.add(home.document().name());
            }
        }
        Spot found = fragment.isEmpty() || fragment.startsWith("/")
                ? follow(home, fragment)
                : home.spots().get(fragment);
        if (found == null) {
            throw from.fault("cannot resolve reference " + Values.cut(reference), reference);
        }
        return found;
    }

    private @Nullable Spot follow(Home start, String fragment) {
        Spot spot = new Spot(start, start.root(), start.pointer());
        if (fragment.isEmpty()) {
            return spot;
        }
        for (String escaped : fragment.substring(1).split("/", -1)) {
            String name = escaped.replace("~1", "/").replace("~0", "~");
            if (spot.node().isArray() && name.matches("\\d{1,9}")) {
                spot = spot.at(Integer.parseInt(name));
            } else {
                spot = spot.in(name);
            }
            if (spot.node().isMissingNode()) {
                return null;
            }
            spot = settled(spot);
        }
        return spot;
    }

    /// The same schema, in the home that it opens itself if it does.
    Spot settled(Spot spot) {
        Home home = byNode.get(spot.node());
        return home == null ? spot : new Spot(home, spot.node(), spot.pointer());
    }

    private static URI resolve(URI base, String address, Spot from) throws SchemaFault {
        try {
            URI uri = base.resolve(address);
            return URI.create(uri.toString().replaceFirst("#.*$", ""));
        } catch (IllegalArgumentException e) {
            throw from.fault(Values.cut(address) + " is not a valid URI", address);
        }
    }

    private static String decoded(String fragment, Spot from) throws SchemaFault {
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw from.fault("#" + Values.cut(fragment) + " is not a valid URI fragment", "#" + fragment);
        }
    }
}
