package dev.stationmaster.gateway.topic;

/// Orders topics level by level, so that a subtree is contiguous, and numbers by value: `a`, `a/b`, `a2`, `a10`.
final class TopicOrder {
    private TopicOrder() {}

    static int compare(String one, String other) {
        int shared = Math.min(one.length(), other.length());
        int at = 0;
        while (at < shared && one.charAt(at) == other.charAt(at)) {
            at++;
        }
        int oneDigits = digits(one, at);
        int otherDigits = digits(other, at);
        boolean isInNumber = (oneDigits > 0 && otherDigits > 0) || (at > 0 && isDigit(one.charAt(at - 1)));
        return isInNumber && oneDigits != otherDigits ? oneDigits - otherDigits : rank(one, at) - rank(other, at);
    }

    private static int rank(String text, int at) {
        if (at == text.length()) {
            return -2;
        }
        return text.charAt(at) == '/' ? -1 : text.charAt(at);
    }

    private static int digits(String text, int from) {
        int at = from;
        while (at < text.length() && isDigit(text.charAt(at))) {
            at++;
        }
        return at - from;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
