package dev.stationmaster.engine.schema.json;

import java.util.Map;
import java.util.Optional;

/// The versions of JSON Schema, and which of them know a word. Words that a draft does not know mean nothing in it.
enum Draft {
    DRAFT_4("draft-04/schema"),
    DRAFT_6("draft-06/schema"),
    DRAFT_7("draft-07/schema"),
    DRAFT_2019("draft/2019-09/schema"),
    DRAFT_2020("draft/2020-12/schema"),
    /// Of a text without `$schema`: read as 2020-12, but words that only older drafts know count as they did there.
    /// Such texts are mostly old ones, and what somebody wrote down is meant to hold.
    UNSAID("");

    private static final Map<String, Draft> FIRST = Map.ofEntries(
            Map.entry("$id", DRAFT_6),
            Map.entry("const", DRAFT_6),
            Map.entry("contains", DRAFT_6),
            Map.entry("propertyNames", DRAFT_6),
            Map.entry("if", DRAFT_7),
            Map.entry("then", DRAFT_7),
            Map.entry("else", DRAFT_7),
            Map.entry("$anchor", DRAFT_2019),
            Map.entry("$recursiveAnchor", DRAFT_2019),
            Map.entry("$recursiveRef", DRAFT_2019),
            Map.entry("minContains", DRAFT_2019),
            Map.entry("maxContains", DRAFT_2019),
            Map.entry("dependentRequired", DRAFT_2019),
            Map.entry("dependentSchemas", DRAFT_2019),
            Map.entry("unevaluatedItems", DRAFT_2019),
            Map.entry("unevaluatedProperties", DRAFT_2019),
            Map.entry("$dynamicAnchor", DRAFT_2020),
            Map.entry("$dynamicRef", DRAFT_2020),
            Map.entry("prefixItems", DRAFT_2020));
    private static final Map<String, Draft> LAST = Map.of(
            "id", DRAFT_4,
            "dependencies", DRAFT_7,
            "additionalItems", DRAFT_2019,
            "$recursiveAnchor", DRAFT_2019,
            "$recursiveRef", DRAFT_2019);

    private final String path;

    Draft(String path) {
        this.path = path;
    }

    /// @param address the value of `$schema`, under http or https, with or without its `#`
    static Optional<Draft> of(String address) {
        String bare = address.replaceFirst("^https?://", "").replaceFirst("#$", "");
        if (bare.equals("json-schema.org/schema")) {
            return Optional.of(DRAFT_2020);
        }
        for (Draft draft : values()) {
            if (draft != UNSAID && bare.equals("json-schema.org/" + draft.path)) {
                return Optional.of(draft);
            }
        }
        return Optional.empty();
    }

    boolean knows(String word) {
        return this == UNSAID
                || (FIRST.getOrDefault(word, DRAFT_4).compareTo(this) <= 0
                        && LAST.getOrDefault(word, DRAFT_2020).compareTo(this) >= 0);
    }

    /// Whether words beside `$ref` mean nothing.
    boolean isReferenceAlone() {
        return compareTo(DRAFT_7) <= 0;
    }
}
