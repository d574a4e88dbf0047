package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.gateway.user.UsersQuery;
import dev.stationmaster.metadata.User;
import java.util.Objects;
import java.util.Optional;

/// `/api/console/users`, and who the caller is.
public final class UserAdminRoutes {
    private final UsersQuery users;
    private final UserAdmin admin;

    public UserAdminRoutes(UsersQuery users, UserAdmin admin) {
        this.users = users;
        this.admin = admin;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/console/me", request -> json(Caller.rights(request)))
                        .says("Get the current user and their permissions")
                        .answers(Rights.class))
                .add(Route.get("/api/console/users", _ -> json(users.all()))
                        .says("List users with their roles and connections")
                        .answers(UsersView.class))
                .add(Route.post("/api/console/users", this::add)
                        .says("Create a user; a generated password is returned only once")
                        .takes(UserRequest.class)
                        .answers(UserRequest.Done.class)
                        .refuses(400, 406, 409))
                .add(Route.get("/api/console/users/{name}", request -> json(users.one(request.pathValue("name"))))
                        .says("Get a user with their role and connections")
                        .answers(UsersView.Row.class)
                        .refuses(404))
                .add(Route.delete("/api/console/users/{name}", this::remove)
                        .says("Delete a user and return the connections that were closed")
                        .answers(UsersView.Row.class)
                        .refuses(404, 406))
                .add(Route.post("/api/console/users/{name}/role", this::giveRole)
                        .says("Replace the role of a user")
                        .takes(Role.class)
                        .answers(DoneView.class)
                        .refuses(400, 404, 406))
                .add(Route.delete("/api/console/users/{name}/role", this::liftRole)
                        .says("Remove the role of a user, which grants full access")
                        .answers(DoneView.class)
                        .refuses(404, 406))
                .add(Route.post("/api/console/users/{name}/password", this::setPassword)
                        .says("Change the password of a user, which revokes their tokens and closes their connections")
                        .takes(UserRequest.Password.class)
                        .answers(UserRequest.Done.class)
                        .refuses(400, 404, 406));
    }

    private Response add(Request request) throws InterruptedException {
        UserRequest wish = Bodies.read(request, UserRequest.class);
        String by = request.caller(Caller.class).username();
        String description = Objects.requireNonNullElse(wish.description(), "");
        return json(admin.add(wish, new User.Profile("", "", "", by, description)));
    }

    private Response remove(Request request) throws InterruptedException {
        UsersView.Row before = users.one(request.pathValue("name"));
        admin.remove(before.name(), request.caller(Caller.class).username());
        return json(before);
    }

    private Response giveRole(Request request) throws InterruptedException {
        admin.setRole(request.pathValue("name"), Optional.of(Bodies.read(request, Role.class)));
        return json(DoneView.OK);
    }

    private Response liftRole(Request request) throws InterruptedException {
        admin.setRole(request.pathValue("name"), Optional.empty());
        return json(DoneView.OK);
    }

    private Response setPassword(Request request) throws InterruptedException {
        return json(admin.setPassword(request.pathValue("name"), Bodies.read(request, UserRequest.Password.class)));
    }
}
