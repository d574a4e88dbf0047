package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.metadata.DeadLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Sends a dead letter to a connected member on `$memphis_dls_…`, as releases up to 0.4.0 do: not stored, and
/// without a reply subject, so that the member acknowledges it by ID. Thread-safe.
record DirectResend(Router router) {
    private static final Set<String> REPLACED_HEADERS =
            Set.of("$memphis_producedBy", "producedBy", "$memphis_pm_id", "$memphis_pm_cg_name");
    private static final String PREFIX = "$memphis_dls_";

    /// @return whether a member was subscribed
    boolean send(DeadLetter letter, String group, List<Map.Entry<String, String>> edited) {
        List<Header> headers = new ArrayList<>();
        edited.forEach(header -> headers.add(new Header(header.getKey(), header.getValue())));
        // A message that was republished from an earlier resend has its ID, and clients acknowledge the first.
        headers.removeIf(header -> REPLACED_HEADERS.contains(header.name()) || ResentCopies.isOwnHeader(header.name()));
        headers.add(new Header("$memphis_pm_id", Long.toString(letter.id())));
        headers.add(new Header("$memphis_pm_cg_name", group));
        headers.add(new Header("$memphis_producedBy", "$memphis_dls"));
        byte[] block = HeaderBlock.of(headers);
        String station = letter.station().replace('.', '#');
        String member = group.replace('.', '#');
        boolean current = deliver(PREFIX + station + "." + member, block, letter.payload());
        boolean older = deliver(PREFIX + station + "_" + member, block, letter.payload());
        return current || older;
    }

    private boolean deliver(String subject, byte[] headers, byte[] payload) {
        return router.deliver(subject, new Message(subject, "", headers, payload));
    }
}
