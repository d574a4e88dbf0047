package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.auth.SubjectPermissions;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.protocol.ServerInfo;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.Connection;
import dev.stationmaster.engine.session.Session;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Builds this server's responses to `$SYS` requests; [SystemRequests] decides who may send them. Thread-safe.
final class SystemResponder {
    private static final Logger LOG = LoggerFactory.getLogger(SystemResponder.class);
    private static final int REQUESTS_MAX = 32;
    private static final Set<String> PAGES =
            Set.of("VARZ", "CONNZ", "ROUTEZ", "GATEWAYZ", "LEAFZ", "SUBSZ", "ACCOUNTZ", "JSZ", "RAFTZ", "HEALTHZ");
    private static final byte[] NO_RESPONSE = {};

    /// The capability bit for JetStream in `server.flags`.
    private static final int JETSTREAM_FLAG = 1;

    private final JsonPages pages;
    private final MonitorSources sources;
    private final Semaphore inProgress = new Semaphore(REQUESTS_MAX);
    private final AtomicLong sequence = new AtomicLong();

    SystemResponder(JsonPages pages) {
        this.pages = pages;
        this.sources = pages.sources();
    }

    /// Completes with the response, or with no bytes if the request is not for this server. Does not block.
    ///
    /// @param address the subject after `$SYS.REQ.SERVER.`
    CompletableFuture<byte[]> respond(String address, byte[] body) {
        if (!inProgress.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    bytes(error(503, "Too many concurrent requests; try again later")));
        }
        return CompletableFuture.supplyAsync(
                        () -> respondNow(address, body), Thread.ofVirtual().name("system request")::start)
                .whenComplete((_, _) -> inProgress.release());
    }

    private byte[] respondNow(String address, byte[] body) {
        try {
            ServerRequest request = ServerRequest.parse(address, body);
            return request.selects(sources.clients().tcpInfo()) ? bytes(handle(request)) : NO_RESPONSE;
        } catch (JsonPages.NotMetaLeader _) {
            return NO_RESPONSE;
        } catch (Query.BadParameter e) {
            return bytes(error(400, String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            LOG.error("Failed to handle request {}{}", ServerRequest.PREFIX, address, e);
            return bytes(error(500, "Internal error; see the node log"));
        }
    }

    private ObjectNode handle(ServerRequest request) {
        if (!request.hasValidBody()) {
            return error(400, "The request body is not a valid JSON object");
        }
        return switch (request.kind()) {
            case "STATSZ" ->
                envelope().set("statsz", ServerStats.of(page("VARZ", request).json(), sources));
            case "IDZ" -> server().retain("name", "host", "id");
            case "KICK" -> kick(request);
            case "HEALTHZ" -> {
                Page.Answer health = page("HEALTHZ", request);
                yield envelope().set("data", health.json().put("status_code", health.status()));
            }
            default ->
                PAGES.contains(request.kind())
                        ? envelope().set("data", page(request.kind(), request).json())
                        : error(501, "Request " + request.kind() + " is not supported");
        };
    }

    private Page.Answer page(String kind, ServerRequest request) {
        return pages.page("/" + kind.toLowerCase(Locale.ROOT)).orElseThrow().answer(request.query());
    }

    private ObjectNode kick(ServerRequest request) {
        if (request.target().equals(ServerRequest.EVERY_SERVER)) {
            return error(400, "KICK requires a server id, because each server numbers its own connections");
        }
        long clientId = request.query().clientId("cid");
        Connection session = sources.sessions().connection(clientId);
        if (session == null) {
            return error(404, "connection " + clientId + " not found");
        }
        session.end(ClosedReason.KICKED, "");
        return envelope();
    }

    /// The response to `$SYS.REQ.USER.INFO`.
    byte[] userInfo(ClientIdentity client, String account) {
        ObjectNode json = envelope();
        ObjectNode data = json.putObject("data").put("user", client.user()).put("account", account);
        Session session = sources.sessions().session(client.clientId());
        if (session != null && session.permissions() instanceof SubjectPermissions rules) {
            ObjectNode permissions = data.putObject("permissions");
            putRules(permissions.putObject("publish"), rules.publishAllow(), rules.publishDeny());
            putRules(permissions.putObject("subscribe"), rules.subscribeAllow(), rules.subscribeDeny());
            rules.responses()
                    .ifPresent(responses -> permissions
                            .putObject("responses")
                            .put("max", responses.messages())
                            .put("ttl", responses.expiry().toNanos()));
        }
        return bytes(json);
    }

    private static void putRules(ObjectNode json, List<String> allow, List<String> deny) {
        OptionalFields.put(json, "allow", allow);
        OptionalFields.put(json, "deny", deny);
    }

    private ObjectNode error(int code, String description) {
        ObjectNode json = envelope();
        json.putObject("error").put("code", code).put("description", description);
        return json;
    }

    private ObjectNode envelope() {
        return JsonNodeFactory.instance.objectNode().set("server", server());
    }

    private ObjectNode server() {
        ServerInfo info = sources.clients().tcpInfo();
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("name", info.serverName())
                .put("host", info.host())
                .put("id", info.serverId());
        OptionalFields.put(json, "cluster", info.cluster());
        OptionalFields.put(json, "domain", info.domain());
        json.put("ver", info.version())
                .put("jetstream", info.jetstream())
                .put("flags", info.jetstream() ? JETSTREAM_FLAG : 0);
        return json.put("seq", sequence.incrementAndGet())
                .put("time", Instant.now().toString());
    }

    private static byte[] bytes(ObjectNode json) {
        return JsonMapper.shared().writeValueAsBytes(json);
    }
}
