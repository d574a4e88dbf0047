package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/// What is inside a packed payload: all of it, or as much as could be read.
///
/// @param bytes the payload itself where it is not packed
/// @param problem where and why it ends early, `""` when it does not
public record Unpacked(Packing packing, byte[] bytes, String problem) {
    /// More is not unpacked: a few bytes can hold gigabytes.
    static final int BYTES_MAX = 16 << 20;

    private static final int STEP = 64;

    /// How a payload is packed; gzip and zstd are told by their first bytes.
    public enum Packing {
        NONE,
        GZIP,
        ZSTD,
        ZLIB
    }

    /// @param isHead whether the payload goes on behind these bytes; then an early end is none of its faults
    public static Unpacked of(byte[] stored, boolean isHead) {
        Packing packing = packing(stored);
        if (packing == Packing.NONE) {
            return new Unpacked(packing, stored, "");
        }
        ByteArrayInputStream left = new ByteArrayInputStream(stored);
        ByteArrayOutputStream inside = new ByteArrayOutputStream();
        String problem = "";
        try (InputStream in = open(packing, left)) {
            in.transferTo(new Bounded(inside));
        } catch (TooLarge _) {
            problem = t("payload.packed.large", Figures.bytes((long) BYTES_MAX));
        } catch (IOException | MalformedInputException | IllegalArgumentException | IndexOutOfBoundsException damage) {
            int at = stored.length - left.available();
            problem = isHead
                    ? ""
                    : t(
                            "payload.packed.damaged",
                            packing.name().toLowerCase(Locale.ROOT),
                            Figures.count((long) at),
                            Figures.count((long) stored.length),
                            Figures.bytes((long) inside.size()));
        }
        if (packing == Packing.ZLIB && !problem.isEmpty()) {
            // Two bytes alone say little; only a whole stream with its checksum is one.
            return new Unpacked(Packing.NONE, stored, "");
        }
        return new Unpacked(packing, inside.toByteArray(), problem);
    }

    static Packing packing(byte[] bytes) {
        if (begins(bytes, 0x1f, 0x8b, 0x08)) {
            return Packing.GZIP;
        }
        if (begins(bytes, 0x28, 0xb5, 0x2f, 0xfd)) {
            return Packing.ZSTD;
        }
        boolean isZlib = begins(bytes, 0x78)
                && bytes.length > 6
                && (bytes[1] & 0x20) == 0
                && (0x7800 + (bytes[1] & 0xff)) % 31 == 0;
        return isZlib ? Packing.ZLIB : Packing.NONE;
    }

    static boolean begins(byte[] bytes, int... first) {
        if (bytes.length < first.length) {
            return false;
        }
        for (int i = 0; i < first.length; i++) {
            if ((bytes[i] & 0xff) != first[i]) {
                return false;
            }
        }
        return true;
    }

    /// Small steps through what is packed, so that a fault is found near its place.
    private static InputStream open(Packing packing, InputStream stored) throws IOException {
        return switch (packing) {
            case GZIP -> new GZIPInputStream(stored, STEP);
            case ZLIB -> new InflaterInputStream(stored, new Inflater(), STEP);
            case ZSTD ->
                new ZstdInputStream(new FilterInputStream(stored) {
                    @Override
                    public int read(byte[] to, int from, int length) throws IOException {
                        return super.read(to, from, Math.min(length, STEP));
                    }
                });
            case NONE -> stored;
        };
    }

    private static final class TooLarge extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static final class Bounded extends OutputStream {
        private final ByteArrayOutputStream to;

        Bounded(ByteArrayOutputStream to) {
            this.to = to;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            int room = BYTES_MAX - to.size();
            to.write(bytes, from, Math.min(room, length));
            if (length > room) {
                throw new TooLarge();
            }
        }
    }
}
