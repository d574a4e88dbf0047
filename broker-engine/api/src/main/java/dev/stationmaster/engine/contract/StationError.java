package dev.stationmaster.engine.contract;

import java.util.Arrays;

/// Why a request about stations was refused. Travels as [#code()] in the field `code`, beside the sentence in `error`:
/// in every answer to `$SM.API.STATION.…`, and in those to the requests of SDKs that ask for it by [#ASKED_BY].
public enum StationError {
    /// It was not refused.
    NONE(""),
    STATION_UNKNOWN("SM-STATION-UNKNOWN"),
    STATION_EXISTS("SM-STATION-EXISTS"),
    /// The user may not do that.
    NOT_ALLOWED("SM-NOT-ALLOWED"),
    /// Brokers or metadata cannot serve it now; nothing says that it would be refused later.
    UNAVAILABLE("SM-BROKERS-UNAVAILABLE"),
    /// Anything else that the sentence tells.
    REFUSED("SM-STATION-REFUSED");

    /// Field of a request, `true` to have refusals as JSON with their code. SDKs get them in the form that they know.
    public static final String ASKED_BY = "codes";

    private final String code;

    StationError(String code) {
        this.code = code;
    }

    public String code() {
        return code;
    }

    /// What a code of any version stands for: one that is not known is a refusal.
    public static StationError of(String code) {
        return Arrays.stream(values())
                .filter(error -> error.code.equals(code))
                .findFirst()
                .orElse(REFUSED);
    }
}
