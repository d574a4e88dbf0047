package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.subject.SubjectPattern;

/// A schedule acts for its author later, so the author needs the permissions for the subjects in its headers now.
public record SchedulePermissions(Permissions permissions, SubjectSpace space) {
    /// The sender, marked if the headers ask for something that it may not do. A stream that would act on them
    /// refuses the message; for subscribers they are ordinary headers.
    public ClientIdentity check(Message message, ClientIdentity sender) {
        if (!message.hasHeaders()) {
            return sender;
        }
        byte[] headers = message.headers();
        if (HeaderBlock.headersOf(headers, ScheduleHeaders.PATTERN).isEmpty()) {
            return sender;
        }
        headers = HeaderBlock.withoutBareLineEnds(headers);
        for (String name : new String[] {ScheduleHeaders.TARGET, ScheduleHeaders.SCHEDULER}) {
            String subject = ScheduleHeaders.value(headers, name);
            if (ScheduleHeaders.isValidSubject(subject)
                    && !(permissions.mayPublish(subject) && reaches(message, subject))) {
                return sender.withDenied("publish to " + subject);
            }
        }
        String source = ScheduleHeaders.value(headers, ScheduleHeaders.SOURCE);
        return ScheduleHeaders.isValidSubject(source)
                        && !(permissions.maySubscribe(source, "")
                                && permissions.mayReceive(source)
                                && reaches(message, source))
                ? sender.withDenied("subscribe to " + source)
                : sender;
    }

    /// Whether the sender reaches the subject in the account that the message goes to, which an import can change.
    private boolean reaches(Message message, String subject) {
        if (space.isAlone()) {
            return true;
        }
        String routed = space.outgoing(message.subject());
        String account = routed.charAt(0) == SubjectPattern.APART ? routed.substring(0, routed.indexOf('.') + 1) : "";
        return space.outgoing(subject).equals(account + subject);
    }
}
