package dev.stationmaster.engine.backup;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import java.util.Optional;
import java.util.Set;

/// Adapts an archive to a stream that is restored under another name, beside its original. Immutable.
///
/// @param from the start of the subjects that contain the original's name; `""` if they do not
/// @param to what replaces it
record Renaming(String from, String to) {
    private static final Set<String> SUBJECT_HEADERS = Set.of(
            ScheduleHeaders.TARGET, ScheduleHeaders.SOURCE, ScheduleHeaders.SCHEDULER, ResentCopies.SUBJECT_HEADER);

    StoredMessage apply(StoredMessage message) {
        byte[] headers = message.headers();
        if (SUBJECT_HEADERS.stream().anyMatch(name -> HeaderBlock.value(message.headers(), name) != null)) {
            headers = HeaderBlock.of(HeaderBlock.exactHeaders(headers).stream()
                    .map(header -> SUBJECT_HEADERS.contains(header.name())
                            ? new Header(header.name(), subject(header.value()))
                            : header)
                    .toList());
        }
        return new StoredMessage(
                message.sequence(), message.timeNanos(), subject(message.subject()), headers, message.payload());
    }

    /// Empty for a push consumer, which would deliver to the subscribers of the original.
    Optional<ConsumerConfig> apply(ConsumerConfig config) {
        ConsumerDraft draft = new ConsumerDraft(config);
        draft.filters = draft.filters.stream().map(this::subject).toList();
        return config.isPush() ? Optional.empty() : Optional.of(draft.build());
    }

    private String subject(String original) {
        return original.startsWith(from) && !ResentCopies.isCopy(original)
                ? to + original.substring(from.length())
                : original;
    }
}
