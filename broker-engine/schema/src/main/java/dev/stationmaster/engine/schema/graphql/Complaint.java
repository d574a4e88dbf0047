package dev.stationmaster.engine.schema.graphql;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The library's messages about an operation, reworded to follow the name of a field: "is not a field of type Wagon".
/// Rare ones are kept as they are.
final class Complaint {
    private static final Pattern HEAD = Pattern.compile("^\\s*Validation [Ee]rror \\([^)]*\\)\\s*:\\s*");
    private static final Pattern VALUE = Pattern.compile("\\w+Value\\{(?:value|name)='?([^'}]*)'?}");
    private static final Map<Pattern, String> WORDS = new LinkedHashMap<>();

    static {
        put("Field '.*' in type '(.*)' is undefined", "is not a field of type $1");
        put("Missing field argument '(.*)'", "is missing the required argument $1");
        put("Unknown field argument '(.*)'", "has no argument named $1");
        put("Subselection required for type '(.*)' of field '.*'", "of type $1 must have a selection of subfields");
        put(
                "Subselection not allowed on leaf type '(.*)' of field '.*'",
                "must not have a selection, because type $1 has no subfields");
        put(
                "argument '(.*)' with value '(.*)' is not a valid '([^']*)'.*",
                "has an invalid value for argument $1: expected $3, found $2");
        put(
                "Variable '(.*)' of type '(.*)' used in position expecting type '(.*)'",
                "expects type $3, but variable \\$$1 has type $2");
        put("Undefined variable '(.*)'", "uses undefined variable \\$$1");
    }

    private Complaint() {}

    private static void put(String sentence, String words) {
        WORDS.put(Pattern.compile(sentence, Pattern.DOTALL), words);
    }

    static String of(String description) {
        String sentence =
                VALUE.matcher(HEAD.matcher(description).replaceFirst("")).replaceAll("$1");
        for (Map.Entry<Pattern, String> words : WORDS.entrySet()) {
            Matcher matcher = words.getKey().matcher(sentence);
            if (matcher.matches()) {
                return matcher.replaceFirst(words.getValue());
            }
        }
        return "is invalid: " + sentence.replace("'", "");
    }
}
