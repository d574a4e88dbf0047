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
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Sends a dead letter to a connected member on `$memphis_dls_…`, as releases up to 0.4.0 do: not stored, and
/// without a reply subject, so that the member acknowledges it by ID. Thread-safe.
record DirectResend(Router router) {
    private static final Set<String> REPLACED_HEADERS =
            Set.of("$memphis_producedBy", "producedBy", "$memphis_pm_id", "$memphis_pm_cg_name");
    private static final String PREFIX = "$memphis_dls_";

    /// @return whether a member was subscribed
    boolean send(DeadLetter letter, String group, List<Map.Entry<String, String>> edited) {
        return send(letter, group, edited, router::deliver);
    }

    /// Beside a stored copy, for the programs that only subscribe. The SDKs and the members of other protocols pull
    /// the copy; they are recognized by the names of their queue groups.
    void sendToListeners(DeadLetter letter, String group, List<Map.Entry<String, String>> edited) {
        Predicate<String> pullsTheCopy = queue ->
                queue.startsWith("$memphis_") || queue.replace('.', '#').equals(group.replace('.', '#'));
        send(letter, group, edited, (subject, message) -> router.deliverExcept(subject, message, pullsTheCopy));
    }

    private static boolean send(
            DeadLetter letter,
            String group,
            List<Map.Entry<String, String>> edited,
            BiPredicate<String, Message> deliver) {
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
        boolean isHeard = false;
        // Older SDKs subscribe to the second form.
        for (String subject : List.of(PREFIX + station + "." + member, PREFIX + station + "_" + member)) {
            isHeard |= deliver.test(subject, new Message(subject, "", block, letter.payload()));
        }
        return isHeard;
    }
}
