package dev.stationmaster.desktop.export;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayUpload;
import dev.stationmaster.gateway.contract.ReplayUpload.Content;
import dev.stationmaster.gateway.contract.ReplayUpload.Line;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Uploads a file for a replay, part by part. Confined to the thread that runs it.
public final class StationImport {
    private static final int PART_BYTES = 1 << 20;
    private static final int LINE_OVERHEAD_BYTES = 100;
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(1);

    private final BiConsumer<String, ReplayUpload> send;
    private final String id = UUID.randomUUID().toString();
    private final List<Line> part = new ArrayList<>();
    private long partBytes;
    private long messages;
    private boolean hasBegun;

    /// @param send sends a part of the upload with this ID
    public StationImport(BiConsumer<String, ReplayUpload> send) {
        this.send = send;
    }

    /// Reads the whole file, and sends nothing.
    ///
    /// @throws InvalidInputException naming the first bad line
    public static ImportSummary validate(ImportFile file) throws InterruptedException {
        long[] count = {0};
        List<Line> first = new ArrayList<>();
        ImportFormat format = ImportReader.read(file, (line, _) -> {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (count[0]++ == 0) {
                first.add(line);
            }
            return true;
        });
        if (count[0] == 0) {
            throw new InvalidInputException(file.name() + " contains no messages");
        }
        return new ImportSummary(
                format,
                count[0],
                Objects.requireNonNull(first.getFirst().message()).bytes());
    }

    /// Validates a request without uploading the file: it previews the first message alone.
    ///
    /// @param messages as [#validate] has counted them
    /// @param start sends a request
    /// @return what the replay would do
    public String preview(ImportFile file, long messages, ReplayRequest request, Function<ReplayRequest, JobView> start)
            throws InterruptedException {
        ImportReader.read(file, (line, _) -> {
            add(line);
            return false;
        });
        flush();
        ReplayRequest sample = new ReplayRequest(
                ReplayRequest.Source.upload(id, this.messages),
                request.target(),
                request.edits(),
                request.itemsPerSecond(),
                true);
        String note = StationName.inText(start.apply(sample).note());
        return messages == 1
                ? note
                : note.replaceFirst("1 message", String.format(Locale.ROOT, "%,d messages", messages));
    }

    /// @return the source that names the upload
    /// @throws InvalidInputException as [#validate]
    public ReplayRequest.Source upload(ImportFile file, StationExport.Progress progress) throws InterruptedException {
        ImportReader.read(file, (line, read) -> {
            if (add(line)) {
                progress.at(read, messages);
            }
            return true;
        });
        flush();
        return ReplayRequest.Source.upload(id, this.messages);
    }

    /// @return whether it has sent the previous part
    private boolean add(Line line) throws InterruptedException {
        Content message = Objects.requireNonNull(line.message());
        // Escapes could make a text six times as long.
        String payload = message.payload() != null
                ? message.payload()
                : Base64.getEncoder().encodeToString(message.bytes());
        List<MessagesView.Header> headers = Objects.requireNonNullElse(message.headers(), List.of());
        long bytes = LINE_OVERHEAD_BYTES
                + payload.length()
                + headers.stream()
                        .mapToLong(header -> LINE_OVERHEAD_BYTES
                                + header.name().length()
                                + header.value().length())
                        .sum();
        boolean isFull = partBytes + bytes > PART_BYTES;
        if (isFull) {
            flush();
        }
        part.add(new Line(
                line.number(),
                new Content(message.partition(), message.subject(), headers, null, payload),
                line.element()));
        partBytes += bytes;
        return isFull;
    }

    private void flush() throws InterruptedException {
        long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (!part.isEmpty()) {
            try {
                send.accept(id, new ReplayUpload(List.copyOf(part)));
                hasBegun = true;
                messages += part.size();
                part.clear();
                partBytes = 0;
            } catch (LinkException failure) {
                if (!failure.isPassing() && partBytes > PART_BYTES) {
                    throw new InvalidInputException(
                            part.getFirst().label() + " cannot be uploaded: "
                                    + failure.problem().message(),
                            failure);
                }
                if (!hasBegun || !failure.isPassing() || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
                Thread.sleep(RETRY_BACKOFF);
            }
        }
    }
}
