package dev.stationmaster.gateway.endpoint;

import java.util.Optional;

/// A request, as seen by a [Parameter].
public interface ParameterSource {

    /// Returns the path parameter of this name if the route has one, and otherwise the query parameter.
    Optional<String> parameter(String name);
}
