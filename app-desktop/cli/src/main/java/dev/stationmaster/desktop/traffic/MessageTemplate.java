package dev.stationmaster.desktop.traffic;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A message with gaps: `${seq}` is its number, from 1; `${uuid}` a new UUID; `${now}` the time in UTC; `${pick:a,b}`
/// one
/// of the words. All else stays as it is, byte for byte, also what looks like a gap and is none of these.
public final class MessageTemplate {
    private static final Pattern GAP = Pattern.compile("\\$\\{(?:(seq)|(uuid)|(now)|pick:([^}]*))}");

    private final String text;
    private final Clock clock;

    private MessageTemplate(String text, Clock clock) {
        this.text = text;
        this.clock = clock;
    }

    public static MessageTemplate of(byte[] message, Clock clock) {
        // In this charset each byte is one character, so that any bytes come back as they were.
        return new MessageTemplate(new String(message, StandardCharsets.ISO_8859_1), clock);
    }

    public static MessageTemplate of(String message, Clock clock) {
        return of(message.getBytes(StandardCharsets.UTF_8), clock);
    }

    public boolean hasGaps() {
        return GAP.matcher(text).find();
    }

    /// @param number of the message, for `${seq}`
    public byte[] fill(long number) {
        return GAP.matcher(text)
                .replaceAll(gap -> Matcher.quoteReplacement(value(gap, number)))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private String value(MatchResult gap, long number) {
        if (gap.group(1) != null) {
            return String.valueOf(number);
        }
        if (gap.group(2) != null) {
            return UUID.randomUUID().toString();
        }
        if (gap.group(3) != null) {
            return clock.instant().toString();
        }
        String[] words = gap.group(4).split(",", -1);
        return words[ThreadLocalRandom.current().nextInt(words.length)];
    }
}
