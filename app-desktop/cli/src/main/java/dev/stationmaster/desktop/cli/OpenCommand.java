package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.Browser;
import java.net.URI;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The dashboard of a cluster, in the browser.
@Command(
        name = "open",
        mixinStandardHelpOptions = true,
        description = "Open the dashboard in a browser and print its URL.")
final class OpenCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            arity = "0..1",
            paramLabel = "PAGE",
            defaultValue = "",
            description = "Page to open, such as stations/orders (default: the overview).")
    private String place = "";

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            URI page = Browser.open(api.credentials().api(), place);
            remote.report(CommandLineMain.JSON.createObjectNode().put("dashboard", page.toString()), page.toString());
        }
        return 0;
    }
}
