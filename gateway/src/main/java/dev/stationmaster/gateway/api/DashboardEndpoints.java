package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.PUBLIC;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.LiveView;
import dev.stationmaster.gateway.contract.OverviewView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.Parameter;

/// The dashboard, and the data that only it uses.
public final class DashboardEndpoints {
    public static final Parameter.Text VERSION =
            Parameter.text("version").means("Version hash from the dashboard page");
    public static final Parameter.Text FILE = Parameter.text("file");

    public static final ApiEndpoint<Void, Void> GET_PAGE = page("/");

    /// Any other path outside `/api` that a browser requests. Not part of the OpenAPI document.
    public static final ApiEndpoint<Void, Void> GET_FALLBACK_PAGE = page("/{address}");

    public static final ApiEndpoint<Void, Void> GET_FILE = ApiEndpoint.get("/web/{version}/{file}", PUBLIC)
            .summary("Get a static file of the dashboard")
            .parameters(VERSION, FILE)
            .produces("text/javascript", "text/css", "image/svg+xml", "font/woff2")
            .errors(404);

    public static final ApiEndpoint<Void, LiveView> GET_LIVE = ApiEndpoint.get("/live.json", PUBLIC)
            .summary("Get node and station counts and total message rates; requires no login")
            .returns(LiveView.class);

    public static final ApiEndpoint<Void, OverviewView> GET_OVERVIEW = ApiEndpoint.get(
                    "/api/console/overview", AUTHENTICATED)
            .summary("Get the cluster overview")
            .returns(OverviewView.class);

    private DashboardEndpoints() {}

    private static ApiEndpoint<Void, Void> page(String path) {
        return ApiEndpoint.get(path, PUBLIC).summary("Get the dashboard page").produces("text/html");
    }
}
