package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.SearchText;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Dead letters as callers name them, in the store's words.
public final class Choices {
    private static final int IDS_MAX = 10_000;

    private Choices() {}

    static DeadLetterChoice of(LetterSelection selection) {
        List<Long> ids = selection.ids() == null ? List.of() : selection.ids();
        int length = text(selection.text()).length();
        if (length > SearchText.LENGTH_MAX) {
            throw Refusal.invalid(String.format(
                    Locale.ROOT,
                    "Search text of %,d characters exceeds the limit of %,d",
                    length,
                    SearchText.LENGTH_MAX));
        }
        return DeadLetterChoice.of(
                        ids,
                        StationsReply.nameOf(text(selection.station())),
                        text(selection.group()),
                        selection.cause(),
                        text(selection.text()))
                .toBuilder()
                .maxId(selection.maxId())
                .build();
    }

    /// For calls that change something: whoever forgets to say which letters he means does not mean all.
    ///
    /// @throws Refusal `INVALID`
    public static DeadLetterChoice named(LetterSelection selection) {
        int ids = selection.ids() == null ? 0 : selection.ids().size();
        if (ids == 0 && text(selection.station()).isEmpty()) {
            throw Refusal.invalid("Specify 'ids' or 'station' to select dead letters");
        }
        if (ids > IDS_MAX) {
            throw Refusal.invalid(
                    String.format(Locale.ROOT, "Field 'ids' has %,d entries; the limit is %,d", ids, IDS_MAX));
        }
        if (ids > 0 && selection.maxId() != null) {
            throw Refusal.invalid("Fields 'ids' and 'maxId' cannot be combined");
        }
        requirePositive("maxId", selection.maxId());
        requirePositive("maxCount", selection.maxCount());
        return of(selection);
    }

    private static void requirePositive(String field, @Nullable Long value) {
        if (value != null && value < 1) {
            throw Refusal.invalid("Field '" + field + "' must be at least 1, but is " + value);
        }
    }

    /// `maxId` alone is not exact: brokers commit IDs out of order, and an undo restores lower ones.
    ///
    /// @param count how many dead letters the selection has now
    /// @throws Refusal `REFUSED` if that is more than the caller has counted
    public static void requireMaxCount(LetterSelection selection, long count) {
        Long maxCount = selection.maxCount();
        if (maxCount != null && count > maxCount) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-SELECTION-CHANGED",
                    String.format(
                            Locale.ROOT,
                            "The selection now has %,d dead letters instead of %,d. Nothing was changed; check them and try again",
                            count,
                            maxCount));
        }
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }
}
