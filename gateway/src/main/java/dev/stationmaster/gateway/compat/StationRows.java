package dev.stationmaster.gateway.compat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.User;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What the database adds to stations in the Memphis.dev API. Adds nothing while it is unavailable.
///
/// @param resending stations whose dead letters a job is resending
/// @param users by name; empty if they are unknown
record StationRows(Set<String> resending, Optional<Map<String, User>> users) {
    private static final int JOBS_MAX = 100;

    static StationRows read(MetadataStores metadata) {
        try {
            return new StationRows(
                    metadata.jobs().list(Long.MAX_VALUE, JOBS_MAX).stream()
                            .filter(job -> job.state() == Job.State.RUNNING
                                    && job.kind().equals(JobRequest.RESEND))
                            .map(Job::station)
                            .collect(Collectors.toSet()),
                    Optional.of(metadata.users().all().stream().collect(Collectors.toMap(User::name, user -> user))));
        } catch (MetadataException _) {
            return new StationRows(Set.of(), Optional.empty());
        }
    }

    boolean isResending(StationsReply.Station station) {
        return resending.contains(station.name());
    }

    /// The brokers keep the name of a deleted creator unchanged, so it is marked here.
    String creator(StationsReply.Station station) {
        String name = Objects.requireNonNullElse(station.createdBy(), "");
        if (name.isEmpty() || users.isEmpty()) {
            return name;
        }
        User user = users.get().get(name);
        // A user that is newer than the station only reuses the name. Root cannot be deleted.
        boolean isDeleted = user == null
                || (user.type() != User.UserType.ROOT && user.createdAt().isAfter(station.createdInstant()));
        return isDeleted ? name + "(deleted)" : name;
    }
}
