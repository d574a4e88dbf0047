import dev.stationmaster.engine.boot.BrokerMain;
import dev.stationmaster.engine.boot.Standby;
import dev.stationmaster.engine.config.BareConfig;
import dev.stationmaster.engine.config.BareConfigFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// Takes the command line and the configuration file that nats-server takes and becomes a bare broker.
///
/// `--config F`, `-p|--port N`, `-a|--addr A`, `-js`, `-sd D`, `-m N`, `--user U`, `--pass P`, `--auth T`; levels of
/// logging are ignored. `--standby` alone: the command line comes later, on stdin. Without a store directory, data is
/// kept in the folder of the property `suite.store`, one folder for each client port, so that a server that comes back
/// finds it.
public final class NatsServer {
    /// The broker's own options, which override the file.
    private final Map<String, String> options = new LinkedHashMap<>();

    /// Settings for which the broker has no option. They precede the included file.
    private final Map<String, Object> settings = new LinkedHashMap<>(Map.of("jetstream", false));

    private String include = "";

    public static void main(String[] arguments) throws Exception {
        if (List.of(arguments).equals(List.of("--standby"))) {
            arguments = Standby.await();
        }
        if (List.of(arguments).contains("--version") || List.of(arguments).contains("-v")) {
            System.out.println("nats-server: v2.14.0");
            return;
        }
        NatsServer server = new NatsServer();
        server.flags(arguments);
        server.start();
    }

    private void flags(String[] arguments) {
        for (int at = 0; at < arguments.length; at++) {
            String flag = arguments[at].replaceFirst("^--?", "");
            switch (flag) {
                case "config", "c" ->
                    include = "include '" + Path.of(arguments[++at]).toAbsolutePath() + "'\n";
                case "port", "p" -> options.put("--port", arguments[++at]);
                case "addr", "a", "net" -> options.put("--host", arguments[++at]);
                case "store_dir", "sd" -> options.put("--store", arguments[++at]);
                case "http_port", "m" -> options.put("--monitor-port", arguments[++at]);
                case "user" -> settings.put("user", arguments[++at]);
                case "pass" -> settings.put("pass", arguments[++at]);
                case "auth" -> settings.put("token", arguments[++at]);
                case "js", "jetstream" -> settings.put("jetstream", true);
                case "D", "V", "DV", "DVV", "VV" -> {}
                default -> throw new IllegalArgumentException("flag " + arguments[at] + " is not known");
            }
        }
    }

    private void start() throws Exception {
        Path file = Files.createTempFile("broker", ".conf");
        file.toFile().deleteOnExit();
        Files.writeString(file, JsonMapper.shared().writeValueAsString(settings) + "\n" + include);
        BareConfig config = BareConfigFile.read(file);
        if (config.store().isEmpty()) {
            String port =
                    options.getOrDefault("--port", String.valueOf(config.port().orElse(4222)));
            options.putIfAbsent(
                    "--store", Path.of(System.getProperty("suite.store"), port).toString());
        }
        List<String> arguments = new ArrayList<>(List.of("--json", "--config", file.toString()));
        options.forEach((name, value) -> arguments.addAll(List.of(name, value)));
        BrokerMain.main(arguments.toArray(String[]::new));
    }
}
