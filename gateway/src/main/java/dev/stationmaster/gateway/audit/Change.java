package dev.stationmaster.gateway.audit;

import dev.stationmaster.engine.contract.StationsReply;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a call changes, in words with `{fields}` of the call: parts of its path or members of its body.
/// `{#field}` is how many a list has. Only named fields are read, so no payload and no password comes into
/// the log. Immutable.
///
/// @param action stable word for programs
/// @param target one field; where it is a list, each of its items is an entry
/// @param isOfStation whether the target is a station that goes on to exist, and shows the entry on its page
/// @param unless name of the flag by which a caller says that nothing shall happen, `""` for none
public record Change(String action, String message, String target, boolean isOfStation, String unless) {
    private static final Pattern FIELD = Pattern.compile("\\{(#?)([A-Za-z_]+)}");
    private static final int VALUE_LENGTH_MAX = 100;

    /// One target, with the sentence about it.
    record Told(String action, String message, String target, String station) {}

    static Change of(String action, String message, String target) {
        return new Change(action, message, target, false, "");
    }

    static Change ofStation(String action, String message, String target) {
        return new Change(action, message, target, true, "");
    }

    /// The same, but a call with this field set to true changes nothing.
    Change unless(String flag) {
        return new Change(action, message, target, isOfStation, flag);
    }

    /// Nothing where the call changed nothing.
    ///
    /// @param fields values of a field of the call, none where it has no such field
    List<Told> tell(Function<String, List<String>> fields) {
        if (!unless.isEmpty() && fields.apply(unless).contains("true")) {
            return List.of();
        }
        List<String> targets = target.isEmpty() ? List.of("") : fields.apply(target);
        return (targets.isEmpty() ? List.of("") : targets)
                .stream().map(one -> tell(shortened(one), fields)).toList();
    }

    private Told tell(String one, Function<String, List<String>> fields) {
        Function<MatchResult, String> value = field -> {
            if (field.group(2).equals(target) && field.group(1).isEmpty()) {
                return one;
            }
            List<String> values = fields.apply(field.group(2));
            return field.group(1).isEmpty() ? shortened(String.join(", ", values)) : String.valueOf(values.size());
        };
        return new Told(fill(action, value), fill(message, value), one, isOfStation ? StationsReply.nameOf(one) : "");
    }

    private static String fill(String text, Function<MatchResult, String> value) {
        return FIELD.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value.apply(found)));
    }

    private static String shortened(String value) {
        return value.length() <= VALUE_LENGTH_MAX ? value : value.substring(0, VALUE_LENGTH_MAX) + "…";
    }
}
