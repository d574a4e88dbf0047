package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/// Initializes Jackson and the texts in the background while picocli parses the arguments, which takes about as long.
/// An AOT cache holds neither's work. No command depends on the result.
public final class Preloader {
    private Preloader() {}

    /// Call this before any use of [CommandLineMain], whose initialization it overlaps.
    public static void maybeStart(String[] arguments) {
        if (arguments.length > 0 && !arguments[0].startsWith("-")) {
            Thread.ofPlatform().daemon().name("preloader").start(() -> preload(arguments[0]));
        }
    }

    private static void preload(String command) {
        prepareReading(Credentials.class);
        var _ = Json.bytes(Map.of("", ""));
        if (List.of("up", "run", "broker", "node", "gateway").contains(command)) {
            return;
        }
        prepareReading(SupervisorStatus.class);
        prepareReading(SupervisorStatus.Node.class);
        prepareReading(SupervisorStatus.Service.class);
        if (command.equals("status")) {
            prepareReading(NodeHealth.class);
            prepareReading(AttentionView.class);
            var _ = Texts.t("attention.none");
        }
    }

    /// Jackson generates the code that calls a constructor only when it first reads a value.
    private static void prepareReading(Class<?> type) {
        try {
            var _ = Json.mapper().readValue("{}", type);
        } catch (JacksonException _) {
            // The constructor was called, and rejected the missing fields.
        }
    }
}
