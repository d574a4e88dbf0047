package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.Release;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Stands for a node: says that it is ready, lets root and the internal user in, ends with its stdin. A file
/// `fail` in its directory makes it end with an error line; while a file `closed` is there, nobody is let in. It
/// writes its version into the file `version`, and knows a cluster in which all are in step. It refuses to start
/// without `disk.json`, and reports a damaged Raft log while `streams/meta/damaged` exists. With a file `slow-stop`,
/// it takes six seconds to stop, and then deletes the file. With a file `hang`, it never becomes ready.
public final class FakeNodeMain {
    private FakeNodeMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, String> config = read(Path.of(args[1]));
        Path directory = Path.of(config.get("/directory"));
        if (Files.exists(directory.resolve("fail"))) {
            refuse("SM-FAKE", "told to fail");
        }
        if (!Files.exists(directory.resolve("disk.json"))) {
            refuse("SM-DISK-IDENTITY", "its disk is lost");
        }
        if (Files.exists(directory.resolve("streams/meta/damaged"))) {
            refuse("SM-RAFT-LOG-DAMAGED", "its log is damaged");
        }
        Files.writeString(
                Files.createDirectories(directory).resolve("version"),
                Release.current().version());
        if (Files.exists(directory.resolve("hang"))) {
            FakeGatewayMain.awaitEndOfInput();
            return;
        }
        ServerSocket clients = new ServerSocket(
                Integer.parseInt(config.get("/ports/client")), 10, InetAddress.getByName(config.get("/host")));
        Path closed = directory.resolve("closed");
        Thread.ofVirtual().start(() -> serve(clients, closed));
        System.out.println("{\"event\":\"ready\",\"node\":" + config.get("/node") + "}");
        if (Files.exists(directory.resolve("slow-stop"))) {
            System.in.readAllBytes();
            Thread.sleep(6_000);
            Files.delete(directory.resolve("slow-stop"));
        }
        FakeGatewayMain.awaitEndOfInput();
    }

    @SuppressWarnings("SystemExitOutsideMain") // called by main only
    private static void refuse(String code, String message) {
        System.out.println("{\"event\":\"error\",\"code\":\"" + code + "\",\"message\":\"" + message + "\"}");
        System.exit(1);
    }

    /// The values by JSON pointer. Data binding would take most of this program's start.
    private static Map<String, String> read(Path file) {
        Map<String, String> values = new HashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), file)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isScalarValue()) {
                    values.put(parser.streamReadContext().pathAsPointer().toString(), parser.getString());
                }
            }
        }
        return values;
    }

    private static void serve(ServerSocket clients, Path closed) {
        while (true) {
            try {
                Socket client = clients.accept();
                Thread.ofVirtual().start(() -> answer(client, closed));
            } catch (IOException ended) {
                return;
            }
        }
    }

    private static void answer(Socket client, Path closed) {
        try (client) {
            client.getOutputStream().write("INFO {}\r\n".getBytes(StandardCharsets.UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            String connect = in.readLine();
            String answer = "PONG\r\n";
            if (in.readLine().startsWith("SUB")) {
                answer = "MSG inbox 1 25\r\n{\"groups\":[{\"leader\":1}]}\r\n";
            }
            boolean known = connect.contains("\"root\"") || connect.contains("\"$sm\"");
            String reply = known && !Files.exists(closed) ? answer : "-ERR 'Authorization Violation'\r\n";
            client.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
        } catch (IOException gone) {
            // As a broker would.
        }
    }
}
