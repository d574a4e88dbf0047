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
        description = "Opens the dashboard in the browser, and says its address.")
final class OpenCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            arity = "0..1",
            paramLabel = "PLACE",
            defaultValue = "",
            description = "Such as stations/orders, as the console's addresses are; the overview by default.")
    private String place = "";

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            URI page = Browser.open(api.credentials().api(), place);
            System.out.println(
                    remote.json() ? CommandLineMain.JSON.createObjectNode().put("dashboard", page.toString()) : page);
        }
        return 0;
    }
}
