package dev.stationmaster.engine.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {
    @ParameterizedTest
    @CsvSource({
        "true, 1, 0, true, All floors hold",
        "true, 60, 0, false, Floors missed",
        "false, 60, 0, true, (not enforced)",
        "false, NaN, 0, false, Floors missed",
        "false, 1, 1, false, Floors missed"
    })
    void withoutSpeedFloorsALossOrAMissingFigureStillFails(
            boolean speedFloors, double readySeconds, double lost, boolean passes, String text) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Report report = new Report(new PrintStream(output, true, UTF_8), speedFloors);
        Report.Rounds rounds = new Report.Rounds();
        rounds.add(ServerKind.OURS, Map.of("ready, s", readySeconds, "acknowledged and lost", lost));

        report.print(new RecoverWork(), "", rounds);

        assertThat(report.allHold()).isEqualTo(passes);
        assertThat(output.toString(UTF_8)).contains(text);
    }
}
