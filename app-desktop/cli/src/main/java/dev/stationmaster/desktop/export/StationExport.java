package dev.stationmaster.desktop.export;

import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Takes messages along into a file, page by page, however many they are. A partition whose leader moves and a gateway
/// that starts anew are waited for. Confined to the thread that runs it.
public final class StationExport {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration REST = Duration.ofSeconds(1);

    /// Hears how far it is.
    @FunctionalInterface
    public interface Progress {
        /// @param part of all messages that are looked at, 0 to 1
        void at(double part, long messages);
    }

    /// @param damaged messages that are missing, because their bytes on the disk are not those that were written
    public record Done(long messages, List<MessagePlace> damaged) {
        public Done {
            damaged = List.copyOf(damaged);
        }
    }

    private final Function<ExportSpan, ExportView> read;
    private final Progress progress;
    private final List<MessagePlace> damaged = new ArrayList<>();
    private long messages;
    private boolean hasBegun;

    /// @param read asks the cluster for the next page
    public StationExport(Function<ExportSpan, ExportView> read, Progress progress) {
        this.read = read;
        this.progress = progress;
    }

    /// Writes all messages of the spans; what is there under that name is replaced at the end.
    ///
    /// @throws LinkException `SM-EXPORT-CUT` when it ended early: then there is no such file, but one that says by
    ///     its name that it is not whole
    public Done run(List<ExportSpan> spans, ExportFormat format, Path target) throws InterruptedException {
        Path file = target.toAbsolutePath();
        try (MessageFile out = format.open(file)) {
            for (int i = 0; i < spans.size(); i++) {
                write(spans.get(i), out, i, spans.size());
            }
            out.finish();
            return new Done(messages, damaged);
        } catch (IOException failure) {
            if (messages == 0) {
                throw LinkException.refused("SM-EXPORT", "Failed to write " + target + ": " + reason(failure));
            }
            throw cut(file, reason(failure));
        } catch (LinkException failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (messages == 0) {
                forget(file);
                throw failure;
            }
            throw cut(file, failure.problem().message());
        }
    }

    private void write(ExportSpan span, MessageFile out, int before, int all) throws IOException, InterruptedException {
        ExportSpan rest = span;
        long sequences = 0;
        ExportView page;
        do {
            page = page(rest);
            for (ExportView.Message message : page.messages()) {
                out.write(message);
                messages++;
            }
            damaged.addAll(page.damaged());
            sequences = Math.max(sequences, page.left() + page.messages().size());
            progress.at((before + (sequences == 0 ? 1 : 1 - (double) page.left() / sequences)) / all, messages);
            rest = rest.after(page);
        } while (page.next() != null);
    }

    /// Who has got something is patient; before that, a wrong address shall be told at once.
    private ExportView page(ExportSpan span) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                ExportView page = read.apply(span);
                hasBegun = true;
                return page;
            } catch (LinkException failure) {
                if (!hasBegun || !failure.isPassing() || System.nanoTime() - end > 0) {
                    throw failure;
                }
                Thread.sleep(REST);
            }
        }
    }

    /// Nothing came, so there is nothing to keep.
    private static void forget(Path file) {
        try {
            Files.deleteIfExists(MessageFile.unfinished(file));
        } catch (IOException _) {
            // What is wrong with the export itself is what the user should hear.
        }
    }

    private LinkException cut(Path file, String reason) {
        return LinkException.refused(
                "SM-EXPORT-CUT",
                String.format(
                        Locale.ROOT,
                        "Export failed after %,d message%s: %s; %s was not written, and the partial output is in %s",
                        messages,
                        messages == 1 ? "" : "s",
                        reason,
                        file.getFileName(),
                        MessageFile.unfinished(file)));
    }

    private static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "the parent directory does not exist: " + missing.getFile();
            case AccessDeniedException denied -> "permission denied: " + denied.getFile();
            default -> String.valueOf(failure.getMessage());
        };
    }
}
