package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.Payload.Form;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import tools.jackson.dataformat.cbor.CBORMapper;

class ReadingTest {
    private static final String ORDER = "{\"id\":1,\"amount\":119.50,\"note\":\"Grüße\"}";

    private interface Packer {
        OutputStream open(OutputStream to) throws IOException;
    }

    static byte[] gzip(byte[] bytes) {
        return pack(GZIPOutputStream::new, bytes);
    }

    private static byte[] pack(Packer packer, byte[] bytes) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = packer.open(packed)) {
            out.write(bytes);
        } catch (IOException impossible) {
            throw new java.io.UncheckedIOException(impossible);
        }
        return packed.toByteArray();
    }

    static byte[] png(int width, int height) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), "png", out);
        return out.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Reading read(byte[] bytes) {
        return Reading.of(bytes, false, Optional.empty());
    }

    private static List<String> text(Reading reading) {
        return IntStream.range(0, reading.rows().size())
                .mapToObj(reading.rows()::row)
                .toList();
    }

    @Test
    void whatIsPackedIsReadAsWhatIsInside() {
        Map<String, Packer> packers =
                Map.of("gzip", GZIPOutputStream::new, "zstd", ZstdOutputStream::new, "zlib", DeflaterOutputStream::new);
        packers.forEach((name, packer) -> {
            Reading reading = read(pack(packer, bytes(ORDER)));
            assertThat(reading.form()).as(name).isEqualTo(Form.JSON);
            assertThat(reading.about()).startsWith(name + " → JSON");
            assertThat(reading.problem()).isEmpty();
            assertThat(text(reading)).contains("  \"amount\": 119.50,");
        });
        assertThat(read(bytes("x\u0001 begins like zlib")).form()).isEqualTo(Form.TEXT);
        assertThat(read(bytes("x^ begins like zlib")).isPacked()).isFalse();
    }

    /// Every cut of a packed payload says how far it could be read, and never shows nothing.
    @Test
    void aCutStreamShowsWhatCouldBeReadAndWhereItEnds() {
        byte[] long64 =
                bytes(ORDER.repeat(3_000) + new Random(7).ints(20_000).boxed().toList());
        for (Packer packer : List.<Packer>of(GZIPOutputStream::new, ZstdOutputStream::new)) {
            byte[] packed = pack(packer, long64);
            for (int cut = 11; cut < packed.length; cut += packed.length / 23) {
                byte[] part = Arrays.copyOf(packed, cut);
                Reading reading = read(part);
                assertThat(reading.problem())
                        .as("cut at %s of %s", cut, packed.length)
                        .contains(" of " + figure(cut));
                assertThat(reading.rows().row(0)).isNotEmpty();
                if (reading.form() != Form.STORED) {
                    assertThat(long64).startsWith(reading.inside());
                }
                assertThat(Reading.of(part, true, Optional.empty()).problem())
                        .as("the head of a whole one")
                        .doesNotContain("damaged");
            }
        }
    }

    private static String figure(int count) {
        return dev.stationmaster.desktop.i18n.Figures.count((long) count);
    }

    @Test
    void damageInTheMiddleNamesItsPlace() {
        byte[] packed = gzip(bytes(new Random(3).ints(50_000).boxed().toList().toString()));
        Arrays.fill(packed, 100_000, 100_200, (byte) 0xff);
        Reading reading = read(packed);
        assertThat(reading.problem()).matches("(?s).*near byte 100.\\d\\d\\d of .*");
        assertThat(reading.inside().length).isGreaterThan(50_000);
    }

    @Test
    void aBombIsUnpackedUpToALimit() {
        for (Packer packer : List.<Packer>of(GZIPOutputStream::new, ZstdOutputStream::new)) {
            Reading reading = read(pack(packer, new byte[Unpacked.BYTES_MAX + 1]));
            assertThat(reading.inside()).hasSize(Unpacked.BYTES_MAX);
            assertThat(reading.problem()).contains("Only the first 16");
        }
    }

    @Test
    void messagePackIsReadAsFields() throws IOException {
        MessageBufferPacker out = MessagePack.newDefaultBufferPacker();
        out.packMapHeader(4).packString("id").packInt(88).packString("price").packDouble(1.5);
        out.packString("raw").packBinaryHeader(2).writePayload(new byte[] {10, 11});
        out.packString("tags").packArrayHeader(2).packString("a").packNil();
        byte[] packed = out.toByteArray();
        Reading reading = read(packed);
        assertThat(reading.form()).isEqualTo(Form.MESSAGEPACK);
        assertThat(reading.json()).isEqualTo("{\"id\":88,\"price\":1.5,\"raw\":\"0x0a0b\",\"tags\":[\"a\",null]}");
        for (int cut = 1; cut < packed.length; cut++) {
            Reading part = Reading.of(Arrays.copyOf(packed, cut), false, Optional.of(Form.MESSAGEPACK));
            assertThat(part.problem()).startsWith("Decoding failed at byte " + cut);
        }
        // A length that lies takes no memory.
        byte[] lie = HexFormat.of().parseHex("81a161c67fffffff00");
        assertThat(Reading.of(lie, false, Optional.of(Form.MESSAGEPACK)).problem())
                .startsWith("Decoding failed at byte 9");
    }

    @Test
    void cborIsReadAsFields() {
        Map<String, Object> order = new HashMap<>(Map.of("list", List.of(1, 2.5, "x")));
        byte[] packed = new CBORMapper().writeValueAsBytes(order);
        assertThat(read(packed).form()).isEqualTo(Form.CBOR);
        assertThat(read(packed).json()).isEqualTo("{\"list\":[1,2.5,\"x\"]}");
        order.put("raw", new byte[] {1});
        assertThat(read(new CBORMapper().writeValueAsBytes(order)).json()).contains("\"raw\":\"0x01\"");
        for (int cut = 1; cut < packed.length; cut++) {
            assertThat(Reading.of(Arrays.copyOf(packed, cut), false, Optional.of(Form.CBOR))
                            .problem())
                    .startsWith("Decoding failed at byte");
        }
    }

    /// Whatever is a text is read as one; and noise is hardly ever taken for fields.
    @Test
    void textIsNeverTakenForPackedFields() {
        Random random = new Random(17);
        int noise = 0;
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(1, 12), 1, 0x800)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            assertThat(Payload.guess(bytes(text))).isIn(Form.TEXT, Form.JSON);
            byte[] any = new byte[random.nextInt(4, 60)];
            random.nextBytes(any);
            Form form = Payload.guess(any);
            noise += form == Form.MESSAGEPACK || form == Form.CBOR ? 1 : 0;
        }
        assertThat(noise).isLessThan(20);
    }

    @Test
    void whatIsWrongIsNamedWithItsPlace() {
        Reading broken = read(bytes("{\n \"a\": }"));
        assertThat(broken.form()).isEqualTo(Form.TEXT);
        assertThat(broken.problem()).startsWith("Not valid JSON: line 2, column");
        byte[] noText = {'a', 'b', (byte) 0xc3, '(', 'c'};
        Reading asText = Reading.of(noText, false, Optional.of(Form.TEXT));
        assertThat(asText.problem()).contains("byte offset 2");
        assertThat(text(asText)).containsExactly("ab\ufffd(c");
    }

    @Test
    void aTimeBeyondAllTimesIsAFaultWithItsPlace() {
        byte[] packed = {
            (byte) 0x81, (byte) 0xa1, 't', (byte) 0xc7, 12, -1, 0, 0, 0, 0, 0x7f, -1, -1, -1, -1, -1, -1, -1
        };
        Reading reading = Reading.of(packed, false, Optional.of(Form.MESSAGEPACK));
        assertThat(reading.problem()).contains("byte 18");
    }

    @Test
    void theHeadOfALongerPayloadIsNoFault() {
        Reading reading = Reading.of(bytes("{\"a\":[1,2"), true, Optional.empty());
        assertThat(reading.form()).isEqualTo(Form.JSON);
        assertThat(reading.problem()).isEmpty();
    }

    @Test
    void aPictureIsBoundedInPixels() throws IOException {
        Reading reading = read(png(5_000, 10));
        assertThat(reading.about()).matches("5.000 × 10 pixels");
        assertThat(reading.picture().image().getWidth()).isLessThanOrEqualTo(2_000);
        byte[] huge = png(10, 10);
        // Its header claims 60 000 by 60 000 pixels.
        for (int at : new int[] {16, 20}) {
            huge[at + 2] = (byte) 0xea;
            huge[at + 3] = 0x60;
        }
        assertThat(read(huge).picture()).isNull();
        assertThat(read(huge).problem()).contains("exceeds the display limit");
        assertThat(read(Arrays.copyOf(png(10, 10), 40)).problem()).isNotEmpty();
    }
}
