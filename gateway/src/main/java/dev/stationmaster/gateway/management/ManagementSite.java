package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.AllowedOrigins;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.api.CompatSchemaEndpoints;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.contract.ErrorView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.http.BodyException;
import dev.stationmaster.gateway.http.CrossSite;
import dev.stationmaster.gateway.http.Head;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.http.Site;
import dev.stationmaster.gateway.http.Verdict;
import dev.stationmaster.gateway.openapi.OpenApi;
import dev.stationmaster.gateway.permission.Authorizer;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.watch.Picture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything on port 9000; errors in the shape of their half of the API.
public final class ManagementSite implements Site {
    private static final Logger log = LoggerFactory.getLogger(ManagementSite.class);
    /// The old command-line client prints the server's text only for this one.
    private static final int SHOWABLE_TO_AXIOS = 666;

    private static final Set<String> READING = Set.of("GET", "HEAD");

    private final UserLogin login;
    private final Authorizer authorizer;
    private final CrossSite crossSite;
    private final RequestAuditor audit;
    private final Supplier<Picture> picture;
    private final ApiRouter router = new ApiRouter();
    private Optional<Route> page = Optional.empty();

    public ManagementSite(
            UserLogin login,
            Authorizer authorizer,
            AllowedOrigins webPages,
            AuditTrail trail,
            Supplier<Picture> picture) {
        this.login = login;
        this.authorizer = authorizer;
        this.crossSite = new CrossSite(webPages, true);
        this.audit = new RequestAuditor(trail);
        this.picture = picture;
    }

    /// Adds routes.
    public ManagementSite with(Consumer<ApiRouter> routes) {
        routes.accept(router);
        return this;
    }

    /// What a browser gets that asks for an address which is no call, outside `/api`.
    public ManagementSite showing(ApiEndpoint<Void, Void> endpoint, ApiRouter.EndpointHandler<Void, Response> handler) {
        page = Optional.of(router.bind(endpoint, handler));
        return this;
    }

    /// Adds the OpenAPI document of all routes.
    public ManagementSite withOpenApi(String version) {
        OpenApi document =
                new OpenApi("Stationmaster management API", version, router.router(), ManagementSite::refusalForms);
        router.addRaw(ClusterEndpoints.GET_OPENAPI, _ -> document.response());
        return this;
    }

    public ApiRouter routes() {
        return router;
    }

    @Override
    public Verdict judge(Head head) {
        if (head.method().equals("OPTIONS")) {
            return new Verdict.Answered(crossSite.preflight(head, "GET,POST,PUT,DELETE,OPTIONS"));
        }
        Optional<String> foreign = crossSite.refusal(head);
        if (foreign.isPresent()) {
            return answered(Response.json(403, Json.bytes(new ErrorView("SM-ORIGIN-REFUSED", foreign.get()))), head);
        }
        Router.Match match = router.router().match(head);
        if (match instanceof Router.Match.NotFound && page.isPresent() && asksForAPage(head)) {
            return new Verdict.Admitted(page.get(), Map.of(), Optional.empty());
        }
        Optional<Object> caller = Optional.empty();
        if (!match.isOpen()) {
            caller = caller(head);
            if (caller.isEmpty()) {
                return answered(refused(Refusal.unauthorized(), head), head);
            }
        }
        return switch (match) {
            case Router.Match.Found(Route route, Map<String, String> values) ->
                new Verdict.Admitted(route, values, caller);
            case Router.Match.WrongMethod wrong ->
                answered(refusal(405, "Method not allowed").with("Allow", wrong.allow() + ", OPTIONS"), head);
            case Router.Match.NotFound _ -> answered(notFound(head), head);
        };
    }

    private Verdict answered(Response response, Head head) {
        return new Verdict.Answered(crossSite.open(response, head));
    }

    /// Empty without a good token.
    private Optional<Object> caller(Head head) {
        String[] words = head.headers().first("Authorization").orElse("").split(" ", -1);
        return words.length == 2 ? login.holderOf(words[1]).map(holder -> new Caller(holder, login)) : Optional.empty();
    }

    @Override
    public Response answer(Request request) {
        ApiEndpoint<?, ?> endpoint = router.endpointOf(request.route());
        Picture before = picture.get();
        Response response = handle(request, endpoint);
        audit.onResponse(request, endpoint, response, before);
        return crossSite.open(response, request.head());
    }

    /// Runs a GET route for the feed, with the user's current permissions. Empty for any status but 200.
    public Optional<byte[]> get(String user, String target) {
        return login.holderNamed(user)
                .flatMap(holder -> Request.internalGet(router.router(), target, new Caller(holder, login)))
                .map(request -> handle(request, router.endpointOf(request.route())))
                .flatMap(response ->
                        response.status() == 200 && response.body() instanceof Response.Body.Bytes(byte[] body)
                                ? Optional.of(body)
                                : Optional.empty());
    }

    @Override
    public Response refusal(int status, String text) {
        return Response.json(status, Json.bytes(new ErrorView("SM-HTTP-" + status, text)));
    }

    private Response handle(Request request, ApiEndpoint<?, ?> endpoint) {
        try {
            Optional<Rights> rights = request.route().access() == Route.Access.TOKEN
                    ? Optional.of(Caller.rights(request))
                    : Optional.empty();
            BodyText.check(request, endpoint);
            rights.ifPresent(caller -> authorizer.authorize(endpoint.permission(), request, caller));
            return request.route().handler().handle(request);
        } catch (FieldValidationException e) {
            return e.response();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return refusal(503, "The gateway is stopping");
        } catch (BodyException e) {
            return refusal(e.status(), e.text());
        } catch (Exception e) {
            return failed(request, endpoint, e);
        }
    }

    private Response notFound(Head head) {
        String path = head.target().path();
        return isConsole(head)
                ? Response.json(404, Json.bytes(new ErrorView("SM-ROUTE-UNKNOWN", "Endpoint not found: " + path)))
                : Response.json(404, Json.bytes(Map.of("message", "Not found")));
    }

    private Response failed(Request request, ApiEndpoint<?, ?> endpoint, Exception failure) {
        if (failure instanceof Refusal invalid
                && invalid.code().equals(SchemaAdmin.FAULT)
                && endpoint.errors().contains(CompatSchemaEndpoints.INVALID_SCHEMA)) {
            return Response.json(
                    CompatSchemaEndpoints.INVALID_SCHEMA,
                    Json.bytes(new AnswerForms.Refused(invalid.text(), invalid.code())));
        }
        Optional<Refusal> refusal = Refusals.of(failure);
        if (refusal.isPresent()) {
            return refused(refusal.get(), request.head());
        }
        log.error("{} {} failed", request.method(), request.path(), failure);
        return isConsole(request.head())
                ? Response.json(
                        500, Json.bytes(new ErrorView("SM-SERVER-ERROR", "Internal server error; see the gateway log")))
                : Response.json(500, Json.bytes(Map.of("message", "Server error")));
    }

    private static Response refused(Refusal refusal, Head head) {
        return Response.json(status(refusal.kind(), head), Json.bytes(new ErrorView(refusal.code(), refusal.text())))
                .retryAfter(refusal.retrySeconds());
    }

    private static int status(Refusal.Kind kind, Head head) {
        if (isConsole(head) || !kind.isBusiness()) {
            return kind.status();
        }
        boolean axios = head.headers().first("User-Agent").orElse("").startsWith("axios/");
        return axios ? SHOWABLE_TO_AXIOS : 406;
    }

    /// The shapes of refusals, for the site's OpenAPI document.
    private static List<Class<?>> refusalForms(Route route, int status) {
        return List.of(route.path().startsWith("/api/console/") ? ErrorView.class : AnswerForms.Refused.class);
    }

    private static boolean asksForAPage(Head head) {
        return READING.contains(head.method())
                && !head.target().parts().getFirst().equalsIgnoreCase("api");
    }

    private static boolean isConsole(Head head) {
        List<String> parts = head.target().parts();
        return parts.size() > 1
                && parts.get(0).equalsIgnoreCase("api")
                && parts.get(1).equalsIgnoreCase("console");
    }
}
