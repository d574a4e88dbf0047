package dev.stationmaster.desktop.replay;

import dev.stationmaster.gateway.contract.ReplayRequest;
import org.jspecify.annotations.Nullable;

/// What a replay takes.
///
/// @param station offered first as the target; `""` for none
/// @param source null for a file, which the dialog asks for
/// @param description a sentence that names the messages
public record ReplayInput(String station, ReplayRequest.@Nullable Source source, String description) {}
