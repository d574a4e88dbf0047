package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/jobs/{id}`: work that goes on in the gateway, whoever asked for it and whether he is
/// still there.
///
/// @param id 0 in the answer to a dry run
/// @param station the one that it works on, `""` for several
/// @param total items it had when it was started
/// @param skipped items that needed nothing any more
/// @param itemsPerSecond 0 for as many as get done
/// @param note what it waits for, or why it failed; `""` when there is nothing to say
/// @param updatedMillis last step or change; of an ended one, its end
/// @param placement only in the response to the dry run of a resend to a station
public record JobView(
        long id,
        String kind,
        String station,
        State state,
        long total,
        long done,
        long skipped,
        long failed,
        int itemsPerSecond,
        String note,
        String user,
        long createdMillis,
        long updatedMillis,
        @Nullable ResendPlacement placement) {

    public JobView(
            long id,
            String kind,
            String station,
            State state,
            long total,
            long done,
            long skipped,
            long failed,
            int itemsPerSecond,
            String note,
            String user,
            long createdMillis,
            long updatedMillis) {
        this(
                id,
                kind,
                station,
                state,
                total,
                done,
                skipped,
                failed,
                itemsPerSecond,
                note,
                user,
                createdMillis,
                updatedMillis,
                null);
    }

    /// In lower case in JSON.
    public enum State {
        RUNNING,
        PAUSED,
        DONE,
        FAILED,
        CANCELLED,
        /// Nothing was started: the answer to a dry run.
        PLANNED;

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Whether it gets on by itself.
    public boolean runs() {
        return state == State.RUNNING;
    }
}
