package dev.stationmaster.engine.contract;

import org.jspecify.annotations.Nullable;

/// Asks any node for stations, by a request on [#SUBJECT]; [StationsReply] answers. An empty object asks for the first
/// page.
///
/// @param name of the one station that is wanted, null for all; upper case and lower case are the same
/// @param after name behind which the page begins, null for the first page
/// @param limit stations at most; null, or more than [#LIMIT_MAX], for [#LIMIT_MAX]
/// @param streams whether streams that NATS clients made follow the stations, each told as a station of one
/// partition
public record StationsRequest(
        @Nullable String name,
        @Nullable String after,
        @Nullable Integer limit,
        @Nullable Boolean streams) {
    public static final String SUBJECT = "$SM.API.STATIONS";
    public static final int LIMIT_MAX = 1000;

    public static StationsRequest one(String name) {
        return new StationsRequest(name, null, null, null);
    }

    /// A page of stations, and of streams behind them.
    ///
    /// @param name last name of the page before, null for the first page
    public static StationsRequest after(@Nullable String name) {
        return new StationsRequest(null, name, null, true);
    }
}
