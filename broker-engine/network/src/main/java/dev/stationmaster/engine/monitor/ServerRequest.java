package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.protocol.ServerInfo;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/// A request on `$SYS.REQ.SERVER.<id>.<kind>`, where the id `PING` addresses every server.
///
/// @param kind such as `VARZ`
/// @param options the JSON body; an empty object for an empty one
record ServerRequest(String target, String kind, JsonNode options) {
    static final String PREFIX = "$SYS.REQ.SERVER.";
    static final String EVERY_SERVER = "PING";

    /// Options whose HTTP parameter has another name.
    private static final Map<String, String> PARAMETERS = Map.of(
            "subscriptions",
            "subs",
            "consumer",
            "consumers",
            "account",
            "acc",
            "leader_only",
            "leader-only",
            "stream_leader_only",
            "stream-leader-only");

    private static final Map<String, String> CONNECTION_STATES = Map.of("0", "open", "1", "closed", "2", "all");

    /// @param address the subject after [#PREFIX]
    static ServerRequest parse(String address, byte[] body) {
        String[] tokens = address.split("\\.", 2);
        JsonNode options;
        try {
            options = body.length == 0
                    ? JsonNodeFactory.instance.objectNode()
                    : JsonMapper.shared().readTree(body);
        } catch (JacksonException _) {
            options = MissingNode.getInstance();
        }
        return new ServerRequest(tokens[0], tokens.length == 1 ? "STATSZ" : tokens[1], options);
    }

    boolean hasValidBody() {
        return options.isObject() || options.isNull();
    }

    /// Whether the subject and the filters in the body select this server. Servers have no tags.
    boolean selects(ServerInfo server) {
        String domain = options.path("domain").asString("");
        return (target.equals(EVERY_SERVER) || target.equals(server.serverId()))
                && matches("server_name", server.serverName())
                && matches("host", server.host())
                && matches("cluster", server.cluster())
                && (domain.isEmpty() || domain.equals(server.domain()))
                && options.path("tags").isEmpty();
    }

    private boolean matches(String filter, String actual) {
        String wanted = options.path(filter).asString("");
        return wanted.isEmpty()
                || (options.path("exact_match").asBoolean(false) ? actual.equals(wanted) : actual.contains(wanted));
    }

    /// The options as parameters of the HTTP page.
    Query query() {
        Map<String, String> parameters = new HashMap<>();
        options.properties().forEach(option -> {
            String name = kind.equals("HEALTHZ")
                    ? option.getKey()
                    : PARAMETERS.getOrDefault(option.getKey(), option.getKey());
            JsonNode value = option.getValue();
            parameters.put(name, value.isContainer() ? value.toString() : value.isNull() ? "" : value.asString());
        });
        parameters.computeIfPresent("state", (_, state) -> CONNECTION_STATES.getOrDefault(state, state));
        if (options.path("subscriptions_detail").asBoolean(false)) {
            parameters.put("subs", "detail");
        }
        return new Query(parameters);
    }
}
