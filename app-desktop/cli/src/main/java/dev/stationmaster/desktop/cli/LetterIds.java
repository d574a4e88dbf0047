package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.api.DeadLetterEndpoints;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The dead letter IDs of a command, by whether they exist. The gateway passes over an unknown one in silence.
record LetterIds(List<Long> known, List<Long> unknown) {
    private static final String UNKNOWN = "SM-DEAD-LETTER-UNKNOWN";
    private static final int NAMED_MAX = 10;

    /// @throws ClusterException if there are IDs and none of them exists
    static LetterIds check(ApiClient api, @Nullable List<Long> ids) {
        Map<Boolean, List<Long>> byExistence = Objects.requireNonNullElse(ids, List.<Long>of()).stream()
                .distinct()
                .collect(Collectors.partitioningBy(id -> mayExist(api, id)));
        LetterIds checked =
                new LetterIds(byExistence.getOrDefault(true, List.of()), byExistence.getOrDefault(false, List.of()));
        if (checked.known.isEmpty()) {
            checked.requireAllKnown();
        }
        return checked;
    }

    private static boolean mayExist(ApiClient api, long id) {
        try {
            api.execute(DeadLetterEndpoints.GET.call(id));
            return true;
        } catch (LinkException failure) {
            if (failure.problem().code().equals("SM-FORBIDDEN")) {
                return true;
            }
            if (failure.problem().code().equals(UNKNOWN)) {
                return false;
            }
            throw failure;
        }
    }

    /// The exit code of a command that has acted on the known ones. Its result stays the only line of JSON.
    int exitCode(int otherwise) {
        if (unknown.isEmpty()) {
            return otherwise;
        }
        Output.stderr().printNotice(notFound());
        return 1;
    }

    private void requireAllKnown() {
        if (!unknown.isEmpty()) {
            throw ClusterException.failed(UNKNOWN, notFound());
        }
    }

    private String notFound() {
        return (unknown.size() == 1 ? "Dead letter " : "Dead letters ")
                + unknown.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "))
                + (unknown.size() > NAMED_MAX ? " and " + (unknown.size() - NAMED_MAX) + " more" : "")
                + " not found; a dead letter is removed when it is dropped, expires, or is acknowledged after a resend";
    }
}
