package dev.stationmaster.engine.config;

import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// `permissions: {publish, subscribe, allow_responses}`. The first two are `{allow, deny}` or just the allow list.
final class PermissionSection {
    private record Rule(List<String> allow, List<String> deny) {}

    private enum Entries {
        SUBJECTS,
        SUBJECTS_WITH_QUEUES
    }

    private PermissionSection() {}

    /// @param defaults apply if the setting is absent
    static Rights read(Setting setting, Rights defaults) {
        if (!setting.isPresent()) {
            return defaults;
        }
        Section section = setting.strictSection();
        Rule publish = rule(section.get("publish", "pub", "import"), Entries.SUBJECTS);
        Rule subscribe = rule(section.get("subscribe", "sub", "export"), Entries.SUBJECTS_WITH_QUEUES);
        Setting responses = section.get("allow_responses", "publish_allow_responses");
        int responsesMax;
        Duration expiry = Duration.ZERO;
        if (responses.isMap()) {
            Section limits = responses.strictSection();
            responsesMax = limits.get("max", "max_msgs", "max_messages", "max_responses")
                    .integer(-1, Integer.MAX_VALUE)
                    .filter(max -> max != 0)
                    .orElse(1);
            expiry = limits.get("expires", "expiration", "ttl").duration().orElse(Duration.ZERO);
        } else {
            responsesMax = responses.flag() ? 1 : 0;
        }
        return new Rights(publish.allow, publish.deny, subscribe.allow, subscribe.deny, responsesMax, expiry);
    }

    /// One subject or a list of them; wildcards are allowed.
    static List<String> subjects(Setting setting) {
        return entries(setting, Entries.SUBJECTS);
    }

    private static Rule rule(Setting setting, Entries kind) {
        Setting allow = setting;
        List<String> denied = List.of();
        if (setting.isMap()) {
            Section section = setting.strictSection();
            allow = section.get("allow");
            denied = entries(section.get("deny"), kind);
        }
        List<String> allowed = entries(allow, kind);
        if (allow.isPresent() && allowed.isEmpty() && denied.isEmpty()) {
            allow.warn("is empty, which allows all subjects; to allow none, use deny: \">\"");
        }
        return new Rule(allowed, denied);
    }

    private static List<String> entries(Setting setting, Entries kind) {
        List<String> entries = new ArrayList<>();
        for (Setting element : setting.oneOrMore()) {
            String[] parts = element.text().strip().split("\\s+", -1);
            if (parts.length > (kind == Entries.SUBJECTS ? 1 : 2) || !SubjectPattern.isValidPattern(parts[0])) {
                element.mustBe("a valid subject");
            }
            entries.add(String.join(" ", parts));
        }
        return entries;
    }
}
