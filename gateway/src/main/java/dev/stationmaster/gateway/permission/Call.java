package dev.stationmaster.gateway.permission;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.http.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// One request with the rights of its caller: the words that [Rules] are written in. Each demand throws a
/// [Refusal] `FORBIDDEN` when it is not met. Confined to the thread of the call.
final class Call {
    /// What a request means that names no station.
    static final String ALL = "";

    /// Of a member that is there twice, a handler might read the other one.
    private static final ObjectReader READER =
            Json.mapper().reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final Request request;
    private final Rights rights;
    private @Nullable JsonNode body;

    Call(Request request, Rights rights) {
        this.request = request;
        this.rights = rights;
    }

    /// The same caller, as if he had sent this.
    Call withBody(Object other) {
        Call call = new Call(request, rights);
        call.body = Json.mapper().valueToTree(other);
        return call;
    }

    Rights rights() {
        return rights;
    }

    String path(String name) {
        return request.pathValue(name);
    }

    /// `""` when absent.
    String query(String name) {
        return request.query(name).orElse("");
    }

    JsonNode member(String name) {
        if (body == null) {
            body = READER.readTree(request.body());
        }
        return body.path(name);
    }

    /// `""` when absent.
    String text(String member) {
        return member(member).stringValue("");
    }

    List<String> texts(String member) {
        return member(member).valueStream().map(item -> item.asString("")).toList();
    }

    void reads(String station) {
        demand(rights.mayRead(station), "read " + (station.equals(ALL) ? "all stations" : station));
    }

    void writes(String name) {
        demand(rights.mayWrite(name), "write to " + (name.equals(ALL) ? "all stations" : name));
    }

    void manages() {
        demand(rights.manages(), "manage the cluster, which requires a user without a role");
    }

    void demand(boolean isMet, String what) {
        if (!isMet) {
            throw Refusal.forbidden("User " + rights.user() + " is not allowed to " + what);
        }
    }
}
