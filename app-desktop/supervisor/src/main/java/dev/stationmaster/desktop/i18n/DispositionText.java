package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.contract.DispositionQuery;
import dev.stationmaster.gateway.contract.DispositionCounts;
import dev.stationmaster.gateway.contract.GroupLedger;
import java.util.List;
import java.util.stream.Stream;

/// Describes what became of messages in a consumer group, for the console and the command line.
public final class DispositionText {
    /// A row of a ledger.
    public record Term(String label, long messages, String disposition) {}

    private DispositionText() {}

    /// One of a later release is shown as it is.
    public static String of(String disposition) {
        boolean isKnown = disposition.equals("dead") || DispositionQuery.LABELS.contains(disposition);
        return isKnown ? t("messages.state." + disposition) : disposition;
    }

    /// The terms that most groups do not have, unless they are zero.
    public static List<Term> otherTerms(GroupLedger ledger) {
        DispositionCounts counts = ledger.dispositions();
        return counts == null
                ? List.of()
                : positive(
                        new Term(t("ledger.forwarded"), counts.forwarded(), "forwarded"),
                        new Term(t("ledger.discarded"), counts.discarded(), "discarded"),
                        new Term(t("ledger.saved"), counts.saved(), "saved"));
    }

    /// How the dead letters have ended, as far as they have.
    public static List<Term> deadLetterEnds(GroupLedger ledger) {
        DispositionCounts counts = ledger.dispositions();
        return counts == null
                ? List.of()
                : positive(
                        new Term(t("ledger.end.resent"), counts.resent(), "resent"),
                        new Term(t("ledger.end.republished"), counts.republished(), "republished"),
                        new Term(t("ledger.end.dropped"), counts.dropped(), "dropped"),
                        new Term(t("ledger.end.expired"), counts.expired(), "dead-letter-expired"));
    }

    private static List<Term> positive(Term... terms) {
        return Stream.of(terms).filter(term -> term.messages() > 0).toList();
    }
}
