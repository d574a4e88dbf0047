package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The works of the table, in rounds that alternate between the servers. Exit code 1 when a floor is missed.
public final class Compare {
    private static final int WRONG_USAGE = 2;

    private final Lab lab;
    private final Report report;
    private final Summary summary;

    private Compare(Lab lab) {
        this.lab = lab;
        Options options = lab.options();
        // The floors are set for a disk without a delay.
        this.report = new Report(System.out, options.speedFloors() && options.fsyncDelayMillis() == 0);
        this.summary = new Summary(ServerKind.isStationmaster(options.against()) ? "the other build" : "nats-server");
    }

    public static void main(String[] words) throws Exception {
        Options options;
        List<Work> works;
        try {
            options = Options.parse(words);
            works = Table.chosen(options.works());
            requireExecutable(options.program());
            requireExecutable(options.against());
        } catch (IllegalArgumentException wrong) {
            System.err.println("bench broker compare: " + wrong.getMessage());
            System.exit(WRONG_USAGE);
            return;
        }
        boolean holds;
        try (Lab lab = new Lab(options)) {
            holds = new Compare(lab).run(works);
        } catch (IllegalArgumentException refused) {
            System.err.println("refused: " + refused.getMessage());
            holds = false;
        }
        System.exit(holds ? 0 : 1);
    }

    /// A name without a directory is looked up in the PATH.
    static void requireExecutable(Path program) {
        boolean isFound = program.getParent() == null
                ? ServerKind.findProgram(program.toString()).isPresent()
                : Files.isRegularFile(program) && Files.isExecutable(program);
        if (!isFound) {
            throw new IllegalArgumentException("The program " + program + " was not found"
                    + (ServerKind.isStationmaster(program) ? "" : ". Install it with .ci/install-tools nats-server"));
        }
    }

    private boolean run(List<Work> works) throws Exception {
        Options options = lab.options();
        String disk = Disk.requireReal(lab.folder());
        String fsync = describeFsync(Disk.flushMicros(lab.folder()), options.fsyncDelayMillis());
        CheckoutCaches.maybeAwait(lab, ServerKind.OURS);
        CheckoutCaches.maybeAwait(lab, ServerKind.REFERENCE);
        System.out.printf(
                """
                ours: %s; shared server: %s
                reference: %s
                %d cores, JDK %s, both stores on %s; %s
                medians of %d alternated rounds at scale %s
                """,
                describe(options.program()),
                options.isBare() ? "the bare broker" : "a cluster of up",
                describe(options.against()),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                disk,
                fsync,
                options.rounds(),
                options.scale());
        long start = System.nanoTime();
        for (Work work : works) {
            System.out.printf("%n%s%n", wrapped(work.name() + ": " + work.what()));
            try {
                measure(work);
            } catch (Exception e) {
                e.printStackTrace();
                report.fail(work, e);
                lab.stopShared();
            }
            System.out.printf("  %.0f s since the start%n", (System.nanoTime() - start) / 1e9);
        }
        System.out.printf("%nSummary; %s%n", fsync);
        summary.print(System.out);
        return report.allHold();
    }

    /// The servers inherit the delay from this process, so its own fsync shows whether they have it.
    ///
    /// @throws IllegalArgumentException if the delay is not in effect
    static String describeFsync(double micros, int delayMillis) {
        String measured = "an fsync takes " + Figures.text(micros) + " µs";
        if (micros < delayMillis * 1_000) {
            throw new IllegalArgumentException("--fsync-delay is " + delayMillis + " ms, but " + measured
                    + ". Run the comparison with ./bench, which adds the delay");
        }
        return delayMillis == 0 ? measured : measured + ", with " + delayMillis + " ms added on both sides";
    }

    private void measure(Work work) throws Exception {
        boolean withFsync = work.comparesFsync()
                && lab.options().fsyncColumn()
                && !ServerKind.isStationmaster(lab.options().against());
        List<ServerKind> kinds =
                withFsync ? List.of(ServerKind.values()) : List.of(ServerKind.REFERENCE, ServerKind.OURS);
        work.prepare(lab, kinds);
        List<Client> clients = lab.options().clientsOf(work);
        if (clients.isEmpty()) {
            measureRounds(work, kinds, "", true);
        }
        for (Client client : clients) {
            System.out.println("  client: " + client);
            lab.use(client);
            measureRounds(work, kinds, ", " + client, client == clients.getFirst());
        }
    }

    /// @param suffix names the client after a label
    /// @param isCold false if another client has warmed the servers, so that the first round is discarded
    private void measureRounds(Work work, List<ServerKind> kinds, String suffix, boolean isCold) throws Exception {
        Report.Rounds cold = new Report.Rounds();
        Report.Rounds warm = new Report.Rounds();
        for (int round = work.warmsUp() ? 0 : 1; round <= lab.options().rounds(); round++) {
            lab.onRound(round);
            for (ServerKind kind : kinds) {
                // What one server left unwritten is not the other's business.
                Disk.writeBack(lab.folder());
                Map<String, Double> figures = work.round(lab, kind);
                if (round > 0) {
                    warm.add(kind, figures);
                } else if (isCold) {
                    cold.add(kind, figures);
                }
            }
            if (round == 0 && isCold && work.warmUpSeconds() > 0) {
                warmUp(work, kinds);
            }
        }
        report.print(work, suffix, warm);
        report.printCold(cold);
        summary.add(work, suffix, cold, warm);
    }

    /// Skips nats-server, because only a JVM compiles code while it runs.
    private void warmUp(Work work, List<ServerKind> kinds) throws Exception {
        OptionalInt chosen = lab.options().warmUpSeconds();
        double seconds = chosen.isPresent() ? chosen.getAsInt() : lab.scaled(work.warmUpSeconds());
        for (ServerKind kind : kinds) {
            if (ServerKind.isStationmaster(lab.options().program(kind))) {
                long start = System.nanoTime();
                while ((System.nanoTime() - start) / 1e9 < seconds) {
                    work.round(lab, kind);
                }
            }
        }
    }

    private static String wrapped(String text) {
        return text.replaceAll("(.{1,108})( |$)", "$1\n  ").strip();
    }

    private static String describe(Path program) throws IOException {
        Process process = new ProcessBuilder(program.toString(), "--version")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String version = new String(process.getInputStream().readAllBytes()).strip();
        if (!CheckoutCaches.isCheckout(program)) {
            return program + " (" + version + ")";
        }
        List<String> caches = CheckoutCaches.names(program);
        return program + " (" + version
                + (caches.isEmpty() ? ", WITHOUT an AOT cache" : ", with " + String.join(", ", caches)) + ")";
    }
}
