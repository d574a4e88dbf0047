package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.DeserializationFeature;

class StationEditTest {
    private static StationChange change(String... words) {
        StationEdit edit = new StationEdit();
        new CommandLine(edit).parseArgs(words);
        return edit.change();
    }

    @ParameterizedTest
    @CsvSource({
        "age=90, message_age_sec, 90",
        "age=7d, message_age_sec, 604800",
        "messages=1000, messages, 1000",
        "bytes=5, bytes, 5",
        "bytes=10GB, bytes, 10000000000",
    })
    void retentionIsSaidInUnits(String typed, String type, long value) {
        assertThat(change("--retention", typed))
                .isEqualTo(new StationChange(type, value, null, null, null, null, null, null, null));
    }

    @Test
    void onlyWhatIsNamedIsChanged() {
        assertThat(change().changesNothing()).isTrue();
        assertThat(change("--idempotency-window=500ms", "--add-tag=a", "--add-tag=b", "--remove-tag=c"))
                .isEqualTo(
                        new StationChange(null, null, 500L, null, null, null, List.of("a", "b"), List.of("c"), null));
        assertThat(change("--dead-letters=schema", "--dls-station="))
                .isEqualTo(new StationChange(null, null, null, false, true, "", null, null, null));
    }

    @Test
    void recordingIsOneOfThreeModes() {
        assertThat(change("--recording=off").recording()).isEqualTo("off");
        assertThat(change("--recording=off").changesNothing()).isFalse();
        assertThatThrownBy(() -> change("--recording=on"))
                .hasMessage("Invalid --recording 'on': expected always, watched or off");
    }

    @Test
    void printedSettingsCanBeTypedBack() {
        StationView.Settings settings = CommandLineMain.JSON
                .rebuild()
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build()
                .readValue("""
                {"name": "s", "retentionType": "bytes", "retentionValue": 3145728, "idempotencyWindowMillis": 150500,
                 "dlsPoison": true, "dlsStation": "failed", "tags": []}
                """, StationView.Settings.class);
        List<String> values = StationEdit.words(settings).stream()
                .map(line -> line.split(": +", 2)[1])
                .toList();
        assertThat(change(
                        "--retention=" + values.get(1),
                        "--idempotency-window=" + values.get(2),
                        "--dead-letters=" + values.get(3),
                        "--dls-station=" + values.get(4)))
                .isEqualTo(new StationChange("bytes", 3_145_728L, 150_500L, true, false, "failed", null, null, null));
    }

    @Test
    void aRemovalIsToldWithItsNumber() {
        assertThat(StationEdit.words(new StationChange.Removal(7, true, null))).isEqualTo("7 messages");
        assertThat(StationEdit.words(new StationChange.Removal(7, false, 1_772_460_180_000L)))
                .startsWith("about 7 messages, all stored before 2026-03-02 ");
        assertThat(StationEdit.words(new StationChange.Removal(0, true, 1L))).isEqualTo("0 messages");
    }
}
