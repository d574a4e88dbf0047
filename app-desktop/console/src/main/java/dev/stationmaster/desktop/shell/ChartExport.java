package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.ChartCsv;
import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javafx.stage.FileChooser;
import javax.imageio.ImageIO;

/// Saves charts as PNG or CSV files, in the background.
public final class ChartExport {
    private final Desk desk;

    public ChartExport(Desk desk) {
        this.desk = desk;
    }

    /// Asks for a file with the system's save dialog, which also confirms overwriting.
    public static Optional<Path> showSaveDialog(Node owner, String name, String extension) {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName(name.replaceAll("[^\\p{L}\\p{N}._-]", "_") + "." + extension);
        chooser.getExtensionFilters()
                .add(new FileChooser.ExtensionFilter(extension.toUpperCase(Locale.ROOT), "*." + extension));
        return Optional.ofNullable(chooser.showSaveDialog(owner.getScene().getWindow()))
                .map(File::toPath);
    }

    void saveCsv(List<ChartData> charts, Path file) {
        save(file, _ -> ChartCsv.of(charts).getBytes(StandardCharsets.UTF_8));
    }

    public void saveText(String text, Path file) {
        save(file, _ -> text.getBytes(StandardCharsets.UTF_8));
    }

    public void savePng(Node charts, Path file) {
        SnapshotParameters parameters = new SnapshotParameters();
        parameters.setFill(desk.theme().palette().get("surface"));
        Image image = charts.snapshot(parameters, null);
        save(file, _ -> png(image));
    }

    private void save(Path file, BackgroundTask.Work<byte[]> content) {
        BackgroundTask<Path> task = BackgroundTask.quiet("export a chart", progress -> {
            try {
                return Files.write(file, content.call(progress));
            } catch (IOException failure) {
                throw new IOException(t("chart.export.failed", file, failure), failure);
            }
        });
        desk.runner()
                .run(task.onSuccess(_ -> desk.notices().done(t("chart.export.done", file)))
                        .onFailure(desk.notices()::failed));
    }

    private static byte[] png(Image image) throws IOException {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        int[] pixels = new int[width * height];
        image.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        BufferedImage copy = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        copy.setRGB(0, 0, width, height, pixels, 0, width);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(copy, "png", bytes);
        return bytes.toByteArray();
    }
}
