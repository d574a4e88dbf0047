package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Stands for the gateway: says that it is ready and ends with its stdin. It is not ready while node 1 has a file
/// `awaits-login`.
public final class FakeGatewayMain {
    private FakeGatewayMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        while (args.length == 2 && Files.exists(Path.of(args[1]).resolveSibling("../node-1/awaits-login"))) {
            Thread.sleep(20);
        }
        System.out.println("{\"event\":\"ready\",\"data\":\"für\"}");
        awaitEndOfInput();
    }

    static void awaitEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // Only the end counts.
        }
        System.exit(0);
    }
}
