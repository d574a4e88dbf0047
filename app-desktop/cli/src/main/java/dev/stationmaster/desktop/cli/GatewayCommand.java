package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.GatewayService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "gateway", mixinStandardHelpOptions = true, description = "Run a gateway without a supervisor.")
final class GatewayCommand extends CommandGroup {

    @Command(
            name = "run",
            mixinStandardHelpOptions = true,
            description = "Run one gateway of a multi-machine cluster in the foreground. It migrates the database "
                    + "and creates the root user.")
    int run(@Mixin ServiceOptions options) {
        return GatewayService.run(options.config(), options.data());
    }
}
