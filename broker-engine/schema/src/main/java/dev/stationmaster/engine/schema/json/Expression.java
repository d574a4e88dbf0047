package dev.stationmaster.engine.schema.json;

import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// A regular expression of a schema, in JavaScript's notation.
///
/// `java.util.regex` is fast but can take exponential time; RE2 cannot, but is slow. So Java begins, and RE2 takes over
/// after too many steps. The [BacktrackingMatcher] runs what RE2 does not support (lookarounds, backreferences), where
/// Java differs from JavaScript, and texts that overflow Java's stack.
final class Expression {
    private static final long STEPS = 10_000;
    private static final long STEPS_PER_CHARACTER = 3;

    /// The backtracking matcher counts instructions, of which there are several for each character.
    private static final long INSTRUCTIONS_PER_CHARACTER = 8;

    /// RE2 unrolls counted repetitions without a limit of its own: `((a{1000}){1000}){1000}` would fill the heap.
    private static final long RE2_SIZE_MAX = 20_000;

    /// As it was written.
    final String source;

    /// In words that JavaScript, Python and Go read alike; null when there are none.
    final @Nullable String portable;

    private final String java;
    private final boolean isRe2Compatible;

    /// Exactly one of these two is set.
    private final @Nullable Pattern quick;

    private final @Nullable RegexProgram program;

    /// Compiled on first use: few texts need it, and it can be a thousand times the size of its source.
    private volatile com.google.re2j.@Nullable Pattern steady;

    /// @throws PatternSyntaxException when it is none
    Expression(String source) {
        ExpressionReader reader = new ExpressionReader(source);
        this.source = source;
        java = reader.java();
        try {
            isRe2Compatible = reader.unrolledSize() <= RE2_SIZE_MAX && compilesInRe2(java);
            program = isRe2Compatible ? null : RegexProgram.compile(java).orElse(null);
            quick = program == null ? Pattern.compile(java) : null;
        } catch (StackOverflowError e) {
            throw new PatternSyntaxException("groups are nested too deeply", source, -1);
        }
        portable = isRe2Compatible ? reader.portable() : null;
    }

    private static boolean compilesInRe2(String java) {
        try {
            return com.google.re2j.Pattern.compile(java) != null;
        } catch (com.google.re2j.PatternSyntaxException e) {
            return false;
        }
    }

    /// @throws OutOfTime when it takes more than the effort that is left
    boolean isIn(String text, Effort effort) {
        if (program != null) {
            return new BacktrackingMatcher(program, text, effort::spend).find();
        }
        try {
            return backtrack(text, effort);
        } catch (Lost e) {
            if (!isRe2Compatible) {
                throw new OutOfTime();
            }
        }
        com.google.re2j.Pattern pattern = steady;
        if (pattern == null) {
            pattern = com.google.re2j.Pattern.compile(java);
            steady = pattern;
        }
        effort.spend(text.length() * (20L + pattern.programSize()));
        return pattern.matcher(text).find();
    }

    private boolean backtrack(String text, Effort effort) {
        long stepsMax = isRe2Compatible ? STEPS + STEPS_PER_CHARACTER * text.length() : Long.MAX_VALUE;
        try {
            return Objects.requireNonNull(quick)
                    .matcher(new Watched(text, new Steps(stepsMax, effort)))
                    .find();
        } catch (StackOverflowError e) {
            effort.spend(java.length());
            Steps steps = new Steps(STEPS + INSTRUCTIONS_PER_CHARACTER * text.length(), effort);
            return new BacktrackingMatcher(RegexProgram.compile(java).orElseThrow(Lost::new), text, steps).find();
        }
    }

    /// Equal by what was written: that is how versions are compared.
    @Override
    public boolean equals(Object other) {
        return other instanceof Expression that && that.source.equals(source);
    }

    @Override
    public int hashCode() {
        return source.hashCode();
    }

    @Override
    public String toString() {
        return source;
    }

    /// Ends an attempt that takes too many steps.
    private static final class Steps implements IntConsumer {
        private final Effort effort;
        private long left;

        Steps(long max, Effort effort) {
            this.left = max;
            this.effort = effort;
        }

        @Override
        public void accept(int steps) {
            left -= steps;
            if (left < 0) {
                throw new Lost();
            }
            effort.spend(steps);
        }
    }

    /// A text that counts how often it is looked at.
    private static final class Watched implements CharSequence {
        private final String text;
        private final Steps steps;

        Watched(String text, Steps steps) {
            this.text = text;
            this.steps = steps;
        }

        @Override
        public char charAt(int index) {
            steps.accept(1);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Lost() {
            super("pattern step limit exceeded", null, false, false);
        }
    }
}
