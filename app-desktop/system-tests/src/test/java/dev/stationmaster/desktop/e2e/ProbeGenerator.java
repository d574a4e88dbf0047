package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.ProbeMessage.PREFIX;
import static dev.stationmaster.desktop.e2e.ProbeMessage.text;
import static dev.stationmaster.desktop.e2e.ProbeMessage.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/// Generates keys and messages from a seed, each as arbitrary as the way of sending it allows.
final class ProbeGenerator {
    /// What one part of a message may contain. Each includes those before it.
    enum Alphabet {
        ASCII,
        /// Unicode without control characters.
        PRINTABLE,
        UNICODE,
        BYTES
    }

    static final String JSON_START = "{\"probe\":";

    private static final List<String> AWKWARD = List.of(
            "\\u0000", "\\", "\"", "'", "%41", "+", "&", ";", "=", ":", " ", "@", "à", "Å", "e\u0301", "\u00a0",
            "\u2028", "\u202e", "\ufeff", "💩");
    private static final List<String> CONTROLS = List.of("\0", "\t", "\u001b", "\u007f", "\u0085", "\f");

    /// A lone continuation byte, ISO-8859-1, an encoded surrogate, an overlong NUL, a truncated character.
    private static final List<String> INVALID_UTF8 =
            List.of("\u0080", "\u00fc", "\u00ed\u00a0\u0080", "\u00c0\u0080", "\u00f0\u009f");

    /// Clients trim header values, each by its own idea of white space.
    private static final Pattern TRIMMABLE = Pattern.compile("[\\x00-\\x20\\p{Z}\ufeff]");

    private final Random random;
    private int messageCount;

    ProbeGenerator(long seed) {
        this.random = new Random(seed);
    }

    String key() {
        return text(untrimmable(bytes(Alphabet.PRINTABLE) + utf8(codePoint())));
    }

    /// Every third payload is JSON. All payloads differ.
    ProbeMessage message(Alphabet names, Alphabet values, boolean repeatsNames, Alphabet payloads) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            String name = PREFIX + i + bytes(names).replaceAll("[:= ]", "");
            headers.add(Map.entry(name, untrimmable(bytes(values))));
            if (repeatsNames && random.nextBoolean()) {
                headers.add(Map.entry(name, untrimmable(bytes(values))));
            }
        }
        int number = messageCount++;
        String payload = number % 3 == 0
                ? JSON_START + utf8(Product.JSON.writeValueAsString(number + "/" + text(bytes(Alphabet.UNICODE)))) + "}"
                : bytes(payloads) + "\r\n" + number + "\n" + bytes(payloads);
        return new ProbeMessage(headers, payload);
    }

    private static String untrimmable(String bytes) {
        String text = text(bytes);
        boolean isTrimmable = !text.isEmpty()
                && (TRIMMABLE.matcher(text).lookingAt()
                        || TRIMMABLE.matcher(text.substring(text.length() - 1)).matches());
        return isTrimmable ? "<" + bytes + ">" : bytes;
    }

    /// Without CR and LF.
    private String bytes(Alphabet alphabet) {
        List<Alphabet> subsets = List.copyOf(EnumSet.range(Alphabet.ASCII, alphabet));
        StringBuilder bytes = new StringBuilder();
        for (int i = random.nextInt(10); i > 0; i--) {
            bytes.append(
                    switch (pick(subsets)) {
                        case ASCII -> Character.toString(random.nextInt('a', 'z' + 1));
                        case PRINTABLE -> utf8(random.nextBoolean() ? pick(AWKWARD) : codePoint());
                        case UNICODE -> utf8(random.nextBoolean() ? pick(CONTROLS) : codePoint());
                        case BYTES -> random.nextBoolean() ? pick(INVALID_UTF8) : randomBytes();
                    });
        }
        return bytes.toString();
    }

    /// Of two, three or four bytes in UTF-8.
    private String codePoint() {
        return Character.toString(
                switch (random.nextInt(3)) {
                    case 0 -> random.nextInt(0xA0, 0x800);
                    case 1 -> random.nextInt(0x800, Character.MIN_SURROGATE);
                    default -> random.nextInt(Character.MIN_SUPPLEMENTARY_CODE_POINT, Character.MAX_CODE_POINT + 1);
                });
    }

    private String randomBytes() {
        byte[] bytes = new byte[random.nextInt(1, 8)];
        random.nextBytes(bytes);
        return new String(bytes, ISO_8859_1).replaceAll("[\r\n]", "");
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
