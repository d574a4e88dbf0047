package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.metadata.NamePatterns;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The names that the patterns of roles are held against. Wildcards of subjects stay in them as signs, which only the
/// `*` of a role's pattern matches: so a pattern that matches such a name matches all that the wildcards stand for.
final class RoleNames {
    static final String SERVICE_PREFIX = "$srv.";

    private RoleNames() {}

    /// `Shop#EU$2`, a partition, is `shop.eu`; the stream `ORDERS` is `orders`.
    static String ofStream(String stream) {
        int dollar = stream.indexOf('$', 1);
        return PartitionNames.external(dollar < 0 ? stream : stream.substring(0, dollar));
    }

    /// `shop#eu$2.final` is `shop.eu`, `$KV.prices.tea` is `kv_prices` as its stream, `News.EU` is `news.eu`.
    ///
    /// @return null for the broker's own subjects, and for a pattern with a wildcard in front, which includes them
    static @Nullable String ofSubject(String subject) {
        if (subject.startsWith("$KV.")) {
            return ofStream("kv_" + token(subject, 1));
        }
        if (subject.startsWith("$O.")) {
            return ofStream("obj_" + token(subject, 1));
        }
        return subject.isEmpty() || "$*>".indexOf(subject.charAt(0)) >= 0 || subject.startsWith("_SM.")
                ? null
                : ofStream(subject);
    }

    /// The stream that `$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.<stream>.…` and its like tell of, else null.
    static @Nullable String ofEvent(String subject) {
        String stream = token(subject, 5);
        return stream.isEmpty() ? null : ofStream(stream);
    }

    /// `$SRV.PING.Billing.<id>` is `$srv.billing`; `$SRV.PING`, which addresses all services, is `$srv.*`.
    static String ofService(String subject) {
        String service = token(subject, 2);
        return SERVICE_PREFIX + (service.isEmpty() ? "*" : service.toLowerCase(Locale.ROOT));
    }

    /// @param index from 0
    /// @return `""` where there are fewer
    static String token(String subject, int index) {
        int start = 0;
        for (int i = 0; i < index; i++) {
            start = subject.indexOf('.', start) + 1;
            if (start == 0) {
                return "";
            }
        }
        int end = subject.indexOf('.', start);
        return subject.substring(start, end < 0 ? subject.length() : end);
    }

    /// Whether one of the patterns may match something that a name with wildcards stands for. Errs towards yes.
    static boolean mayOverlap(List<String> patterns, String name) {
        String fixed = beginning(name);
        return fixed.length() < name.length()
                && NamePatterns.of(patterns).stream()
                        .anyMatch(pattern -> pattern.startsWith(fixed)
                                || (pattern.contains("*") && fixed.startsWith(beginning(pattern))));
    }

    private static String beginning(String pattern) {
        return pattern.split("[*>]", 2)[0];
    }
}
