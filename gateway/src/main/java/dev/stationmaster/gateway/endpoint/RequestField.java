package dev.stationmaster.gateway.endpoint;

/// The place in a request that names the resources which a [Permission] applies to.
///
/// @param itemPointer for an array in the body, the JSON pointer to the value within each item
public record RequestField(Location location, String name, String itemPointer) {

    public enum Location {
        PATH,
        QUERY,
        BODY,
        BODY_ARRAY
    }

    public static RequestField path(String name) {
        return new RequestField(Location.PATH, name, "");
    }

    public static RequestField query(String name) {
        return new RequestField(Location.QUERY, name, "");
    }

    public static RequestField body(String name) {
        return new RequestField(Location.BODY, name, "");
    }

    public static RequestField bodyArray(String name) {
        return new RequestField(Location.BODY_ARRAY, name, "");
    }

    /// One member of each object in an array.
    public static RequestField bodyArray(String name, String member) {
        return new RequestField(Location.BODY_ARRAY, name, "/" + member);
    }
}
