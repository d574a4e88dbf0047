package dev.stationmaster.desktop.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `<data>/run/last-start.json`: the options of the latest `up` that no other file keeps, and why it failed.
///
/// @param portBases as given to `--port-base`, or `""`
/// @param code of the failure; `""` if the cluster started
public record LastStart(
        String host, boolean portsAuto, String portBases, List<String> allowedOrigins, String code, String message) {
    /// The defaults if there is no such file.
    public static LastStart read(DataDirectory data) {
        return JsonFile.readIfWhole(file(data), LastStart.class)
                .orElseGet(() ->
                        new LastStart(ClusterOptions.LOOPBACK, Files.exists(data.portsFile()), "", List.of(), "", ""));
    }

    static void write(ClusterOptions options, String code, String message) {
        try {
            JsonFile.write(
                    file(options.data()),
                    new LastStart(
                            options.host(),
                            options.portsAuto(),
                            options.bases().toString(),
                            options.allowedOrigins(),
                            code,
                            message));
        } catch (ClusterException _) {
            // A full or unwritable disk must not hide the result of the start.
        }
    }

    /// The ports that the same start would use, and whether they are free.
    public List<PortSurvey.Finding> surveyPorts(DataDirectory data) {
        return PortSurvey.of(ClusterOptions.builder(data)
                .host(host)
                .portsAuto(portsAuto)
                .bases(bases())
                .allowedOrigins(allowedOrigins)
                .build());
    }

    PortBases bases() {
        return portBases.isEmpty() ? PortBases.NONE : PortBases.parse(portBases);
    }

    /// The arguments of a start that moves the ports which are in use.
    public List<String> commandOnFreePorts() {
        return portsAuto
                ? withFreePorts().command()
                : new LastStart(host, false, "", allowedOrigins, code, message).command("--ports", "free");
    }

    public LastStart withFreePorts() {
        return new LastStart(host, true, "", allowedOrigins, code, message);
    }

    /// The arguments that repeat the start in the background.
    public List<String> command(String... moreOptions) {
        List<String> arguments = new ArrayList<>(List.of("up", "--detach"));
        if (!host.equals(ClusterOptions.LOOPBACK)) {
            arguments.addAll(List.of("--host", host));
        }
        if (portsAuto) {
            arguments.addAll(List.of("--ports", "auto"));
        }
        if (!portBases.isEmpty()) {
            arguments.addAll(List.of("--port-base", portBases));
        }
        allowedOrigins.forEach(origin -> arguments.addAll(List.of("--allow-origin", origin)));
        arguments.addAll(List.of(moreOptions));
        return arguments;
    }

    /// The options that [#command] also needs after a failed start, which saved nothing: without them, the saved
    /// address and origins would replace the defaults that the start asked for.
    public List<String> unsavedDefaults(DataDirectory data) {
        if (code.isEmpty()) {
            return List.of();
        }
        SavedNetwork saved;
        try {
            saved = SavedNetwork.read(data);
        } catch (ClusterException _) {
            // The start itself reports a damaged file.
            return List.of();
        }
        List<String> options = new ArrayList<>();
        if (host.equals(ClusterOptions.LOOPBACK) && !saved.host().equals(host)) {
            options.addAll(List.of("--host", host));
        }
        if (allowedOrigins.isEmpty() && !saved.allowedOrigins().isEmpty()) {
            options.addAll(List.of("--allow-origin", "none"));
        }
        return options;
    }

    private static Path file(DataDirectory data) {
        return data.run().resolve("last-start.json");
    }
}
