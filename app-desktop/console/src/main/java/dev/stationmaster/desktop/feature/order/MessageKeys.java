package dev.stationmaster.desktop.feature.order;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.ordering.KeyCandidates;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The keys that the lanes offer. The gateway reads their values, as the leaders do for order by key.
///
/// @param field the selected one, written as for `--order-by`; `""` until there is one
/// @param fields that the station's newest messages have, the most likely key first
record MessageKeys(String field, List<String> fields) {
    static final MessageKeys NONE = new MessageKeys("", List.of());

    MessageKeys withField(String other) {
        return new MessageKeys(other, fields);
    }

    /// Reads the station's newest messages, unless they have already given some fields. Blocks.
    MessageKeys load(ConsoleLink link, String station) {
        List<String> known = fields.isEmpty()
                ? KeyCandidates.rank(link.messages(station, MessageQuery.NEWEST).messages())
                : fields;
        return new MessageKeys(field.isEmpty() ? known.stream().findFirst().orElse("") : field, known);
    }

    /// The selected key, or the message's own if there are no fields.
    String effectiveField() {
        return field.isEmpty() ? KeyCandidates.OWN_KEY : field;
    }

    List<String> choices() {
        return Stream.concat(fields.stream(), Stream.of(KeyCandidates.OWN_KEY, KeyCandidates.SUBJECT, effectiveField()))
                .distinct()
                .toList();
    }

    /// The keys of the marks: `""` for a message without one. A message that was not read is absent.
    static Map<MessagePlace, String> of(OrderView view) {
        Map<MessagePlace, String> values = new HashMap<>();
        for (OrderView.Lane lane : view.lanes()) {
            for (OrderView.Mark mark : lane.marks()) {
                if (mark.key() != null) {
                    values.put(new MessagePlace(lane.partition(), mark.sequence()), mark.key());
                }
            }
        }
        return values;
    }
}
