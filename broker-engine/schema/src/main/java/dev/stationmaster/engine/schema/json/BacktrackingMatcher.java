package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.json.RegexProgram.Consume;
import dev.stationmaster.engine.schema.json.RegexProgram.LoopEnd;
import dev.stationmaster.engine.schema.json.RegexProgram.LoopStart;
import java.util.Arrays;
import java.util.function.IntConsumer;

/// Searches a text with the semantics of ECMA-262. For one search.
///
/// `java.util.regex` recurses for each repetition of a group and overflows the call stack after a few thousand
/// characters. This keeps its backtracking state on the heap, within a limit.
final class BacktrackingMatcher {
    private static final int FAILED = -1;
    private static final int ENTRY_INTS = 3;

    /// 24 MiB.
    private static final int STACK_INTS_MAX = ENTRY_INTS << 21;

    private final RegexProgram program;
    private final String text;
    private final IntConsumer budget;
    private final int[] registers;

    /// An entry is a choice point (instruction, position, last position to retry at), or a register to restore
    /// (complement of its number, value, unused).
    private int[] stack = new int[ENTRY_INTS << 4];

    private int top;
    private int position;

    /// @param budget is told of the steps taken, and throws to end the search
    BacktrackingMatcher(RegexProgram program, String text, IntConsumer budget) {
        this.program = program;
        this.text = text;
        this.budget = budget;
        registers = new int[program.registerCount()];
        Arrays.fill(registers, -1);
        budget.accept(registers.length / 16);
    }

    /// @throws OutOfTime if the backtracking state exceeds its limit
    boolean find() {
        boolean isAnchored =
                program.at(0) instanceof RegexProgram.Assert(var anchor) && anchor == RegexNode.Anchor.START;
        for (int start = 0; ; start = text.offsetByCodePoints(start, 1)) {
            position = start;
            if (run(0)) {
                return true;
            }
            if (isAnchored || start == text.length()) {
                return false;
            }
        }
    }

    private boolean run(int first) {
        int base = top;
        int index = first;
        while (index != FAILED) {
            RegexProgram.Instruction instruction = program.at(index);
            if (instruction instanceof RegexProgram.Accept) {
                return true;
            }
            index = execute(instruction, index + 1);
            if (index == FAILED) {
                index = backtrack(base);
            }
        }
        return false;
    }

    /// @return the next instruction, or [#FAILED]
    private int execute(RegexProgram.Instruction instruction, int next) {
        budget.accept(1);
        return switch (instruction) {
            case Consume consume -> consume(consume, next);
            case RegexProgram.Fork fork -> {
                push(fork.alternative(), position, position);
                yield next;
            }
            case RegexProgram.Jump jump -> jump.target();
            case RegexProgram.Assert check -> holds(check.anchor()) ? next : FAILED;
            case RegexProgram.Look look -> look(next) == look.isNegative() ? FAILED : look.next();
            case RegexProgram.SavePosition save -> store(save.register(), position, next);
            case RegexProgram.Store store -> store(store.register(), store.value(), next);
            case RegexProgram.MatchGroup group -> matchGroup(group) ? next : FAILED;
            case LoopStart loop -> startIteration(loop, next);
            case LoopEnd end -> endIteration(end);
            case RegexProgram.Accept _ -> throw new IllegalStateException();
        };
    }

    private int consume(Consume consume, int next) {
        int count = 0;
        int shortest = position;
        while (count < consume.max() && position != (consume.isBackward() ? 0 : text.length())) {
            int code = consume.isBackward() ? text.codePointBefore(position) : text.codePointAt(position);
            if (!consume.set().test(code)) {
                break;
            }
            position += consume.isBackward() ? -Character.charCount(code) : Character.charCount(code);
            shortest = ++count <= consume.min() ? position : shortest;
        }
        budget.accept(Math.max(0, count - 1));
        if (position != shortest) {
            pushShorter(next, shortest);
        }
        return count < consume.min() ? FAILED : next;
    }

    /// Adds a choice point that gives back one code point.
    private void pushShorter(int next, int shortest) {
        push(next, text.offsetByCodePoints(position, shortest < position ? -1 : 1), shortest);
    }

    private int backtrack(int base) {
        while (top > base) {
            top -= ENTRY_INTS;
            int index = stack[top];
            if (index < 0) {
                registers[~index] = stack[top + 1];
                continue;
            }
            position = stack[top + 1];
            if (position != stack[top + 2]) {
                pushShorter(index, stack[top + 2]);
            }
            return index;
        }
        return FAILED;
    }

    /// A lookaround is atomic: its choice points are dropped, its captures are kept.
    private boolean look(int body) {
        int start = position;
        int kept = top;
        boolean matches = run(body);
        for (int entry = kept; entry < top; entry += ENTRY_INTS) {
            if (stack[entry] < 0) {
                System.arraycopy(stack, entry, stack, kept, ENTRY_INTS);
                kept += ENTRY_INTS;
            }
        }
        top = kept;
        position = start;
        return matches;
    }

    private int startIteration(LoopStart loop, int body) {
        int count = registers[loop.counter()];
        if (count < loop.min()) {
            return body;
        }
        if (count >= loop.max()) {
            return loop.exit();
        }
        push(loop.isGreedy() ? loop.exit() : body, position, position);
        return loop.isGreedy() ? body : loop.exit();
    }

    private int endIteration(LoopEnd end) {
        LoopStart loop = (LoopStart) program.at(end.start());
        int count = registers[loop.counter()];
        if (count >= loop.min() && end.position() >= 0 && registers[end.position()] == position) {
            return FAILED;
        }
        boolean isCounted = count < loop.min() || loop.max() != RegexNode.UNBOUNDED;
        return isCounted ? store(loop.counter(), count + 1, end.start()) : end.start();
    }

    /// A group that has not matched counts as empty.
    private boolean matchGroup(RegexProgram.MatchGroup reference) {
        int from = registers[2 * reference.group()];
        int to = registers[2 * reference.group() + 1];
        int length = from < 0 || to < 0 ? 0 : to - from;
        budget.accept(length);
        int start = reference.isBackward() ? position - length : position;
        position += reference.isBackward() ? -length : length;
        return length == 0 || text.regionMatches(start, text, from, length);
    }

    private boolean holds(RegexNode.Anchor anchor) {
        return switch (anchor) {
            case START -> position == 0;
            case END -> position == text.length();
            case WORD_BOUNDARY -> isWord(position - 1) != isWord(position);
            case NOT_WORD_BOUNDARY -> isWord(position - 1) == isWord(position);
        };
    }

    private boolean isWord(int index) {
        char c = index >= 0 && index < text.length() ? text.charAt(index) : ' ';
        return c == '_' || (c < 128 && Character.isLetterOrDigit(c));
    }

    private int store(int register, int value, int next) {
        if (registers[register] != value) {
            push(~register, registers[register], 0);
            registers[register] = value;
        }
        return next;
    }

    private void push(int first, int second, int third) {
        if (top == stack.length) {
            if (top >= STACK_INTS_MAX) {
                throw new OutOfTime();
            }
            stack = Arrays.copyOf(stack, 2 * top);
        }
        stack[top++] = first;
        stack[top++] = second;
        stack[top++] = third;
    }
}
