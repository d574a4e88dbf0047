package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.auth.Inboxes;
import dev.stationmaster.engine.auth.Right;
import dev.stationmaster.engine.auth.RolePermissions;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamSource;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What each call of the API touches, held against the role of one user. What the broker does later on its own for a
/// stream or a consumer (copying, republishing, pushing) needs the rights of who sets it up.
record CallRights(String user, RolePermissions role, Router router) {
    /// NATS has no number for it, as it refuses by subject alone; this is that of a bad request.
    static final JetStreamError FORBIDDEN = new JetStreamError(403, 10003, "permissions violation");

    /// From the first token on that a transform fills in.
    private static final Pattern FILLED_IN =
            Pattern.compile("(^[^.]*\\{\\{|(?<=\\.)([^.]*\\{\\{|\\$)).*", Pattern.DOTALL);

    /// @throws ApiRefusal with [#FORBIDDEN] and what is lacking, or when the request cannot be read
    void check(ApiSubject subject, byte[] payload) {
        String stream = subject.stream();
        Optional<String> lacking = switch (subject.call()) {
            // Lists leave out what is not the user's.
            case INFO, STREAM_NAMES, STREAM_LIST, UNKNOWN -> Optional.empty();
            case STREAM_INFO,
                    STREAM_MSG_GET,
                    DIRECT_GET,
                    CONSUMER_NAMES,
                    CONSUMER_LIST,
                    CONSUMER_INFO,
                    CONSUMER_DELETE,
                    CONSUMER_PAUSE,
                    CONSUMER_RESET,
                    CONSUMER_UNPIN,
                    CONSUMER_MSG_NEXT -> onStream(Right.READ, stream);
            case CONSUMER_CREATE, CONSUMER_DURABLE_CREATE ->
                onStream(Right.READ, stream)
                        .or(() -> onDelivery(RequestBody.parse(payload).object("config")));
            case STREAM_SNAPSHOT -> onStream(Right.READ, stream).or(() -> onDelivery(RequestBody.parse(payload)));
            case STREAM_DELETE, STREAM_PURGE, STREAM_MSG_DELETE -> onStream(Right.WRITE, stream);
            case STREAM_CREATE, STREAM_UPDATE ->
                onStream(Right.WRITE, stream)
                        .or(() -> onStream(Right.READ, stream))
                        .or(() -> onFlows(StreamConfigJson.read(RequestBody.parse(payload))));
            // An archive brings consumers that push anywhere.
            case STREAM_RESTORE -> Optional.of("restore streams");
            // A leader leads the streams of others too.
            case STREAM_PEER_REMOVE, STREAM_LEADER_STEPDOWN, CONSUMER_LEADER_STEPDOWN, META_LEADER_STEPDOWN ->
                Optional.of("move leaders or replicas");
        };
        if (lacking.isPresent()) {
            throw new ApiRefusal(FORBIDDEN.about("user " + user + " may not " + lacking.get()));
        }
    }

    private Optional<String> onFlows(StreamConfig config) {
        StreamRules.check(config);
        Stream<Optional<String>> stored = config.subjects().stream()
                .map(pattern -> onSubjects(Right.READ, pattern).or(() -> onSubjects(Right.WRITE, pattern)));
        Stream<Optional<String>> copied = Stream.concat(Stream.ofNullable(config.mirror()), config.sources().stream())
                .map(this::onSource);
        Stream<Optional<String>> renamed = Stream.concat(
                        Stream.ofNullable(config.republish()).map(StreamConfig.Republish::destination),
                        Stream.ofNullable(config.transform()).map(StreamConfig.Transform::destination))
                .map(this::onDestination);
        return first(Stream.concat(stored, Stream.concat(copied, renamed)));
    }

    private Optional<String> onDestination(String destination) {
        return destination.isEmpty()
                ? Optional.empty()
                : onSubjects(Right.WRITE, FILLED_IN.matcher(destination).replaceFirst(">"));
    }

    private static Optional<String> first(Stream<Optional<String>> lacks) {
        return lacks.flatMap(Optional::stream).findFirst();
    }

    private Optional<String> onSource(StreamSource source) {
        return source.external() == null
                ? onStream(Right.READ, source.name())
                        .or(() -> first(
                                source.transforms().stream().map(transform -> onDestination(transform.destination()))))
                : Optional.of("mirror or source external streams");
    }

    private Optional<String> onDelivery(@Nullable RequestBody body) {
        String subject = body == null ? "" : body.string("deliver_subject");
        return subject.isEmpty() || new Inboxes(router, user).isOpen(subject)
                ? Optional.empty()
                : onSubjects(Right.WRITE, subject);
    }

    private Optional<String> onStream(Right right, String stream) {
        return role.has(right, stream) ? Optional.empty() : lack(right, "stream " + stream);
    }

    private Optional<String> onSubjects(Right right, String pattern) {
        return role.covers(right, pattern) ? Optional.empty() : lack(right, "subject " + pattern);
    }

    private static Optional<String> lack(Right right, String what) {
        return Optional.of(right.name().toLowerCase(Locale.ROOT) + " " + what);
    }
}
