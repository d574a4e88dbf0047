package dev.stationmaster.gateway.replay;

import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ReplayUpload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The lines of an upload. One part is in memory at a time.
final class UploadSource implements ItemSource {
    private static final Pattern STATION_SUBJECT = Pattern.compile("([^.]+)\\$\\d+\\.final(\\..*)?", Pattern.DOTALL);

    private final Uploads.Upload upload;
    private List<ReplayUpload.Line> part = List.of();

    UploadSource(Uploads.Upload upload) {
        this.upload = upload;
    }

    @Override
    public Count count() {
        return new Count(upload.messages(), true);
    }

    @Override
    public Optional<Page> read(long position, int itemsMax) {
        if (part.isEmpty()
                || part.getLast().number() <= position
                || part.getFirst().number() > position + 1) {
            part = upload.partAfter(position);
        }
        List<Item> items = part.stream()
                .filter(line -> line.number() > position)
                .limit(itemsMax)
                .map(UploadSource::item)
                .toList();
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(new Page(items, List.of(), items.getLast().number()));
    }

    private static Item item(ReplayUpload.Line line) {
        ReplayUpload.Content message = Objects.requireNonNull(line.message());
        String subject = Objects.requireNonNullElse(message.subject(), "");
        Matcher ofStation = STATION_SUBJECT.matcher(subject);
        return new Item(
                line.number(),
                line.label(),
                ofStation.matches() ? ofStation.group(1).replace('#', '.') : "",
                Objects.requireNonNullElse(message.partition(), 0),
                0,
                subject,
                Objects.requireNonNullElse(message.headers(), List.<MessagesView.Header>of()).stream()
                        .map(header -> Map.entry(
                                Item.exact(header.name(), header.nameBase64()),
                                Item.exact(header.value(), header.valueBase64())))
                        .toList(),
                message.bytes());
    }

    @Override
    public void onDone() {
        upload.delete();
    }
}
