package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.StationRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Some fifteen orders a second for station [#STATION], as two producers send them. The group `mailer` keeps up; the
/// group `billing` has lag, redeliveries and a dead letter now and then.
///
/// It ends with its process at the latest. What it leaves is the station, with its messages, groups and dead letters.
public final class SampleTraffic {
    public static final String STATION = "sample-orders";

    private static final int PARTITIONS = 3;
    private static final int COPIES_MAX = 3;
    private static final long LOOK_SECONDS = 5;

    private final ConsoleLink link;

    public SampleTraffic(ConsoleLink link) {
        this.link = link;
    }

    /// Goes on until its thread is interrupted; by then nothing of it runs any more.
    ///
    /// @param begun hears when all clients are there
    /// @throws LinkException when the station was removed, or no broker answers any more
    public void run(Runnable begun) throws InterruptedException {
        makeStation();
        markProblemsAsExpected();
        // More than are used, or the traffic after this one would repeat ids, and its orders would not be stored.
        AtomicLong ids = new AtomicLong(Order.idBefore(System.currentTimeMillis() / 20));
        List<Clerk> clerks = List.of(
                new OrderSender("web-shop", ids),
                new OrderSender("phone-app", ids),
                new OrderReader("mailer", "mailer-1", OrderReader.Manner.QUICK),
                new OrderReader("billing", "billing-1", OrderReader.Manner.TROUBLED),
                new OrderReader("billing", "billing-2", OrderReader.Manner.TROUBLED));
        ConnectView where = link.connect();
        BlockingQueue<Exception> failures = new LinkedBlockingQueue<>();
        List<StationClient> clients = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        try {
            for (Clerk clerk : clerks) {
                StationClient client = StationClient.connect(where, link.credentials());
                clients.add(client);
                threads.add(
                        Thread.ofVirtual().name("sample-" + clerk.name()).start(() -> work(clerk, client, failures)));
            }
            begun.run();
            watch(failures);
        } finally {
            threads.forEach(Thread::interrupt);
            for (Thread thread : threads) {
                thread.join();
            }
            clients.forEach(StationClient::close);
        }
    }

    private void makeStation() {
        int copies = Math.min(COPIES_MAX, link.cluster().nodes().size());
        try {
            link.createStation(
                    new StationRequest(STATION, null, null, PARTITIONS, copies, null, null, null, null, null));
        } catch (LinkException refused) {
            if (!refused.problem().code().equals("SM-STATION-EXISTS")) {
                throw refused;
            }
        }
    }

    /// Nobody needs to act on the sample's lag and dead letters, or on its backlog once it has ended.
    private void markProblemsAsExpected() {
        try {
            link.setExpected(new AttentionView.Expected(AttentionView.Expected.ANY_KIND, STATION, STATION), true);
        } catch (LinkException refused) {
            // A gateway of an earlier release has no marks.
            if (!refused.problem().code().equals("SM-ROUTE-UNKNOWN")) {
                throw refused;
            }
        }
    }

    private static void work(Clerk clerk, StationClient client, BlockingQueue<Exception> failures) {
        try {
            clerk.work(client);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException failure) {
            failures.add(failure);
        }
    }

    /// Senders would wait for ever for a station that somebody removed.
    private void watch(BlockingQueue<Exception> failures) throws InterruptedException {
        while (true) {
            Exception failure = failures.poll(LOOK_SECONDS, TimeUnit.SECONDS);
            if (failure != null) {
                throw failure instanceof LinkException said
                        ? said
                        : LinkException.refused("SM-SAMPLE", "Sample traffic stopped: " + failure.getMessage());
            }
            try {
                link.station(STATION);
            } catch (LinkException absent) {
                if (absent.problem().code().equals("SM-STATION-UNKNOWN")) {
                    throw LinkException.refused(
                            "SM-SAMPLE", "Sample traffic stopped because station " + STATION + " was deleted");
                }
            }
        }
    }
}
