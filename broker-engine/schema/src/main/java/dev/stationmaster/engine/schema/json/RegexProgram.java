package dev.stationmaster.engine.schema.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// A regular expression compiled to instructions for the [BacktrackingMatcher]. Immutable once constructed.
///
/// Registers `2n` and `2n + 1` hold the start and end of capture group `n`; loops use those after them.
final class RegexProgram {
    sealed interface Instruction {}

    /// Consumes `min` to `max` code points of a set, as many as possible.
    record Consume(IntPredicate set, int min, int max, boolean isBackward) implements Instruction {}

    /// Continues with the next instruction, and at `alternative` if that fails.
    record Fork(int alternative) implements Instruction {}

    record Jump(int target) implements Instruction {}

    record Assert(RegexNode.Anchor anchor) implements Instruction {}

    /// The body follows and ends with an [Accept].
    record Look(boolean isNegative, int next) implements Instruction {}

    record SavePosition(int register) implements Instruction {}

    record Store(int register, int value) implements Instruction {}

    record MatchGroup(int group, boolean isBackward) implements Instruction {}

    /// Decides whether the body, which follows, runs once more.
    record LoopStart(int counter, int min, int max, boolean isGreedy, int exit) implements Instruction {}

    /// @param position the register with the position at the start of the body; -1 if the body cannot match empty
    record LoopEnd(int start, int position) implements Instruction {}

    record Accept() implements Instruction {}

    private static final Instruction PLACEHOLDER = new Accept();

    private final List<Instruction> instructions = new ArrayList<>();
    private int registerCount;

    private RegexProgram(RegexParser.Tree tree) {
        registerCount = 2 * (tree.groupCount() + 1);
        emit(tree.root(), false);
        add(new Accept());
    }

    /// @param java the output of [ExpressionReader#java]
    /// @return empty if [RegexParser] does not support the pattern
    static Optional<RegexProgram> compile(String java) {
        return RegexParser.parse(java).map(RegexProgram::new);
    }

    Instruction at(int index) {
        return instructions.get(index);
    }

    int registerCount() {
        return registerCount;
    }

    private int add(Instruction instruction) {
        instructions.add(instruction);
        return instructions.size() - 1;
    }

    /// @param isBackward within a lookbehind, which matches from right to left
    private void emit(RegexNode node, boolean isBackward) {
        switch (node) {
            case RegexNode.Chars chars -> add(new Consume(chars.set(), 1, 1, isBackward));
            case RegexNode.Anchor anchor -> add(new Assert(anchor));
            case RegexNode.Backreference reference -> add(new MatchGroup(reference.group(), isBackward));
            case RegexNode.Sequence sequence ->
                (isBackward ? sequence.parts().reversed() : sequence.parts()).forEach(part -> emit(part, isBackward));
            case RegexNode.Alternation alternation -> emitAlternation(alternation.options(), isBackward);
            case RegexNode.Repeat repeat -> emitRepeat(repeat, isBackward);
            case RegexNode.Capture capture -> {
                add(new SavePosition(2 * capture.group() + (isBackward ? 1 : 0)));
                emit(capture.body(), isBackward);
                add(new SavePosition(2 * capture.group() + (isBackward ? 0 : 1)));
            }
            case RegexNode.Lookaround look -> {
                int start = add(PLACEHOLDER);
                emit(look.body(), look.isBehind());
                add(new Accept());
                instructions.set(start, new Look(look.isNegative(), instructions.size()));
            }
        }
    }

    private void emitAlternation(List<RegexNode> options, boolean isBackward) {
        List<Integer> jumps = new ArrayList<>();
        for (RegexNode option : options.subList(0, options.size() - 1)) {
            int fork = add(PLACEHOLDER);
            emit(option, isBackward);
            jumps.add(add(PLACEHOLDER));
            instructions.set(fork, new Fork(instructions.size()));
        }
        emit(options.getLast(), isBackward);
        jumps.forEach(jump -> instructions.set(jump, new Jump(instructions.size())));
    }

    private void emitRepeat(RegexNode.Repeat repeat, boolean isBackward) {
        if (repeat.isGreedy() && repeat.body() instanceof RegexNode.Chars chars) {
            add(new Consume(chars.set(), repeat.min(), repeat.max(), isBackward));
            return;
        }
        int counter = registerCount++;
        int position = repeat.body().canMatchEmpty() ? registerCount++ : -1;
        add(new Store(counter, 0));
        int start = add(PLACEHOLDER);
        if (position >= 0) {
            add(new SavePosition(position));
        }
        for (int group = repeat.firstGroup(); group <= repeat.lastGroup(); group++) {
            add(new Store(2 * group, -1));
            add(new Store(2 * group + 1, -1));
        }
        emit(repeat.body(), isBackward);
        add(new LoopEnd(start, position));
        instructions.set(
                start, new LoopStart(counter, repeat.min(), repeat.max(), repeat.isGreedy(), instructions.size()));
    }
}
