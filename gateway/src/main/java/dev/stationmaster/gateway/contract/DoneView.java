package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// Answer of a call that did what it was asked and has no more to say.
///
/// @param undo ID for `POST /api/console/undo/{id}`; absent unless something changed that can be undone
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DoneView(boolean ok, @Nullable Long undo) {
    public static final DoneView OK = new DoneView(true);

    public DoneView(boolean ok) {
        this(ok, null);
    }
}
