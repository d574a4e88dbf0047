package dev.stationmaster.desktop.feature.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.preview.PreviewBuckets;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BucketModelsTest {
    private final List<String> calls = new ArrayList<>();
    private final PreviewBuckets link = new PreviewBuckets(calls::add);
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final KeysModel keys = new KeysModel("b", () -> link, runner, Clock.systemUTC());

    private List<String> shownKeys() {
        return keys.state().best().orElseThrow().page().rows().stream()
                .map(KeyRevision::key)
                .toList();
    }

    @Test
    void keysAreListedAgainOnlyAfterAChange() {
        keys.refresh();
        keys.refresh();
        assertThat(calls).containsExactly("bucket b", "keys b", "bucket b");

        link.set("added", new byte[0]);
        keys.refresh();
        assertThat(shownKeys()).startsWith("added").isSorted();
    }

    @Test
    void pagesTurnBothWaysAndAFilterReturnsToTheFirst() {
        link.pageSize = 2;
        keys.refresh();
        keys.nextPage();
        assertThat(shownKeys()).singleElement().asString().startsWith("checkout");
        keys.previousPage();
        assertThat(shownKeys()).containsExactly("greeting", "signature");

        keys.nextPage();
        keys.setFilter("greet");
        assertThat(shownKeys()).containsExactly("greeting");
        keys.setFilter("absent");
        assertThat(keys.state())
                .isInstanceOfSatisfying(
                        ViewState.Empty.class,
                        empty -> assertThat(empty.reason()).isEqualTo(ViewState.Reason.NONE_MATCH));
    }

    @Test
    void aWatchShowsEachChangeOnceAndKeepsTheNewest() {
        KeyWatchModel watch = new KeyWatchModel("b", () -> link, runner, Clock.systemUTC());
        watch.watch("counter");
        List<Long> revisions = new ArrayList<>();
        for (int batch = 0; batch < 3; batch++) {
            IntStream.range(0, 400).forEach(_ -> revisions.addFirst(link.set("counter", new byte[0])));
            watch.refresh();
        }
        assertThat(watch.state().best().orElseThrow().rows().stream()
                        .map(KeyRevision::revision)
                        .toList())
                .isEqualTo(revisions.subList(0, KeyWatchModel.ROWS_MAX));
    }

    @Test
    void aKeyWithTheNameOfAMaskedFieldIsMaskedWhole() {
        FieldMask mask = new FieldMask(List.of("password"));
        byte[] value = "hunter2".getBytes(UTF_8);
        assertThat(ValueMask.apply(mask, "db.Password", value)).asString(UTF_8).isEqualTo(FieldMask.MARK);
        assertThat(ValueMask.apply(mask, "password.hint", value)).isEqualTo(value);
    }

    @Test
    void onlyValuesThatATextAreaPreservesAreEditedAsText() {
        assertThat(ValueFormat.TEXT.format("Grüße\n\t".getBytes(UTF_8))).contains("Grüße\n\t");
        for (byte[] value : List.of(new byte[] {'a', '\r', '\n'}, new byte[] {0}, new byte[] {(byte) 0xc3})) {
            assertThat(ValueFormat.TEXT.format(value)).isEmpty();
            assertThat(ValueFormat.HEX.parse(ValueFormat.HEX.format(value).orElseThrow()))
                    .isEqualTo(value);
        }
        assertThatThrownBy(() -> ValueFormat.HEX.parse("0f f")).hasMessageContaining("not valid hexadecimal");
    }
}
