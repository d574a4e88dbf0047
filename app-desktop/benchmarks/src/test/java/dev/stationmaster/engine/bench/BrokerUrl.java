package dev.stationmaster.engine.bench;

import java.net.URI;
import java.net.URISyntaxException;

/// The URL of a running broker. Without a host, a client would load whichever broker is on the standard port.
final class BrokerUrl {
    private BrokerUrl() {}

    /// Prints the error and exits if the argument is invalid.
    static URI fromArgument(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            throw e;
        }
    }

    static URI parse(String text) {
        String problem = "The URL '" + text + "' is invalid. Expected: SCHEME://[USER:PASSWORD@]HOST[:PORT]";
        try {
            URI url = new URI(text);
            if (url.getHost() == null) {
                throw new IllegalArgumentException(problem);
            }
            return url;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }
}
