package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Iterator;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.image.Image;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.jspecify.annotations.Nullable;

/// A payload that is a picture: PNG, JPEG or GIF, of which the first frame is shown. Made off the FX thread.
///
/// @param image of at most [#SIDE_MAX] pixels a side, null where it cannot be shown
/// @param about its size, or why it cannot be shown
record Picture(@Nullable Image image, String about) {
    private static final int SIDE_MAX = 2_000;
    private static final long PIXELS_MAX = 100_000_000;

    static boolean isOne(byte[] bytes) {
        return Unpacked.begins(bytes, 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n')
                || Unpacked.begins(bytes, 0xff, 0xd8, 0xff)
                || Unpacked.begins(bytes, 'G', 'I', 'F', '8', '7', 'a')
                || Unpacked.begins(bytes, 'G', 'I', 'F', '8', '9', 'a');
    }

    static Picture of(byte[] bytes) {
        // The platform's own choice would be a file on the disk.
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
            if (!readers.hasNext()) {
                return new Picture(null, t("payload.picture.none"));
            }
            ImageReader reader = readers.next();
            try {
                reader.setInput(in, true, true);
                return read(reader);
            } finally {
                reader.dispose();
            }
        } catch (IOException | RuntimeException damage) {
            // The readers of the platform answer some damage with exceptions of their own mistakes.
            return new Picture(null, t("payload.picture.damaged", String.valueOf(damage.getMessage())));
        }
    }

    private static Picture read(ImageReader reader) throws IOException {
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        String size = t("payload.picture", Figures.count((long) width), Figures.count((long) height));
        if ((long) width * height > PIXELS_MAX) {
            return new Picture(null, t("payload.picture.large", size, Figures.count(PIXELS_MAX)));
        }
        int step = Math.ceilDiv(Math.max(width, height), SIDE_MAX);
        ImageReadParam param = reader.getDefaultReadParam();
        param.setSourceSubsampling(step, step, 0, 0);
        BufferedImage image = reader.read(0, param);
        return new Picture(SwingFXUtils.toFXImage(image, null), size);
    }
}
