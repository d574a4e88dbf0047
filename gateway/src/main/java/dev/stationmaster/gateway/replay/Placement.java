package dev.stationmaster.gateway.replay;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.ResentCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A message of a replay as one stream is to store it.
///
/// @param subject that it is published to
/// @param origin see [ReplayTicket#origin]
record Placement(String stream, String subject, List<Map.Entry<String, String>> headers, long origin) {
    /// As a [copy][ResentCopies] that only this group receives.
    Placement forGroup(String group, long repeated) {
        List<Map.Entry<String, String>> ofCopy = new ArrayList<>(headers);
        ofCopy.add(Map.entry(ResentCopies.SUBJECT_HEADER, subject));
        ofCopy.add(Map.entry(ResentCopies.ORIGIN_HEADER, Long.toString(repeated)));
        return new Placement(stream, ResentCopies.SUBJECTS + stream + "." + group.replace('.', '#'), ofCopy, repeated);
    }

    static String streamOf(StationsReply.Station station, int partition) {
        return station.partitions().stream()
                .filter(each -> each.partition() == partition)
                .findFirst()
                .orElseThrow()
                .stream();
    }
}
