package dev.stationmaster.engine.schema.json;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Set;

/// Translates the names in ECMA-262's `\p{...}` to Java's.
final class UnicodeProperties {
    private static final Map<String, String> ALIASES = Map.ofEntries(
            entry("Letter", "L"),
            entry("Cased_Letter", "LC"),
            entry("Uppercase_Letter", "Lu"),
            entry("Lowercase_Letter", "Ll"),
            entry("Titlecase_Letter", "Lt"),
            entry("Modifier_Letter", "Lm"),
            entry("Other_Letter", "Lo"),
            entry("Mark", "M"),
            entry("Combining_Mark", "M"),
            entry("Nonspacing_Mark", "Mn"),
            entry("Spacing_Mark", "Mc"),
            entry("Enclosing_Mark", "Me"),
            entry("Number", "N"),
            entry("Decimal_Number", "Nd"),
            entry("digit", "Nd"),
            entry("Letter_Number", "Nl"),
            entry("Other_Number", "No"),
            entry("Punctuation", "P"),
            entry("punct", "P"),
            entry("Connector_Punctuation", "Pc"),
            entry("Dash_Punctuation", "Pd"),
            entry("Open_Punctuation", "Ps"),
            entry("Close_Punctuation", "Pe"),
            entry("Initial_Punctuation", "Pi"),
            entry("Final_Punctuation", "Pf"),
            entry("Other_Punctuation", "Po"),
            entry("Symbol", "S"),
            entry("Math_Symbol", "Sm"),
            entry("Currency_Symbol", "Sc"),
            entry("Modifier_Symbol", "Sk"),
            entry("Other_Symbol", "So"),
            entry("Separator", "Z"),
            entry("Space_Separator", "Zs"),
            entry("Line_Separator", "Zl"),
            entry("Paragraph_Separator", "Zp"),
            entry("Other", "C"),
            entry("Control", "Cc"),
            entry("cntrl", "Cc"),
            entry("Format", "Cf"),
            entry("Surrogate", "Cs"),
            entry("Private_Use", "Co"),
            entry("Unassigned", "Cn"),
            entry("Any", "all"),
            entry("ASCII_Hex_Digit", "XDigit"),
            entry("AHex", "XDigit"),
            entry("space", "IsWhite_Space"));

    /// Binary properties that Java has under the same name, with the prefix `Is`.
    private static final Set<String> BINARY = Set.of(
            "Alphabetic",
            "Assigned",
            "Emoji",
            "Emoji_Component",
            "Emoji_Modifier",
            "Emoji_Modifier_Base",
            "Emoji_Presentation",
            "Extended_Pictographic",
            "Ideographic",
            "Join_Control",
            "Lowercase",
            "Noncharacter_Code_Point",
            "Uppercase",
            "White_Space");

    private UnicodeProperties() {}

    /// Other names are returned unchanged; Java reads scripts and the short names of categories as they are.
    static String toJava(String name) {
        String value = name.replaceFirst("^(?:General_Category|gc)=", "");
        return BINARY.contains(value) ? "Is" + value : ALIASES.getOrDefault(value, value);
    }
}
