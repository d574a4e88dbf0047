package dev.stationmaster.desktop.boot;

import java.util.logging.Logger;
import javafx.application.Application;

/// Opens the console. Not an [Application] itself, so that it starts from a plain class path too.
public final class ConsoleMain {
    /// Held here, since nobody else holds it.
    private static final Logger TOOLKIT = Logger.getLogger("javafx");

    private ConsoleMain() {}

    public static void main(String[] arguments) {
        // It warns of every start from a class path.
        TOOLKIT.setFilter(record -> !record.getMessage().startsWith("Unsupported JavaFX configuration"));
        // With the usual six, figures that change are painted together with all that lies between them.
        System.getProperties().putIfAbsent("prism.dirtyregioncount", "15");
        Application.launch(ConsoleApp.class, arguments);
    }
}
