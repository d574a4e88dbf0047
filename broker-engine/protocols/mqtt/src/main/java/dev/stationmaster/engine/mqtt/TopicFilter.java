package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.KeyFilter;
import io.netty.buffer.ByteBufUtil;

/// A valid topic filter.
///
/// @param shareName `""` unless it is a shared subscription
/// @param pattern without `$share/<name>/`
record TopicFilter(String shareName, String pattern) {
    private static final String SHARE_PREFIX = "$share/";

    /// @throws MqttException if it is invalid or not supported
    static TopicFilter parse(String text) {
        TopicFilter filter = text.startsWith(SHARE_PREFIX) ? parseShared(text) : new TopicFilter("", text);
        String problem = TopicNames.problem(filter.pattern);
        if (!problem.isEmpty()) {
            throw invalid(problem);
        }
        if (filter.pattern.isEmpty()) {
            throw invalid("topic filter is empty");
        }
        String[] levels = filter.pattern.split("/", -1);
        for (int i = 0; i < levels.length; i++) {
            boolean isWildcard = levels[i].equals("+") || (levels[i].equals("#") && i == levels.length - 1);
            if (!isWildcard && (levels[i].contains("+") || levels[i].contains("#"))) {
                throw invalid("a wildcard must be a whole level, and # the last one: " + filter.pattern);
            }
        }

        return filter;
    }

    private static TopicFilter parseShared(String text) {
        int slash = text.indexOf('/', SHARE_PREFIX.length());
        String name = slash < 0 ? "" : text.substring(SHARE_PREFIX.length(), slash);
        if (!TopicNames.isName(name) || ByteBufUtil.utf8Bytes(name) > MqttLimits.CLIENT_ID_BYTES) {
            throw invalid("expected $share/<name>/<filter>, with a name of 1 to " + MqttLimits.CLIENT_ID_BYTES
                    + " bytes without wildcards");
        }
        return new TopicFilter(name, text.substring(slash + 1));
    }

    private static MqttException invalid(String message) {
        return new MqttException(ReasonCode.TOPIC_FILTER_INVALID, message);
    }

    /// As the client wrote it.
    String text() {
        return isShared() ? SHARE_PREFIX + shareName + "/" + pattern : pattern;
    }

    boolean isShared() {
        return !shareName.isEmpty();
    }

    boolean beginsWithWildcard() {
        return pattern.charAt(0) == '+' || pattern.charAt(0) == '#';
    }

    /// Whether its first level matches the station's name.
    boolean concerns(String station) {
        return beginsWithWildcard() || firstLevel().equals(station);
    }

    String firstLevel() {
        return pattern.substring(0, levelEnd(pattern, 0));
    }

    /// What it selects in a station that its first level matches.
    KeyFilter keysAfterFirstLevel() {
        int slash = pattern.indexOf('/');
        if (slash >= 0) {
            return KeyFilter.of(pattern.substring(slash + 1));
        }
        return pattern.equals("#") ? KeyFilter.ALL : KeyFilter.WITHOUT_KEY;
    }

    /// A filter that matches what either does: their common first levels, followed by `#`.
    TopicFilter widenedTo(TopicFilter other) {
        int common = 0;
        for (int end = pattern.indexOf('/');
                end >= 0 && pattern.regionMatches(0, other.pattern, 0, end + 1);
                end = pattern.indexOf('/', common)) {
            common = end + 1;
        }
        return new TopicFilter("", pattern.substring(0, common) + "#");
    }

    boolean matches(String topic) {
        if (topic.startsWith("$") && beginsWithWildcard()) {
            return false;
        }
        int patternAt = 0;
        int topicAt = 0;
        while (patternAt <= pattern.length()) {
            if (pattern.startsWith("#", patternAt)) {
                return true;
            }
            if (topicAt > topic.length()) {
                return false;
            }
            int patternEnd = levelEnd(pattern, patternAt);
            int topicEnd = levelEnd(topic, topicAt);
            int length = patternEnd - patternAt;
            if (!pattern.startsWith("+", patternAt)
                    && !(length == topicEnd - topicAt && pattern.regionMatches(patternAt, topic, topicAt, length))) {
                return false;
            }
            patternAt = patternEnd + 1;
            topicAt = topicEnd + 1;
        }
        return topicAt > topic.length();
    }

    private static int levelEnd(String text, int from) {
        int slash = text.indexOf('/', from);
        return slash < 0 ? text.length() : slash;
    }
}
