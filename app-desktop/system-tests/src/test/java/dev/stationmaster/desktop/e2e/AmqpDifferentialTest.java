package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.stationmaster.desktop.rabbitmq.DifferentialRun;
import dev.stationmaster.desktop.rabbitmq.ScenarioFeature;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Sends the same random steps to this broker and to RabbitMQ 4.
///
/// `STATIONMASTER_AMQP_RUNS`, `STATIONMASTER_AMQP_SEEDS` and `STATIONMASTER_AMQP_WITHOUT` select the scenarios, and
/// `STATIONMASTER_AMQP_TIMEOUT` and `STATIONMASTER_AMQP_FAILURES` shorten a failing run. `STATIONMASTER_RABBITMQ_URL`
/// names a running RabbitMQ. See testing.md.
@NeedsPosix
@StartsProcesses
@LongRunOnly
class AmqpDifferentialTest {
    private static final int SEEDS = 500;

    @Test
    void randomStepsHaveTheSameResultsAsOnRabbitMq() throws Exception {
        Optional<URI> running = Product.setting("stationmaster.rabbitmq.url").map(URI::create);
        try (RabbitMqServer rabbit = running.isPresent() ? null : RabbitMqServer.start();
                AmqpTarget ours = AmqpTarget.open("amqp-differential")) {
            compare(running.orElseGet(() -> rabbit.url()), ours.url());
        }
    }

    private static void compare(URI rabbit, URI ours) throws Exception {
        Set<ScenarioFeature> excluded = list("stationmaster.amqp.without")
                .map(name -> ScenarioFeature.valueOf(name.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
        var options = new DifferentialRun.Options(
                excluded,
                Duration.ofSeconds(number("stationmaster.amqp.timeout", 60)),
                number("stationmaster.amqp.failures", 20));
        List<Long> seeds = seeds();
        var run = new DifferentialRun(rabbit, ours, options);

        run.run(seeds);

        String report = run.report(Product.root().resolve("app-desktop/system-tests/target/amqp-differential"));
        if (run.hasDifferences()) {
            fail(report);
        }
        System.out.println(report + "\nSeeds by outcome: " + run.outcomes());
        if (seeds.size() >= SEEDS && excluded.isEmpty()) {
            assertThat(run.outcomes()).as("seeds by outcome").doesNotContainValue(0L);
        }
    }

    private static List<Long> seeds() {
        List<Long> named = list("stationmaster.amqp.seeds").map(Long::valueOf).toList();
        return named.isEmpty()
                ? LongStream.range(0, number("stationmaster.amqp.runs", SEEDS))
                        .mapToObj(index -> TestRun.seed() + index)
                        .toList()
                : named;
    }

    private static Stream<String> list(String setting) {
        return Product.setting(setting).stream().flatMap(text -> Stream.of(text.split(", *", -1)));
    }

    private static int number(String setting, int byDefault) {
        return Product.setting(setting).map(Integer::valueOf).orElse(byDefault);
    }
}
