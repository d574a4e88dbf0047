package dev.stationmaster.desktop.feature.users;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.metadata.TopicRules;
import java.util.List;
import java.util.stream.Stream;

/// Describes what a user may do with a station or a topic.
final class AccessCheck {
    private AccessCheck() {}

    /// @param asked a topic if it contains a slash, and otherwise a station
    static String describe(Rights rights, String asked) {
        int slash = asked.indexOf('/');
        if (slash < 0) {
            String text = sentence(rights, asked, rights.mayRead(asked), rights.mayPublish(asked));
            return rights.mayPublish(asked) && !rights.mayWrite(asked) ? t("users.may.publish", text) : text;
        }
        if (asked.contains("+") || asked.contains("#")) {
            return t("users.may.wildcard");
        }
        String first = asked.substring(0, slash);
        String inDefault = ofTopic(rights, TopicRules.DEFAULT_STATION, asked);
        String inOwn = Rights.isStationName(first) ? ofTopic(rights, first, asked) : inDefault;
        String text = inOwn.equals(inDefault) ? inDefault : t("users.may.depends", first, inOwn, inDefault);
        return usesClientId(rights) ? t("users.may.client-id", text) : text;
    }

    private static String ofTopic(Rights rights, String station, String topic) {
        return sentence(rights, topic, rights.mayReadTopic(station, topic), rights.mayWriteTopic(station, topic));
    }

    private static String sentence(Rights rights, String asked, boolean reads, boolean writes) {
        String may = reads ? (writes ? "both" : "read") : (writes ? "write" : "none");
        return t("users.may." + may, rights.user(), asked);
    }

    private static boolean usesClientId(Rights rights) {
        Role role = rights.role();
        return role != null
                && Stream.of(role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite())
                        .flatMap(List::stream)
                        .anyMatch(pattern -> pattern.contains("%c"));
    }
}
