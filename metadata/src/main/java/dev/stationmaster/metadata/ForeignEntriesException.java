package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A directory cannot be claimed, because Stationmaster would overwrite or delete entries that it did not create.
public final class ForeignEntriesException extends IOException {
    /// The error code for users.
    public static final String CODE = "SM-DATA-FOREIGN";

    private static final long serialVersionUID = 1;
    private static final int NAMES_SHOWN = 8;

    ForeignEntriesException(Path directory, List<String> names) {
        super(directory + " was not created by Stationmaster and contains " + describe(names)
                + ", which Stationmaster would use for its own data. Nothing was changed; use another directory, or move"
                + (names.size() == 1 ? " that entry" : " those entries") + " away");
    }

    private static String describe(List<String> names) {
        String shown = "'" + String.join("', '", names.subList(0, Math.min(names.size(), NAMES_SHOWN))) + "'";
        return names.size() > NAMES_SHOWN ? shown + " and " + (names.size() - NAMES_SHOWN) + " more" : shown;
    }
}
