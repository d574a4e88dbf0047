package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamFeatures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The commands and the image of feature levels 2 and 3 as they are on disks. The fixtures never change.
class MetaFormatTest {
    @Test
    void storedCommandsLeadToTheStoredImage() throws IOException {
        MetaState state = new MetaState();
        for (byte[] command : fixture("commands.hex")) {
            state.apply(MetaCodec.decode(command), 5);
        }
        MetaState stored = MetaWorld.restore(fixture("image.hex").getFirst());

        assertThat(MetaWorld.image(stored)).isEqualTo(MetaWorld.image(state));
        assertThat(stored.featureLevel()).isEqualTo(2);
        UserRef ana =
                new UserRef("ana", "application", "hash", true, List.of("a*"), List.of(), List.of(), List.of("b"));
        assertThat(stored.users()).isEqualTo(UserTable.of(4, 1, List.of(ana)));
        assertThat(stored.parts().add(new MetaCommand.Part(9, 2, 3, new byte[] {3}), 5))
                .containsExactly(1, 2, 3);
    }

    @Test
    void storedSchemaTermsOfARestoreAreRead() {
        String stored = "\25\1{\"stationId\":7,\"terms\":[{\"schema\":\"invoice\",\"kind\":\"json\",\"version\":2,"
                + "\"textHash\":-3,\"fromNanos\":4,\"untilNanos\":5}]}";
        assertThat(MetaCodec.decode(stored.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(
                        new MetaCommand.RestoreSchemaTerms(7, List.of(new SchemaTerm("invoice", "json", 2, -3, 4, 5))));
    }

    @Test
    void streamFeaturesAreStoredOnlyIfOneIsOn() {
        StreamConfig plain = StreamConfig.of("s", List.of("s"));
        assertThat(MetaCodec.JSON.writeValueAsString(plain)).doesNotContain("features");
        for (StreamConfig config : List.of(plain, plain.withFeatures(new StreamFeatures(true, 5, true, false, true)))) {
            MetaCommand update = new MetaCommand.BeginUpdate(config, 1);
            assertThat(MetaCodec.decode(MetaCodec.encode(update))).isEqualTo(update);
        }
    }

    @Test
    void imageKeepsVersionOneUntilTheLevelIsRaised() {
        MetaState state = new MetaState();
        assertThat(MetaWorld.image(state)).startsWith(1, 0, 0, 0, 0, 0, 0, 0, 7);
        state.apply(new MetaCommand.RaiseFeatureLevel(2), 0);
        state.apply(new MetaCommand.RaiseFeatureLevel(1), 0);
        assertThat(MetaWorld.image(state)).startsWith(2, 0, 0, 0, 2);
    }

    @Test
    void higherLevelIsRefusedInLogAndImage() throws IOException {
        int higher = FeatureLevel.SUPPORTED + 1;
        MetaState state = new MetaState();
        assertThatThrownBy(() -> state.apply(new MetaCommand.RaiseFeatureLevel(higher), 0))
                .hasCauseInstanceOf(UnsupportedFormatException.class)
                .hasMessageContainingAll("feature level " + higher, "up to " + FeatureLevel.SUPPORTED);
        assertThat(state.featureLevel()).isEqualTo(FeatureLevel.BASE);

        byte[] image = fixture("image.hex").getFirst();
        ByteBuffer.wrap(image).putInt(1, higher);
        assertThatThrownBy(() -> MetaWorld.restore(image)).hasCauseInstanceOf(UnsupportedFormatException.class);
    }

    private static List<byte[]> fixture(String name) throws IOException {
        try (InputStream in = MetaFormatTest.class.getResourceAsStream("/meta-level-2/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(HexFormat.of()::parseHex)
                    .toList();
        }
    }
}
