package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.RequestField.body;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.UserForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Permission.SetPassword;

/// Users in the Memphis.dev API.
public final class CompatUserEndpoints {

    public static final ApiEndpoint<UserForm.Add, UserForm> CREATE = ApiEndpoint.post(
                    "/api/usermgmt/addUser", MANAGE, AuditEvent.of("user-add", "Created user {username}", "username"))
            .summary("Create a user")
            .accepts(UserForm.Add.class)
            .returns(UserForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, UserForm.All> LIST = ApiEndpoint.get("/api/usermgmt/getAllUsers", MANAGE)
            .summary("List users, grouped by type")
            .returns(UserForm.All.class);

    public static final ApiEndpoint<Void, UserForm[]> LIST_APPLICATIONS = ApiEndpoint.get(
                    "/api/usermgmt/getApplicationUsers", MANAGE)
            .summary("List application users")
            .returns(UserForm[].class);

    public static final ApiEndpoint<UserForm.Remove, AnswerForms.Done> DELETE = ApiEndpoint.delete(
                    "/api/usermgmt/removeUser",
                    MANAGE,
                    AuditEvent.of("user-remove", "Deleted user {username}", "username"))
            .summary("Delete a user")
            .accepts(UserForm.Remove.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.Login, AnswerForms.Done> SET_PASSWORD = ApiEndpoint.put(
                    "/api/usermgmt/changePassword",
                    new SetPassword(body("username")),
                    AuditEvent.of("user-password", "Changed the password of user {username}", "username"))
            .summary("Change the password of a user")
            .accepts(RequestForms.Login.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<UserForm.Update, AnswerForms.Done> SET_ROLE = ApiEndpoint.put(
                    "/api/usermgmt/updatePermissions",
                    MANAGE,
                    AuditEvent.of("user-role", "Changed the role of user {username}", "username"))
            .summary("Set the role of a user; omitting all lists removes the role, which grants full access")
            .accepts(UserForm.Update.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.Avatar, UserForm> SET_AVATAR = ApiEndpoint.put(
                    "/api/usermgmt/editAvatar",
                    AUTHENTICATED,
                    AuditEvent.of("user-avatar", "Selected avatar {avatar_id}", ""))
            .summary("Set the avatar of the current user")
            .accepts(RequestForms.Avatar.class)
            .returns(UserForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, AnswerForms.Done> SKIP_GET_STARTED = ApiEndpoint.post(
                    "/api/usermgmt/skipGetStarted",
                    AUTHENTICATED,
                    AuditEvent.of("user-get-started", "Skipped the introduction", ""))
            .summary("Stop showing the introduction to the current user")
            .returns(AnswerForms.Done.class);

    public static final ApiEndpoint<Void, AnswerForms.Done> FINISH_NEXT_STEPS = ApiEndpoint.post(
                    "/api/usermgmt/doneNextSteps", AUTHENTICATED, AuditEvent.NONE)
            .summary("Acknowledge the end of the introduction; changes nothing")
            .returns(AnswerForms.Done.class);

    private CompatUserEndpoints() {}
}
