package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.FollowView;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The messages or the dead letters of one station, and how far a [FollowQuery] has searched them.
///
/// @param position `""` at the start
/// @param reachedMillis everything newer has been searched
record FollowSource(String station, boolean isDeadLetters, String position, long reachedMillis) {
    private static final Pattern LINE = Pattern.compile("([md]) (\\S+) (\\S*) (\\d{1,19})");

    /// What one read of a source found.
    ///
    /// @param rest empty at the end of the source
    record Slice(List<FollowView.Hit> hits, long searched, List<FollowView.Gap> gaps, Optional<FollowSource> rest) {
        static Slice ending(FollowView.Gap... gaps) {
            return new Slice(List.of(), 0, List.of(gaps), Optional.empty());
        }
    }

    static FollowSource start(String station, boolean isDeadLetters) {
        return new FollowSource(station, isDeadLetters, "", Long.MAX_VALUE);
    }

    FollowSource at(String next, long millis) {
        return new FollowSource(station, isDeadLetters, next, millis);
    }

    /// The first line is a version, so that a cursor without sources is not empty.
    static String toCursor(List<FollowSource> sources) {
        String lines = sources.stream()
                .map(source -> "\n" + (source.isDeadLetters ? "d " : "m ") + source.station + " " + source.position
                        + " " + source.reachedMillis)
                .collect(Collectors.joining("", "1", ""));
        return Base64.getUrlEncoder().encodeToString(lines.getBytes(StandardCharsets.UTF_8));
    }

    /// @throws Refusal `INVALID`
    static List<FollowSource> ofCursor(String cursor) {
        String lines;
        try {
            lines = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalidCursor();
        }
        if (!lines.equals("1") && !lines.startsWith("1\n")) {
            throw invalidCursor();
        }
        return lines.lines().skip(1).map(FollowSource::parse).toList();
    }

    private static FollowSource parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw invalidCursor();
        }
        return new FollowSource(
                StationsReply.nameOf(parts.group(2)),
                parts.group(1).equals("d"),
                parts.group(3),
                Long.parseUnsignedLong(parts.group(4)));
    }

    static Refusal invalidCursor() {
        return Refusal.invalid("Field 'from' is not a cursor (expected: 'next' of the previous page, or nothing)");
    }
}
