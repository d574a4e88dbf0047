package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.SchemaLimits;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/// Why a text is no JSON, in a few words. Jackson's own speak of character codes and of its settings.
final class SyntaxComplaint {
    private static final Pattern CHARACTER =
            Pattern.compile("^(?:Unexpected|Illegal) character \\('(.)'.*", Pattern.DOTALL);
    private static final Pattern TOKEN =
            Pattern.compile("^(?:Unrecognized|Non-standard) token '(.*?)'.*", Pattern.DOTALL);

    private SyntaxComplaint() {}

    static String of(JacksonException e) {
        String text = e.getOriginalMessage();
        Matcher character = CHARACTER.matcher(text);
        if (character.matches()) {
            boolean isAfterComma = text.contains("to start property name")
                    && !character.group(1).equals(",");
            return isAfterComma && "}'".contains(character.group(1))
                    ? "expected a double-quoted property name, found " + character.group(1)
                    : "unexpected character " + character.group(1);
        }
        Matcher token = TOKEN.matcher(text);
        if (token.matches()) {
            return "unexpected token " + Values.cut(token.group(1));
        }
        if (e instanceof UnexpectedEndOfInputException) {
            return "unexpected end of input";
        }
        if (e instanceof StreamConstraintsException) {
            return SchemaLimits.describeJsonLimit(text);
        }
        String first = text.split("[:(\\n]", 2)[0].strip();
        return Values.cut(first.substring(0, 1).toLowerCase(Locale.ROOT) + first.substring(1));
    }
}
