package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/deadletters/preview`: what edits would make of some dead letters. Changes nothing.
public record MendPreview(List<Sample> samples) {
    /// Letters at most in one preview.
    public static final int SAMPLES_MAX = 5;

    /// Edits at most, in a preview and in a sending.
    public static final int EDITS_MAX = 50;

    /// @param edits each a [PayloadEdit] in its line, done one after the other
    public record Request(
            @Nullable List<Long> ids, @Nullable List<String> edits) {}

    /// @param before payload, base64; `""` where the letter is gone
    /// @param after likewise; null where it cannot be done
    /// @param reason why not, such as `amount is "abc", which is no number`
    /// @param stuck which edit cannot be done, from 0 on; null where it is none of them
    /// @param idle edits that change nothing in this letter, from 0 on
    public record Sample(
            long id,
            String before,
            @Nullable String after,
            @Nullable String reason,
            @Nullable Integer stuck,
            List<Integer> idle) {
        public Sample {
            idle = List.copyOf(idle);
        }

        /// The edits that change a header of this letter, as they are typed.
        ///
        /// @param edits those of the request
        public List<String> headerChanges(List<PayloadEdit> edits) {
            return IntStream.range(0, after == null ? 0 : edits.size())
                    .filter(index -> edits.get(index) instanceof PayloadEdit.EditHeader && !idle.contains(index))
                    .mapToObj(index -> edits.get(index).toString())
                    .toList();
        }
    }

    public MendPreview {
        samples = List.copyOf(samples);
    }
}
