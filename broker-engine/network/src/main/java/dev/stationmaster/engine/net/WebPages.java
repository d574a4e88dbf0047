package dev.stationmaster.engine.net;

/// Which web pages may open a WebSocket. Browsers let every page try, and say whose it is. Thread-safe.
@FunctionalInterface
public interface WebPages {
    /// @param origin whose page it is, `""` where the caller is none
    /// @param host the broker's name as the caller knows it, `""` where he does not say
    boolean allows(String origin, String host);
}
