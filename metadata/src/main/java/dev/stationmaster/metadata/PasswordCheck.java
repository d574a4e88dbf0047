package dev.stationmaster.metadata;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares passwords with what is stored, bcrypt hash or plain text.
///
/// bcrypt is slow on purpose. A caller's first tries run on half of the processors at most; his further ones, until one
/// is right, in a lane of their own with one thread. In each lane callers get their [Turns], and wrong passwords
/// without end slow it down ([GuessPace]): a right password is never behind somebody else's wrong ones.
///
/// Each verdict is remembered: a storm of reconnects, or a client that goes on with an old password, costs one hash.
/// Remembered is a keyed hash of name, stored text and password together, with a key that dies with the process; a new
/// stored hash is a new entry, so a changed password counts at once. Equal questions that arrive while the first is
/// being answered wait for that answer. Thread-safe; no call blocks.
public final class PasswordCheck implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PasswordCheck.class);
    private static final int RIGHT_MAX = 10_000;
    private static final int WRONG_MAX = 2_000;

    /// Room for a person's slips.
    static final int FIRST_TRIES = 3;

    /// Who asks.
    ///
    /// @param address of the connection, `""` when it is not known
    /// @param name of the user whose password is given
    public record Caller(String address, String name) {}

    private record Question(Caller caller, String key, String stored, String given) {
        /// Under which it is remembered that this address knew the password.
        String keyWithAddress() {
            return key + caller.address;
        }
    }

    /// @param turns guarded by the check
    /// @param hashing its queue holds no more than the turns do
    private record Lane(Turns<Question> turns, GuessPace pace, ThreadPoolExecutor hashing) {
        static Lane of(int threads, GuessPace pace) {
            ThreadPoolExecutor hashing = new ThreadPoolExecutor(
                    threads,
                    threads,
                    30,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().name("auth").daemon().factory());
            hashing.allowCoreThreadTimeOut(true);
            return new Lane(new Turns<>(), pace, hashing);
        }
    }

    private final SecretKeySpec key;
    private final Lane firstTries =
            Lane.of(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), new GuessPace(10));
    private final Lane furtherTries = Lane.of(1, new GuessPace(30));
    /// Guarded by `this`, as are the next three. Wrong ones have a memory of their own, else guesses would push the
    /// right ones out.
    private final Map<String, Boolean> right;

    private final Map<String, Boolean> wrong;
    private final Map<String, List<Consumer<Boolean>>> asking = new LinkedHashMap<>();

    /// How often each has tried since he was right.
    private final Map<Caller, Integer> trying = memory(WRONG_MAX);

    public PasswordCheck() {
        this(RIGHT_MAX, WRONG_MAX);
    }

    /// @param rightMax passwords that are remembered as right
    PasswordCheck(int rightMax, int wrongMax) {
        right = memory(rightMax);
        wrong = memory(wrongMax);
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        key = new SecretKeySpec(random, "HmacSHA256");
    }

    private static <K, V> Map<K, V> memory(int max) {
        return new LinkedHashMap<>(64, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > max;
            }
        };
    }

    /// Tells `done` once whether `given` is the password: at once when that is known, else on another thread. With too
    /// many waiting of the same caller the answer is no.
    public void check(Caller caller, String stored, String given, Consumer<Boolean> done) {
        if (!stored.startsWith("$2")) {
            done.accept(same(stored, given));
            return;
        }
        Question question = new Question(caller, keyed(caller.name(), stored, given), stored, given);
        Boolean known;
        Lane lane;
        synchronized (this) {
            lane = trying.getOrDefault(caller, 0) < FIRST_TRIES ? firstTries : furtherTries;
            known = known(question, lane);
            if (known == null) {
                List<Consumer<Boolean>> waiting = asking.get(question.key);
                if (waiting != null) {
                    waiting.add(done);
                    return;
                }
                if (lane.turns.offer(caller, question)) {
                    trying.merge(caller, 1, Integer::sum);
                    asking.put(question.key, new ArrayList<>(List.of(done)));
                } else {
                    known = false;
                }
            }
        }
        if (known != null) {
            done.accept(known);
            return;
        }
        try {
            lane.hashing.execute(() -> answerNext(lane));
        } catch (RejectedExecutionException closed) {
            answer(question, null);
        }
    }

    /// Who is refused for asking too much learns nothing of the memory, or he could guess as fast as he can send. But
    /// an
    /// address that knew the password before is not kept out by a guesser beside it.
    private @Nullable Boolean known(Question question, Lane lane) {
        if (right.get(question.keyWithAddress()) != null) {
            return true;
        }
        if (!lane.turns.hasRoom(question.caller)) {
            return false;
        }
        if (right.get(question.key) != null) {
            right.put(question.keyWithAddress(), true);
            return true;
        }
        return wrong.get(question.key);
    }

    /// Compares in a time that does not depend on where they differ.
    public static boolean same(String expected, String given) {
        return MessageDigest.isEqual(sha256(expected), sha256(given));
    }

    @Override
    public void close() {
        firstTries.hashing.shutdownNow();
        furtherTries.hashing.shutdownNow();
    }

    /// Each question brings one call; whose turn it is by then is another matter.
    private void answerNext(Lane lane) {
        Question question;
        synchronized (this) {
            question = lane.turns.next().orElse(null);
        }
        if (question == null) {
            return;
        }
        Boolean verdict = null;
        long begun = System.nanoTime();
        try {
            verdict = PasswordHash.matches(question.given, question.stored);
        } catch (IllegalArgumentException unusable) {
            // The hash is damaged: no password fits.
            verdict = false;
        } finally {
            // Whatever happens: all who ask the same later would wait for this answer too.
            answer(question, verdict);
        }
        if (!verdict) {
            long now = System.nanoTime();
            rest(lane.pace.restAfter(now - begun, now));
        }
    }

    private static void rest(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param verdict null when it could not be found out: not remembered
    private void answer(Question question, @Nullable Boolean verdict) {
        List<Consumer<Boolean>> waiting;
        synchronized (this) {
            if (verdict != null) {
                (verdict ? right : wrong).put(question.key, verdict);
            }
            if (Boolean.TRUE.equals(verdict)) {
                right.put(question.keyWithAddress(), true);
                trying.remove(question.caller);
            }
            waiting = asking.remove(question.key);
        }
        if (waiting != null) {
            waiting.forEach(done -> tell(done, Boolean.TRUE.equals(verdict)));
        }
    }

    /// One who cannot be told any more keeps the answer from nobody else.
    private static void tell(Consumer<Boolean> done, boolean verdict) {
        try {
            done.accept(verdict);
        } catch (RuntimeException gone) {
            log.warn("Failed to deliver the result of a login: {}", gone.toString());
        }
    }

    private String keyed(String name, String stored, String given) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            for (String part : List.of(name, stored, given)) {
                mac.update(sha256(part));
            }
            return HexFormat.of().formatHex(mac.doFinal());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available in this JDK", e);
        }
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }
}
