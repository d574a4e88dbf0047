package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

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
                medians of %d alternated rounds at scale %s; throughput client: %s
                """,
                describe(options.program()),
                options.isBare() ? "the bare broker" : "a cluster of up",
                describe(options.against()),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                disk,
                fsync,
                options.rounds(),
                options.scale(),
                lab.driver(true).title());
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
                && !ServerKind.isStationmaster(lab.options().against());
        List<ServerKind> kinds =
                withFsync ? List.of(ServerKind.values()) : List.of(ServerKind.REFERENCE, ServerKind.OURS);
        Report.Rounds cold = new Report.Rounds();
        Report.Rounds warm = new Report.Rounds();
        work.prepare(lab, kinds);
        for (int round = work.warmsUp() ? 0 : 1; round <= lab.options().rounds(); round++) {
            lab.onRound(round);
            for (ServerKind kind : kinds) {
                // What one server left unwritten is not the other's business.
                Disk.writeBack(lab.folder());
                (round == 0 ? cold : warm).add(kind, work.round(lab, kind));
            }
        }
        report.print(work, warm);
        report.printCold(cold);
        summary.add(work, cold, warm);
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
