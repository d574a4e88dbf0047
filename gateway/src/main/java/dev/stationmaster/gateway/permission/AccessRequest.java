package dev.stationmaster.gateway.permission;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.endpoint.RequestField;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.metadata.TopicRules;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// A request with the rights of its caller. Each `require` method throws a `FORBIDDEN` [Refusal] if the caller lacks
/// the permission. Confined to the request's thread.
final class AccessRequest {
    /// Stands for all stations in a request that names none.
    static final String ALL = "";

    /// Rejects duplicate members, because a handler might read the other one.
    private static final ObjectReader READER =
            Json.mapper().reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final Request request;
    private final Rights rights;
    private @Nullable JsonNode body;

    AccessRequest(Request request, Rights rights) {
        this.request = request;
        this.rights = rights;
    }

    /// The same caller with another body.
    AccessRequest withBody(Object other) {
        AccessRequest access = new AccessRequest(request, rights);
        access.body = Json.mapper().valueToTree(other);
        return access;
    }

    Rights rights() {
        return rights;
    }

    /// One value, `""` if it is absent, unless the field is an array.
    List<String> values(RequestField field) {
        return switch (field.location()) {
            case PATH -> List.of(request.pathValue(field.name()));
            case QUERY -> List.of(request.query(field.name()).orElse(""));
            case BODY -> List.of(text(field.name()));
            case BODY_ARRAY ->
                member(field.name())
                        .valueStream()
                        .map(item -> item.at(field.itemPointer()).asString(""))
                        .toList();
        };
    }

    String value(RequestField field) {
        return names(field).getFirst();
    }

    /// The values of the field, or [#ALL] if it has none.
    List<String> names(RequestField field) {
        return orAll(values(field));
    }

    static List<String> orAll(List<String> names) {
        return names.isEmpty() ? List.of(ALL) : names;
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

    void requireRead(String station) {
        require(rights.mayRead(station), "read " + describe(station, Role::denyRead));
    }

    void requireWrite(String name) {
        requirePublish(name);
        require(rights.mayWrite(name), "create, change or delete " + describe(name, Role::denyWrite));
    }

    void requirePublish(String name) {
        require(rights.mayPublish(name), "write to " + describe(name, Role::denyWrite));
    }

    private String describe(String name, Function<Role, List<String>> denied) {
        if (name.equals(ALL)) {
            return "all stations";
        }
        Role role = rights.role();
        return role == null
                ? name
                : name + TopicRules.explainClosed(denied.apply(role), rights.user(), name.toLowerCase(Locale.ROOT));
    }

    void requireManage() {
        require(rights.manages(), "manage the cluster, which requires a user without a role");
    }

    void require(boolean isAllowed, String action) {
        if (!isAllowed) {
            throw Refusal.forbidden("User " + rights.user() + " is not allowed to " + action);
        }
    }
}
