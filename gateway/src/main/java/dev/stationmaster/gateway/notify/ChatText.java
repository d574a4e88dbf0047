package dev.stationmaster.gateway.notify;

import java.util.regex.Pattern;

/// Keeps users' text from becoming mentions, links or formatting in Slack, Mattermost and Rocket.Chat.
///
/// The three share no escape syntax (Slack shows a backslash literally), so markup is split with a zero-width space.
final class ChatText {
    /// Line breaks, other control characters, and bidirectional overrides.
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]+");

    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");
    /// The start of `@name`, `<!here>`, `[text](url)`, `scheme://` and `www.`.
    private static final Pattern MARKUP = Pattern.compile("(?i)@|<(?=\\S)|](?=[(:])|:(?=//)|www(?=\\.)");

    private ChatText() {}

    /// One line of well-formed text without mentions or links.
    static String inert(String text) {
        return MARKUP.matcher(singleLine(text)).replaceAll("$0\u200b");
    }

    static String singleLine(String text) {
        return UNPAIRED_SURROGATE
                .matcher(CONTROLS.matcher(text).replaceAll(" "))
                .replaceAll("\ufffd");
    }

    /// [#inert], with the three characters escaped that Slack's format reserves.
    static String forSlack(String text) {
        return inert(text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }

    /// A code span, inside which nothing is formatted.
    static String code(String text) {
        return "`" + text.replace('`', '\'') + "`";
    }

    /// At most `lengthMax` UTF-16 units of the text, never ending inside a surrogate pair.
    static String truncate(String text, int lengthMax) {
        if (text.length() <= lengthMax) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(lengthMax - 1)) ? lengthMax - 1 : lengthMax);
    }
}
