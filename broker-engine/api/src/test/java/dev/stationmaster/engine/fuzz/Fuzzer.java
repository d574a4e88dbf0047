package dev.stationmaster.engine.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.TestRun;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;

/// Feeds a parser mutations of valid inputs, derived from [TestRun#seed()].
///
/// An input fails the test if the target throws anything, or if it allocates more than the input's size justifies.
public final class Fuzzer {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long ALLOCATED_BYTES_BASE = 2 << 20;
    private static final long ALLOCATED_BYTES_PER_INPUT_BYTE = 4_000;
    private static final int STRETCHED_BYTES = 100_000;
    private static final int REPORTED_BYTES_MAX = 2_000;
    private static final int[] LENGTHS = {-1, Integer.MIN_VALUE, Integer.MAX_VALUE, 1 << 30, 1 << 26, 0xFFFFFF1F, 0};

    /// Parses one input and catches the exception that the parser documents.
    public interface Target {
        void parse(byte[] input) throws Exception;
    }

    private final Random random = new Random(TestRun.seed());
    private final Mutations mutations = new Mutations(random);
    private final List<byte[]> samples;
    private final BiFunction<byte[], Random, byte[]> formatMutation;

    /// @param formatMutation a mutation that knows the format, used for half of the inputs
    public Fuzzer(List<byte[]> samples, BiFunction<byte[], Random, byte[]> formatMutation) {
        this.samples = List.copyOf(samples);
        this.formatMutation = formatMutation;
    }

    /// The format mutation of binary formats: overwrites four bytes with an extreme length, fixed-size or variable.
    public static byte[] overwriteLength(byte[] sample, Random random) {
        byte[] input = sample.clone();
        if (input.length >= Integer.BYTES) {
            ByteBuffer.wrap(input)
                    .putInt(random.nextInt(input.length - Integer.BYTES + 1), LENGTHS[random.nextInt(LENGTHS.length)]);
        }
        return input;
    }

    /// Runs `rounds` inputs, and a hundred times as many in a long run.
    public void run(int rounds, Target target) {
        for (int round = 0; round < TestRun.repetitions(rounds, 100 * rounds); round++) {
            if (round % rounds == 0) {
                StandstillGuard.moved("round " + round);
            }
            byte[] input = nextInput();
            try {
                check(input, target);
            } catch (Exception | Error failure) {
                String shown = input.length <= REPORTED_BYTES_MAX
                        ? "Base64 " + Base64.getEncoder().encodeToString(input)
                        : input.length + " bytes";
                throw new AssertionError("Seed " + TestRun.seed() + ", round " + round + ", input: " + shown, failure);
            }
        }
    }

    /// Runs one input.
    public static void check(byte[] input, Target target) throws Exception {
        long limit = ALLOCATED_BYTES_BASE + ALLOCATED_BYTES_PER_INPUT_BYTE * input.length;
        // The first run may include loading classes.
        if (allocatedBytes(input, target) > limit) {
            assertThat(allocatedBytes(input, target))
                    .as("bytes allocated for an input of %d bytes", input.length)
                    .isLessThanOrEqualTo(limit);
        }
    }

    private static long allocatedBytes(byte[] input, Target target) throws Exception {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        target.parse(input);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    private byte[] nextInput() {
        byte[] sample = samples.get(random.nextInt(samples.size()));
        if (random.nextInt(200) == 0) {
            return stretch(sample);
        }
        return random.nextBoolean() ? mutations.spoil(sample) : formatMutation.apply(sample, random);
    }

    /// Repeats a short part often enough to overflow the stack of a parser that recurses on it.
    private byte[] stretch(byte[] sample) {
        int from = random.nextInt(sample.length);
        int length = Math.min(sample.length - from, 1 + random.nextInt(8));
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        input.write(sample, 0, from);
        while (input.size() < STRETCHED_BYTES) {
            input.write(sample, from, length);
        }
        input.write(sample, from, sample.length - from);
        return input.toByteArray();
    }
}
