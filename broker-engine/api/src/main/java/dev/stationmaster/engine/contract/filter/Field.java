package dev.stationmaster.engine.contract.filter;

import java.util.List;
import java.util.regex.Pattern;

/// Something of a message that can be compared.
///
/// @param path of [Kind#HEADER] its name; of [Kind#DISPOSITION] the group; of [Kind#BODY] the names on the way to it,
///     an element as `[0]`
record Field(Kind kind, List<String> path) {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$-]*");

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    enum Kind {
        SEQUENCE("sequence"),
        TIME("time"),
        SIZE("size"),
        PRODUCER("producer"),
        /// What it was published to.
        SUBJECT("subject"),
        /// The whole payload as it stands.
        TEXT("text"),
        /// The payload and the header values, which text without a field is searched in. It cannot be typed.
        CONTENT(""),
        /// What became of the message in one consumer group.
        DISPOSITION("disposition"),
        HEADER("headers"),
        BODY("body");

        final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    Field {
        path = List.copyOf(path);
    }

    static Field of(Kind kind) {
        return new Field(kind, List.of());
    }

    /// Whether a step leads to an element of an array.
    static boolean isIndex(String step) {
        return INDEX.matcher(step).matches();
    }

    boolean readsPayload() {
        return kind == Kind.BODY || kind == Kind.TEXT || kind == Kind.CONTENT;
    }

    /// As it can be typed; a field of the body without `body` where that says the same.
    @Override
    public String toString() {
        if (kind == Kind.CONTENT) {
            return Kind.TEXT.word;
        }
        if (kind == Kind.DISPOSITION) {
            return kind.word + "(" + written("", path) + ")";
        }
        return written(kind != Kind.BODY || isReserved(path.getFirst()) ? kind.word : "", path);
    }

    static String written(String begin, List<String> steps) {
        StringBuilder text = new StringBuilder(begin);
        for (String step : steps) {
            if (isIndex(step)) {
                text.append(step);
            } else {
                text.append(text.isEmpty() ? "" : ".")
                        .append(PLAIN.matcher(step).matches() ? step : Literal.quoted(step));
            }
        }
        return text.toString();
    }

    /// Whether a path that begins so names something else than a field of the body.
    private static boolean isReserved(String first) {
        if (!PLAIN.matcher(first).matches() || first.matches("(?i)and|or|not")) {
            return true;
        }
        for (Kind kind : Kind.values()) {
            if ((kind.word.equals(first) && kind != Kind.DISPOSITION) || first.equals("header")) {
                return true;
            }
        }
        return false;
    }
}
