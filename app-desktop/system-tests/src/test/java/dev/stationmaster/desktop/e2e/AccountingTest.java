package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Real clients of every protocol and a random operator use a cluster, and what it displays must agree with their logs.
/// The scenario is in `npm/accounting`, where `run.mjs` shows how to replay a seed.
///
/// A seed chooses the clients, policies and steps for a station with two groups, or for an AMQP queue. After each step,
/// the ledger, the message list, the dead letters, the traces, a search and the comparison of groups must agree with
/// the model. Every `GET` route of the management API is then called; a 5xx or a logged stack trace fails, except
/// during a fault. A read that times out in the gateway is repeated for up to two minutes. At the end, each backlog
/// must be delivered, and the station's deletion must report what is left.
///
/// Stations have one partition, and TTLs are either awaited or never reached. The steps wait until leaderships are
/// balanced, because a transfer can lose an unconfirmed ack. In the long run, each `RevertedFix` must be found within
/// 20 seeds.
@NeedsPosix
@StartsProcesses
class AccountingTest {
    private static final Path SCRIPT =
            Product.root().resolve("app-desktop/system-tests/src/test/npm/accounting/run.mjs");
    private static final int WAVE_SEEDS = 20;
    private static final Duration WAVE_TIMEOUT = Duration.ofMinutes(20);

    @Test
    void everyMessageIsAccountedForOnOneNode() {
        assertSeedsPass(1, 1, TestRun.repetitions(3, 5));
    }

    @Test
    @LongRunOnly
    void everyMessageIsAccountedForInTheRunsSeeds() {
        assertSeedsPass(1, TestRun.seed(), 160);
    }

    @Test
    @LongRunOnly
    void everyMessageIsAccountedForOnThreeNodes() {
        assertSeedsPass(3, TestRun.seed() + 160, 40);
    }

    @ParameterizedTest
    @EnumSource
    @LongRunOnly
    void aRevertedFixIsFound(RevertedFix fix, @TempDir Path directory) throws IOException {
        Map<String, String> environment = Map.of(
                "STATIONMASTER_JAVA_OPTIONS",
                ProcessCluster.ENVIRONMENT.get("STATIONMASTER_JAVA_OPTIONS") + " " + fix.agentOption(directory));
        Path data = Product.newData("accounting");
        try (ProcessCluster cluster = start(1, data, environment)) {
            Product.Result result = runWave(cluster, 1, WAVE_SEEDS, "--first-failure");
            String failure = result.out().substring(Math.max(0, result.out().indexOf("FAILED")));
            System.out.println(fix + ": " + failure.strip());
            assertThat(failure).containsPattern(fix.symptom);
        }
        Product.delete(data);
    }

    private static void assertSeedsPass(int nodes, long firstSeed, int seeds) {
        Path data = Product.newData("accounting");
        SoftAssertions softly = new SoftAssertions();
        try (ProcessCluster cluster = start(nodes, data, Map.of())) {
            for (int done = 0; done < seeds; done += WAVE_SEEDS) {
                Product.Result result = runWave(cluster, firstSeed + done, Math.min(WAVE_SEEDS, seeds - done), "");
                System.out.println(result.out().strip());
                softly.assertThat(result.exit())
                        .as("%s%s", result.out(), result.err())
                        .isZero();
            }
        }
        softly.assertAll();
        Product.delete(data);
    }

    private static ProcessCluster start(int nodes, Path data, Map<String, String> environment) {
        String[] options = {"--nodes", "" + nodes, "--protocols", "mqtt,amqp,grpc", "--disk-limit", "20MB"};
        return ProcessCluster.start(Product.interruptibleCommand(), environment, data, options);
    }

    private static Product.Result runWave(ProcessCluster cluster, long firstSeed, int seeds, String option) {
        return Product.run(
                WAVE_TIMEOUT,
                List.of("node", SCRIPT.toString(), cluster.ready().toString(), "" + firstSeed, "" + seeds, option));
    }
}
