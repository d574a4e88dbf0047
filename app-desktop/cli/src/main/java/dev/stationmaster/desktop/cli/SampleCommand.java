package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.traffic.SampleTraffic;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Gives a cluster something to show.
@Command(
        name = "sample",
        mixinStandardHelpOptions = true,
        description =
                "Run a chain of sample services with lag, redeliveries and dead letters until Ctrl-C. Their stations, such as "
                        + SampleTraffic.STATION + ", are kept afterward.")
final class SampleCommand implements Callable<Integer> {
    private static final long END_SECONDS = 10;

    @Mixin
    private final Remote remote = new Remote();

    @Option(
            names = "--mistake",
            description = "Let the service warehouse forget its acks, which is listed as a problem.")
    private boolean mistake;

    @Option(names = "--remove", description = "Delete the sample's stations and their messages instead.")
    private boolean remove;

    @Option(names = "--yes", description = "Confirm the deletion.")
    private boolean yes;

    private final CountDownLatch ended = new CountDownLatch(1);

    @Override
    public Integer call() {
        if (remove && !yes) {
            remote.confirmation()
                    .require("Deleting the stations " + String.join(", ", SampleTraffic.STATIONS)
                            + " also deletes their messages.");
        }
        Thread traffic = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> endBySignal(traffic), "end"));
        try (ApiClient api = remote.connect();
                HttpConsoleLink link = new HttpConsoleLink(api.credentials())) {
            if (remove) {
                new SampleTraffic(link).remove();
                say("removed", "Deleted the stations " + String.join(", ", SampleTraffic.STATIONS) + ".");
                return 0;
            }
            new SampleTraffic(link)
                    .run(
                            mistake,
                            () -> say(
                                    "begun",
                                    "Sending sample orders to station " + SampleTraffic.STATION
                                            + ". Press Ctrl-C to stop."));
        } catch (InterruptedException signalled) {
            say(
                    "ended",
                    "Sample traffic stopped. To delete its stations, run: "
                            + remote.shellCommand("sample", "--remove", "--yes"));
        } finally {
            ended.countDown();
        }
        return 0;
    }

    private void say(String event, String text) {
        remote.report(Map.of("event", event, "station", SampleTraffic.STATION), text);
    }

    /// A clean end is a success, whatever asked for it. One that came by itself has an exit code of its own.
    private void endBySignal(Thread traffic) {
        if (ended.getCount() == 0) {
            return;
        }
        traffic.interrupt();
        try {
            Runtime.getRuntime().halt(ended.await(END_SECONDS, TimeUnit.SECONDS) ? 0 : 1);
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        }
    }
}
