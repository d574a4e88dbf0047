package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.LetterComparison;
import dev.stationmaster.gateway.contract.LetterComparison.Good;
import dev.stationmaster.gateway.contract.MendPreview;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.mend.Mended;
import dev.stationmaster.gateway.mend.Mending;
import dev.stationmaster.gateway.mend.Suggestion;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How dead letters can be mended: beside a good message, and tried. Changes nothing.
public final class MendQuery {
    /// Good messages of a dead letter's station, the one to show first.
    public interface Examples {
        List<Good> of(DeadLetter letter) throws InterruptedException;
    }

    private final DeadLetterStore letters;
    private final Examples examples;

    public MendQuery(DeadLetterStore letters, Examples examples) {
        this.letters = letters;
        this.examples = examples;
    }

    /// @throws Refusal `UNKNOWN` when the dead letter no longer exists
    public LetterComparison compare(long id) throws InterruptedException {
        DeadLetter letter = letters.byId(id)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.UNKNOWN, "SM-DEAD-LETTER-UNKNOWN", "Dead letter " + id + " not found"));
        List<Good> good = examples.of(letter);
        Suggestion suggestion = Suggestion.of(
                letter.payload(),
                good.stream()
                        .map(one -> Base64.getDecoder().decode(one.payload()))
                        .toList());
        return new LetterComparison(
                id,
                Base64.getEncoder().encodeToString(letter.payload()),
                good.isEmpty() ? null : good.getFirst(),
                suggestion.fields(),
                suggestion.edits().stream().map(PayloadEdit::toString).toList(),
                suggestion.offers().stream().map(PayloadEdit::toString).toList());
    }

    /// @throws Refusal `INVALID` for wrong edits, or too many letters
    public MendPreview preview(MendPreview.Request request) {
        List<Long> ids = request.ids() == null ? List.of() : request.ids();
        if (ids.isEmpty() || ids.size() > MendPreview.SAMPLES_MAX) {
            throw Refusal.invalid("Field 'ids' must have between 1 and " + MendPreview.SAMPLES_MAX
                    + " entries, but has " + ids.size());
        }
        List<PayloadEdit> edits = edits(request.edits());
        return new MendPreview(ids.stream().map(id -> sample(id, edits)).toList());
    }

    /// Reads the edits of a request.
    ///
    /// @throws Refusal `INVALID` naming the one that is wrong, and where
    public static List<PayloadEdit> edits(@Nullable List<String> lines) {
        List<String> given = lines == null ? List.of() : lines;
        if (given.size() > MendPreview.EDITS_MAX) {
            throw Refusal.invalid(
                    "Field 'edits' has " + given.size() + " entries; the limit is " + MendPreview.EDITS_MAX);
        }
        List<PayloadEdit> edits = new ArrayList<>();
        for (String line : given) {
            try {
                edits.add(PayloadEdit.parse(line));
            } catch (IllegalArgumentException e) {
                throw Refusal.invalid("edits[" + edits.size() + "] is not a valid edit: " + e.getMessage());
            }
        }
        return edits;
    }

    private MendPreview.Sample sample(long id, List<PayloadEdit> edits) {
        Optional<DeadLetter> letter = letters.byId(id);
        if (letter.isEmpty()) {
            return new MendPreview.Sample(id, "", null, "the dead letter no longer exists", null, List.of());
        }
        byte[] payload = letter.get().payload();
        String before = Base64.getEncoder().encodeToString(payload);
        return switch (Mending.apply(edits, payload)) {
            case Mended.Done(var after, var idle) ->
                new MendPreview.Sample(
                        id,
                        before,
                        Base64.getEncoder().encodeToString(after),
                        null,
                        null,
                        idle.stream()
                                .filter(index -> !LetterHeaders.changes(letter.get(), edits, index))
                                .toList());
            case Mended.Impossible(var edit, var reason) ->
                new MendPreview.Sample(id, before, null, reason, edit < edits.size() ? edit : null, List.of());
        };
    }
}
