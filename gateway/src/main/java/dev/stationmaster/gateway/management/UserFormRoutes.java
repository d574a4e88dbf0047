package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.UserForm;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.http.Handler;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.User;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// `/api/usermgmt/*`: users as older clients manage them.
public final class UserFormRoutes {
    private static final Response DONE = json(new AnswerForms.Done());

    private final UserAdmin admin;
    private final String token;

    /// @param token the cluster's connection token, `""` for none
    public UserFormRoutes(UserAdmin admin, String token) {
        this.admin = admin;
        this.token = token;
    }

    public void addTo(Router router) {
        router.add(Route.post("/api/usermgmt/addUser", requiring(this::add, "username", "user_type"))
                        .says("Create a user")
                        .takes(UserForm.Add.class)
                        .answers(UserForm.class)
                        .refuses(400, 406))
                .add(Route.get("/api/usermgmt/getAllUsers", _ -> json(all()))
                        .says("List users, grouped by type")
                        .answers(UserForm.All.class))
                .add(Route.get("/api/usermgmt/getApplicationUsers", _ -> json(all().applicationUsers()))
                        .says("List application users")
                        .answers(UserForm[].class))
                .add(Route.delete("/api/usermgmt/removeUser", requiring(this::remove, "username"))
                        .says("Delete a user")
                        .takes(UserForm.Remove.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.put("/api/usermgmt/changePassword", requiring(this::setPassword, "username", "password"))
                        .says("Change the password of a user")
                        .takes(RequestForms.Login.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.put("/api/usermgmt/updatePermissions", requiring(this::setRole, "username"))
                        .says("Set the role of a user; omitting all lists removes the role, which grants full access")
                        .takes(UserForm.Update.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406));
    }

    private static Handler requiring(Handler handler, String... fields) {
        return request -> {
            List<Map<String, String>> missing = Stream.of(fields)
                    .filter(field -> text(request, field).isEmpty())
                    .map(field -> Map.of("field", field, "reason", "required"))
                    .toList();
            return missing.isEmpty()
                    ? handler.handle(request)
                    : Response.json(400, Json.bytes(Map.of("message", missing)));
        };
    }

    private UserForm.All all() {
        return UserForm.All.of(admin.all());
    }

    private Response add(Request request) throws InterruptedException {
        String password = text(request, "password");
        UserRequest.Done done = admin.add(
                new UserRequest(
                        text(request, "username"),
                        kind(lower(request, "user_type")),
                        password.isEmpty() ? null : password,
                        role(request).orElse(null),
                        null),
                new User.Profile(
                        lower(request, "full_name"),
                        lower(request, "team"),
                        lower(request, "position"),
                        request.caller(Caller.class).username(),
                        lower(request, "description")));
        User user = admin.get(done.name());
        boolean byToken = !token.isEmpty() && user.type() == User.UserType.APPLICATION;
        return json(UserForm.of(user, byToken ? token : Objects.requireNonNullElse(done.password(), "")));
    }

    private static UserKind kind(String word) {
        return switch (word) {
            case "application" -> UserKind.APPLICATION;
            case "management" -> UserKind.MANAGEMENT;
            default ->
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-USER-REFUSED",
                        "user_type is \"" + word + "\" (expected: application or management)");
        };
    }

    private Response remove(Request request) throws InterruptedException {
        admin.remove(text(request, "username"), request.caller(Caller.class).username());
        return DONE;
    }

    private Response setPassword(Request request) throws InterruptedException {
        admin.setPassword(text(request, "username"), new UserRequest.Password(text(request, "password")));
        return DONE;
    }

    private Response setRole(Request request) throws InterruptedException {
        admin.setRole(text(request, "username"), role(request));
        return DONE;
    }

    private static Optional<Role> role(Request request) {
        return Bodies.read(request, UserForm.Patterns.class).role();
    }

    private static String lower(Request request, String field) {
        return text(request, field).toLowerCase(Locale.ROOT);
    }

    private static String text(Request request, String field) {
        return Bodies.text(Bodies.object(request), field);
    }
}
