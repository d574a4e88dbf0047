package dev.stationmaster.gateway.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The routes of a site, found by method and target. The first added wins; HEAD is served by GET's route.
/// Filled at start, then immutable in use.
public final class Router {

    /// What a look-up can say.
    public sealed interface Match {
        /// @param pathValues decoded values of the route's `{names}`
        record Found(Route route, Map<String, String> pathValues) implements Match {}

        /// @param isPathOpen whether the path is everybody's with the methods that it has
        /// @param allow the methods that the path supports, as the value of an `Allow` header
        record WrongMethod(boolean isPathOpen, String allow) implements Match {}

        record NotFound() implements Match {}

        /// Whether it may be answered without a token. What has no rule may not.
        default boolean isOpen() {
            return switch (this) {
                case Found found -> found.route().access() != Route.Access.TOKEN;
                case WrongMethod wrong -> wrong.isPathOpen();
                case NotFound _ -> false;
            };
        }
    }

    private record Entry(Route route, String[] parts) {}

    private final List<Entry> entries = new ArrayList<>();

    public Router add(Route route) {
        String path = route.path();
        entries.add(new Entry(
                route, path.equals("/") ? new String[0] : path.substring(1).split("/")));
        return this;
    }

    public List<Route> routes() {
        return entries.stream().map(Entry::route).toList();
    }

    public Match match(Head head) {
        String method = head.method().equals("HEAD") ? "GET" : head.method();
        List<String> parts = head.target().parts();
        Set<String> allowed = new TreeSet<>();
        boolean isOpen = true;
        for (Entry entry : entries) {
            if (!fits(entry.parts, parts)) {
                continue;
            }
            if (entry.route.method().equals(method)) {
                return new Match.Found(entry.route, values(entry.parts, parts));
            }
            allowed.add(entry.route.method());
            isOpen &= entry.route.access() != Route.Access.TOKEN;
        }
        if (allowed.contains("GET")) {
            allowed.add("HEAD");
        }
        return allowed.isEmpty() ? new Match.NotFound() : new Match.WrongMethod(isOpen, String.join(", ", allowed));
    }

    private static boolean fits(String[] route, List<String> parts) {
        if (route.length != parts.size()) {
            return false;
        }
        for (int i = 0; i < route.length; i++) {
            if (!isName(route[i]) && !route[i].equalsIgnoreCase(parts.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, String> values(String[] route, List<String> parts) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < route.length; i++) {
            if (isName(route[i])) {
                values.put(route[i].substring(1, route[i].length() - 1), parts.get(i));
            }
        }
        return values;
    }

    private static boolean isName(String part) {
        return part.startsWith("{") && part.endsWith("}");
    }
}
