package dev.stationmaster.engine.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerConfig.DeliverPolicy;
import dev.stationmaster.engine.consumer.ConsumerProgress.Count;
import dev.stationmaster.engine.consumer.ConsumerProgress.Delay;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamConfigCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final ConsumerProgress PROGRESS = new ConsumerProgress(
            1L << 40,
            12,
            List.of(new Range(1, 1), new Range(5, 1_000_000)),
            List.of(new Count(7, 3)),
            List.of(new Delay(7, 1_700_000_000_000_000_000L)),
            List.of(new Exhausted(9, 10, "schlecht – bad")));

    private static final ConsumerConfig CONSUMER = new ConsumerConfig(
            "c",
            true,
            false,
            "d",
            DeliverPolicy.BY_START_TIME,
            3,
            -5,
            AckPolicy.ALL,
            1,
            -1,
            List.of(1L, 2L),
            List.of("a", "b.>"),
            false,
            true,
            8,
            "50%",
            512,
            -1,
            100,
            true,
            false,
            1,
            2,
            3,
            "to",
            "group",
            9,
            3,
            true,
            false,
            Map.of("k", "v", "a", "b"),
            true,
            PriorityGroups.NONE);

    /// [#CONSUMER] after its version, as releases before feature level 4 store it.
    private static final String CONSUMER_FIELDS =
            "0163010001640d42595f53544152545f54494d4503fffffffffffffffb03414c4c02000201020201"
                    + "6103622e3e0001090335302581040065010002030402746f0567726f75700a0401000201610162016b017601";

    @Test
    void progressComesBackAsItWas() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ConsumerProgressCodec.write(new DataOutputStream(out), PROGRESS);
        assertThat(ConsumerProgressCodec.read(input(out.toByteArray()))).isEqualTo(PROGRESS);
    }

    @Test
    void configurationsComeBackAsTheyWere() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ConsumerConfigCodec.write(new DataOutputStream(out), CONSUMER);
        StreamConfig stream = StreamConfig.of("S", List.of("s.>", "t"));
        StreamConfigCodec.write(new DataOutputStream(out), stream);
        DataInputStream in = input(out.toByteArray());
        assertThat(ConsumerConfigCodec.read(in)).isEqualTo(CONSUMER);
        assertThat(StreamConfigCodec.read(in)).isEqualTo(stream);
    }

    @Test
    void aConsumerWithoutPriorityGroupsKeepsVersion1() throws IOException {
        assertThat(hex(CONSUMER)).isEqualTo("01" + CONSUMER_FIELDS);
    }

    @Test
    void priorityGroupsFollowTheFieldsOfVersion1() throws IOException {
        String stored = "02" + CONSUMER_FIELDS + "0d50494e4e45445f434c49454e54" + "010161" + "07";
        ConsumerConfig config = ConsumerConfigCodec.read(input(HexFormat.of().parseHex(stored)));
        assertThat(config.priority())
                .isEqualTo(new PriorityGroups(PriorityGroups.Policy.PINNED_CLIENT, List.of("a"), 7));
        assertThat(hex(config)).isEqualTo(stored);
    }

    @Test
    void anImageShowsWhetherItHasPriorityGroups() throws IOException {
        ConsumerDraft draft = new ConsumerDraft(CONSUMER);
        draft.priority = new PriorityGroups(PriorityGroups.Policy.OVERFLOW, List.of("a"), 0);
        assertThat(ConsumerState.hasPriorityGroups(image(draft.build()))).isTrue();
        assertThat(ConsumerState.hasPriorityGroups(image(CONSUMER))).isFalse();
    }

    private static byte[] image(ConsumerConfig config) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ConsumerState.create(config, 0, ConsumerStart.at(1)).write(new DataOutputStream(out));
        return out.toByteArray();
    }

    private static String hex(ConsumerConfig config) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ConsumerConfigCodec.write(new DataOutputStream(out), config);
        return HexFormat.of().formatHex(out.toByteArray());
    }

    @Test
    void cutBytesAreRefusedAtEveryPosition() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ConsumerConfigCodec.write(new DataOutputStream(out), CONSUMER);
        byte[] whole = out.toByteArray();
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = java.util.Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> ConsumerConfigCodec.read(input(cut))).isInstanceOf(IOException.class);
        }
    }

    @Test
    void anUnknownVersionIsRefused() {
        assertThatThrownBy(() -> ConsumerProgressCodec.read(input(new byte[] {3, 0, 0})))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("version 3");
    }

    private static DataInputStream input(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}
