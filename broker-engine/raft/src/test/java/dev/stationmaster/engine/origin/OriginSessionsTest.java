package dev.stationmaster.engine.origin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.origin.OriginSessions.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// What a group says to a batch whose number it has seen.
class OriginSessionsTest {
    private static final int ORIGIN = 3;
    private static final long SESSION = 1000;
    private static final byte[] OUTCOMES = {1, 2, 3};

    private final OriginSessions sessions = new OriginSessions();

    @Test
    void theSameBatchAgainGetsItsOutcomes() {
        take(1, 0x11, 0);

        assertThat(known(sessions, 1, 0x11)).isEqualTo(OUTCOMES);
    }

    @Test
    void anotherBatchUnderATakenNumberGetsNoOutcomes() {
        take(1, 0x11, 0);

        assertThat(known(sessions, 1, 0x12)).isEmpty();
    }

    @Test
    void anAcknowledgedBatchHasNoOutcomesAnyMore() {
        take(1, 0x11, 0);
        take(2, 0x22, 1);

        assertThat(known(sessions, 1, 0x11)).isEmpty();
        assertThat(known(sessions, 2, 0x22)).isEqualTo(OUTCOMES);
    }

    @Test
    void anImageKeepsWhoseOutcomesTheyAre() throws IOException {
        take(1, 0x11, 0);
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        sessions.writeImage(new DataOutputStream(image));

        OriginSessions restored = restore(image.toByteArray(), true);

        assertThat(known(restored, 1, 0x11)).isEqualTo(OUTCOMES);
        assertThat(known(restored, 1, 0x12)).isEmpty();
    }

    @Test
    void anImageWithoutChecksumsKeepsNumbersAlone() throws IOException {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(image);
        out.writeInt(1);
        out.writeInt(ORIGIN);
        out.writeLong(SESSION);
        out.writeLong(7);
        out.writeInt(1);
        out.writeLong(7);
        out.writeInt(OUTCOMES.length);
        out.write(OUTCOMES);

        OriginSessions restored = restore(image.toByteArray(), false);

        assertThat(known(restored, 7, 0)).isEmpty();
        assertThat(restored.judge(ORIGIN, SESSION, 8, 0)).isEqualTo(new Verdict.Apply(false));
    }

    private void take(long number, int checksum, long acknowledgedUpTo) {
        assertThat(sessions.judge(ORIGIN, SESSION, number, checksum)).isInstanceOf(Verdict.Apply.class);
        sessions.begin(ORIGIN, SESSION);
        sessions.applied(ORIGIN, number, checksum, acknowledgedUpTo, OUTCOMES);
    }

    private static byte[] known(OriginSessions sessions, long number, int checksum) {
        return ((Verdict.Known) sessions.judge(ORIGIN, SESSION, number, checksum)).outcomes();
    }

    private static OriginSessions restore(byte[] image, boolean withChecksums) throws IOException {
        OriginSessions restored = new OriginSessions();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(image));
        restored.restore(in, withChecksums);
        assertThat(in.available()).isZero();
        return restored;
    }
}
