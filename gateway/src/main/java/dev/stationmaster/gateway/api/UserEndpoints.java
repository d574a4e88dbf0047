package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Permission.SetPassword;

/// Users and roles.
public final class UserEndpoints {
    private static final String SHORT_PASSWORD = "{allowShortPassword?, allowing a short password}";

    public static final ApiEndpoint<Void, Rights> GET_CURRENT = ApiEndpoint.get("/api/console/me", AUTHENTICATED)
            .summary("Get the current user and their permissions")
            .returns(Rights.class);

    public static final ApiEndpoint<Void, UsersView> LIST = ApiEndpoint.get("/api/console/users", MANAGE)
            .summary("List users with their roles and connections")
            .returns(UsersView.class);

    public static final ApiEndpoint<UserRequest, UserRequest.Done> CREATE = ApiEndpoint.post(
                    "/api/console/users",
                    MANAGE,
                    AuditEvent.of("user-add", "Created user {name}" + SHORT_PASSWORD, "name"))
            .summary("Create a user; a generated password is returned only once")
            .accepts(UserRequest.class)
            .returns(UserRequest.Done.class)
            .errors(400, 406, 409);

    public static final ApiEndpoint<Void, UsersView.Row> GET = ApiEndpoint.get("/api/console/users/{name}", MANAGE)
            .summary("Get a user with their role and connections")
            .returns(UsersView.Row.class)
            .errors(404);

    public static final ApiEndpoint<Void, UsersView.Row> DELETE = ApiEndpoint.delete(
                    "/api/console/users/{name}", MANAGE, AuditEvent.of("user-remove", "Deleted user {name}", "name"))
            .summary("Delete a user and return the connections that were closed")
            .returns(UsersView.Row.class)
            .errors(404, 406);

    public static final ApiEndpoint<Void, UserImpact> PREVIEW_DELETE = ApiEndpoint.get(
                    "/api/console/users/{name}/impact", MANAGE)
            .summary("List the AMQP routes, schedules and MQTT sessions that stop if the user is deleted")
            .returns(UserImpact.class)
            .errors(404);

    public static final ApiEndpoint<Role, UserImpact> PREVIEW_ROLE = ApiEndpoint.post(
                    "/api/console/users/{name}/role/impact", MANAGE, AuditEvent.NONE)
            .summary("List the AMQP routes and MQTT sessions that stop if the user gets this role")
            .accepts(Role.class)
            .returns(UserImpact.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Role, DoneView> SET_ROLE = ApiEndpoint.post(
                    "/api/console/users/{name}/role",
                    MANAGE,
                    AuditEvent.of(
                            "user-role",
                            "Set the role of user {name}: allow read [{allowRead}], deny read [{denyRead}],"
                                    + " allow write [{allowWrite}], deny write [{denyWrite}]",
                            "name"))
            .summary("Replace the role of a user")
            .accepts(Role.class)
            .returns(DoneView.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, DoneView> DELETE_ROLE = ApiEndpoint.delete(
                    "/api/console/users/{name}/role",
                    MANAGE,
                    AuditEvent.of("user-role", "Removed the role of user {name}, who now has full access", "name"))
            .summary("Remove the role of a user, which grants full access")
            .returns(DoneView.class)
            .errors(404, 406);

    public static final ApiEndpoint<UserRequest.Password, UserRequest.Done> SET_PASSWORD = ApiEndpoint.post(
                    "/api/console/users/{name}/password",
                    new SetPassword(path("name")),
                    AuditEvent.of("user-password", "Changed the password of user {name}" + SHORT_PASSWORD, "name"))
            .summary("Change the password of a user, which revokes their tokens and closes their connections")
            .accepts(UserRequest.Password.class)
            .returns(UserRequest.Done.class)
            .errors(400, 404, 406);

    private UserEndpoints() {}
}
