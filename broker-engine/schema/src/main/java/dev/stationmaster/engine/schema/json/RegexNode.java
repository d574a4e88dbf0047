package dev.stationmaster.engine.schema.json;

import java.util.List;
import java.util.function.IntPredicate;

/// The syntax tree of a regular expression.
sealed interface RegexNode {
    int UNBOUNDED = Integer.MAX_VALUE;

    /// One code point.
    record Chars(IntPredicate set) implements RegexNode {}

    record Sequence(List<RegexNode> parts) implements RegexNode {}

    record Alternation(List<RegexNode> options) implements RegexNode {}

    record Capture(int group, RegexNode body) implements RegexNode {}

    record Backreference(int group) implements RegexNode {}

    record Lookaround(boolean isBehind, boolean isNegative, RegexNode body) implements RegexNode {}

    /// @param firstGroup number of the first capture group in the body
    /// @param lastGroup below `firstGroup` if the body has none
    record Repeat(RegexNode body, int min, int max, boolean isGreedy, int firstGroup, int lastGroup)
            implements RegexNode {}

    enum Anchor implements RegexNode {
        START,
        END,
        WORD_BOUNDARY,
        NOT_WORD_BOUNDARY
    }

    default boolean canMatchEmpty() {
        return switch (this) {
            case Chars _ -> false;
            case Sequence sequence -> sequence.parts.stream().allMatch(RegexNode::canMatchEmpty);
            case Alternation alternation -> alternation.options.stream().anyMatch(RegexNode::canMatchEmpty);
            case Capture capture -> capture.body.canMatchEmpty();
            case Repeat repeat -> repeat.min == 0 || repeat.body.canMatchEmpty();
            case Backreference _, Lookaround _, Anchor _ -> true;
        };
    }
}
