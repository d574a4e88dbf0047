package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.endpoint.ApiCall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Which messages of a station to take along, from old to new.
///
/// @param partition number of the partition, 0 for all of them
/// @param from `oldest`, `seq:n`, `time:millis`, or where a page ended
/// @param until the last one: `newest`, `seq:n`, `time:millis`, or what a page gave for it
/// @param where filter that they shall match, `""` for all messages
public record ExportSpan(String station, int partition, String from, String until, String where) {

    /// Those messages alone, each run of neighbours as one span.
    public static List<ExportSpan> of(String station, List<MessagePlace> messages) {
        List<MessagePlace> sorted = messages.stream()
                .distinct()
                .sorted(Comparator.comparingInt(MessagePlace::partition).thenComparingLong(MessagePlace::sequence))
                .toList();
        List<ExportSpan> spans = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < sorted.size(); i++) {
            MessagePlace last = sorted.get(i);
            boolean goesOn = i + 1 < sorted.size()
                    && sorted.get(i + 1).equals(new MessagePlace(last.partition(), last.sequence() + 1));
            if (!goesOn) {
                spans.add(new ExportSpan(
                        station,
                        last.partition(),
                        "seq:" + sorted.get(first).sequence(),
                        "seq:" + last.sequence(),
                        ""));
                first = i + 1;
            }
        }
        return spans;
    }

    /// What is left behind a page.
    public ExportSpan after(ExportView page) {
        return new ExportSpan(station, partition, page.next() == null ? from : page.next(), page.until(), where);
    }

    /// What asks the management API for the next page.
    public ApiCall<Void, ExportView> call() {
        return MessageEndpoints.EXPORT
                .call(station)
                .query(MessageEndpoints.EXPORT_PARTITION, partition)
                .query(MessageEndpoints.EXPORT_FROM, from)
                .query(MessageEndpoints.UNTIL, until)
                .query(MessageEndpoints.EXPORT_WHERE, where);
    }
}
