package dev.stationmaster.engine.origin;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// What a group remembers of its origins (architecture.md#origins): each one's session, the last batch applied and
/// the outcomes of
/// those not acknowledged yet. Part of the replicated state; confined to the group loop.
///
/// A batch is applied only when its number is the next of its session. The same one again gets the remembered
/// outcomes, which its checksum proves; a higher session ends the lower one and starts at number 1.
public final class OriginSessions {
    /// More than any origin has under way; only a broken one makes us forget.
    private static final int REMEMBERED_MAX = 64;

    private static final class Session {
        long id;
        long lastNumber;
        final TreeMap<Long, Remembered> batches = new TreeMap<>();
    }

    private record Remembered(int checksum, byte[] outcomes) {}

    private final TreeMap<Integer, Session> sessions = new TreeMap<>();

    /// What to do with a batch.
    public sealed interface Verdict {
        /// Apply it, then [#applied]. `newSession`: an earlier one of the origin ends here.
        record Apply(boolean newSession) implements Verdict {}

        /// Its number was applied before, with these outcomes; empty when they were acknowledged, or when the number
        /// was another batch's.
        record Known(byte[] outcomes) implements Verdict {}

        record OutOfOrder(long expected) implements Verdict {}

        record Ended(long currentSession) implements Verdict {}
    }

    private static final byte[] NONE = new byte[0];

    /// @param checksum of the batch's commands and payloads
    public Verdict judge(int origin, long session, long number, int checksum) {
        Session known = sessions.get(origin);
        if (known == null || session > known.id) {
            return number == 1 ? new Verdict.Apply(known != null) : new Verdict.OutOfOrder(1);
        }
        if (session < known.id) {
            return new Verdict.Ended(known.id);
        }
        if (number <= known.lastNumber) {
            Remembered same = known.batches.get(number);
            return new Verdict.Known(same != null && same.checksum == checksum ? same.outcomes : NONE);
        }
        return number == known.lastNumber + 1 ? new Verdict.Apply(false) : new Verdict.OutOfOrder(known.lastNumber + 1);
    }

    /// Starts the session where the batch is its first. Before its commands are applied.
    public void begin(int origin, long session) {
        Session known = sessions.get(origin);
        if (known == null || session > known.id) {
            Session fresh = new Session();
            fresh.id = session;
            sessions.put(origin, fresh);
        }
    }

    public void applied(int origin, long number, int checksum, long acknowledgedUpTo, byte[] outcomes) {
        Session session = sessions.get(origin);
        if (session == null || number != session.lastNumber + 1) {
            throw new IllegalStateException("batch " + number + " of origin " + origin + " is out of order");
        }
        session.lastNumber = number;
        session.batches.put(number, new Remembered(checksum, outcomes));
        session.batches.headMap(Math.min(acknowledgedUpTo, number), true).clear();
        while (session.batches.size() > REMEMBERED_MAX) {
            session.batches.pollFirstEntry();
        }
    }

    public void writeImage(DataOutput out) throws IOException {
        out.writeInt(sessions.size());
        for (Map.Entry<Integer, Session> entry : sessions.entrySet()) {
            Session session = entry.getValue();
            out.writeInt(entry.getKey());
            out.writeLong(session.id);
            out.writeLong(session.lastNumber);
            out.writeInt(session.batches.size());
            for (Map.Entry<Long, Remembered> batch : session.batches.entrySet()) {
                out.writeLong(batch.getKey());
                out.writeInt(batch.getValue().checksum);
                out.writeInt(batch.getValue().outcomes.length);
                out.write(batch.getValue().outcomes);
            }
        }
    }

    /// Reads what [#writeImage] wrote.
    ///
    /// @param withChecksums false for an image of a program that wrote none: its outcomes are forgotten,
    /// since nothing proves whose they are
    public void restore(DataInput in, boolean withChecksums) throws IOException {
        sessions.clear();
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            int origin = in.readInt();
            Session session = new Session();
            session.id = in.readLong();
            session.lastNumber = in.readLong();
            int remembered = in.readInt();
            for (int j = 0; j < remembered; j++) {
                long number = in.readLong();
                int checksum = withChecksums ? in.readInt() : 0;
                byte[] outcomes = new byte[in.readInt()];
                in.readFully(outcomes);
                if (withChecksums) {
                    session.batches.put(number, new Remembered(checksum, outcomes));
                }
            }
            sessions.put(origin, session);
        }
    }
}
