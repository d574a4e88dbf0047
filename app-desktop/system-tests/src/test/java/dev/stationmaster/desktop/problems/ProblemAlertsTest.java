package dev.stationmaster.desktop.problems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.e2e.PrometheusServer;
import dev.stationmaster.desktop.feature.connect.MonitoringFile;
import dev.stationmaster.desktop.problems.ProblemDisplaysTest.Exemption;
import dev.stationmaster.desktop.problems.ProblemDisplaysTest.Row;
import dev.stationmaster.gateway.export.MetricsDisplay;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every kind of problem that is notified fires an alert of the shipped rules, even if no other metric shows it.
@StartsProcesses
class ProblemAlertsTest {
    @Test
    void theRulesLeaveOutNoKind() {
        assertThat(Pattern.compile("memphis_problems\\{[^}]*}")
                        .matcher(MonitoringFile.ALERT_RULES.read())
                        .results())
                .extracting(MatchResult::group)
                .containsExactly("memphis_problems{severity!=\"info\"}");
    }

    @LongRunOnly
    @Test
    void theSeriesOfEachKindFiresAnAlert(@TempDir Path directory) throws IOException {
        PrometheusServer.assumeInstalled();
        Files.writeString(directory.resolve("rules.yml"), MonitoringFile.ALERT_RULES.read());
        StringBuilder tests = new StringBuilder("rule_files: [rules.yml]\ntests:\n");
        for (Row row : ProblemDisplaysTest.ROWS) {
            tests.append(ruleTest(row));
        }

        PrometheusServer.promtool(
                "test",
                "rules",
                Files.writeString(directory.resolve("tests.yml"), tests).toString());
    }

    private static String ruleTest(Row row) throws IOException {
        ScriptedCluster cluster = new ScriptedCluster();
        row.raise().accept(cluster);
        String sample = new MetricsDisplay()
                .scrape(cluster.picture(), ProblemDisplaysTest.view(cluster))
                .getFirst();
        String expected =
                row.exemption() == Exemption.INFO ? "" : "{labels: '{kind=\"" + row.kind() + "\"}', value: 1}";
        return """
                - interval: 1m
                  input_series: [{series: '%s', values: 1+0x10}]
                  promql_expr_test:
                    - expr: count by (kind) (ALERTS{alertstate="firing"})
                      eval_time: 6m
                      exp_samples: [%s]
                """.formatted(sample.substring(0, sample.lastIndexOf(' ')), expected);
    }
}
