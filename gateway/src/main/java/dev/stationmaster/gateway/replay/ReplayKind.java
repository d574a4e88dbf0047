package dev.stationmaster.gateway.replay;

import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.NodeVersions;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayRequest.Source;
import dev.stationmaster.gateway.contract.ReplayRequest.Target;
import dev.stationmaster.gateway.contract.ReplayUpload;
import dev.stationmaster.gateway.contract.ResendResults;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.deadletter.AttemptRecorder;
import dev.stationmaster.gateway.deadletter.AttemptsQuery;
import dev.stationmaster.gateway.deadletter.Choices;
import dev.stationmaster.gateway.deadletter.EditEffects;
import dev.stationmaster.gateway.deadletter.MendQuery;
import dev.stationmaster.gateway.jobs.JobKind;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The job that sends messages from an [ItemSource] to a [ReplayTarget], with the current rights of the user who
/// started it. Thread-safe.
public final class ReplayKind implements JobKind {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayKind.class);
    private static final int JOBS_SEARCHED_MAX = 1_000;
    private static final Duration EDIT_CHECK = Duration.ofSeconds(3);
    private static final int EDIT_CHECK_PAGE = 200;

    /// What a job stores.
    ///
    /// @param group of the source of a move back; otherwise `""`
    /// @param vhost of the source of a move back
    /// @param streams the IDs of the source's streams, whose sequences the ranges name
    private record Request(
            Source source,
            Target target,
            List<String> edits,
            String group,
            String vhost,
            List<StoredSource.Range> ranges,
            List<String> streams,
            long untilMillis) {}

    private final MetadataStores metadata;
    private final BrokerLink link;
    private final StationAdmin stations;
    private final BiConsumer<StationsReply.Station, byte[]> schemaCheck;
    private final Function<String, Optional<Rights>> users;
    private final Uploads uploads;

    /// @param schemaCheck throws a [Refusal] for a payload that does not match the station's schema
    public ReplayKind(
            MetadataStores metadata,
            BrokerLink link,
            BiConsumer<StationsReply.Station, byte[]> schemaCheck,
            Function<String, Optional<Rights>> users,
            Uploads uploads) {
        this.metadata = metadata;
        this.link = link;
        this.stations = new StationAdmin(link);
        this.schemaCheck = schemaCheck;
        this.users = users;
        this.uploads = uploads;
    }

    @Override
    public String name() {
        return ReplayRequest.KIND;
    }

    public ReplayUpload.Accepted upload(Rights rights, String id, ReplayUpload part) {
        ReplayPermissions.require(rights, rights.writesSome(), "write to any station");
        return uploads.add(rights.user(), id, part);
    }

    private DeadLetterQueues queues() {
        return new DeadLetterQueues(link);
    }

    @Override
    public Plan plan(JobRequest request) {
        throw Refusal.invalid("Start a replay with POST /api/console/replays");
    }

    /// @throws Refusal if it is invalid or not allowed
    public Plan plan(ReplayRequest asked, Rights rights) {
        Source source = validSource(asked.source());
        Target target = validTarget(asked.target(), source);
        boolean movesBack = Boolean.TRUE.equals(target.moveBack());
        ReplayPermissions.requireSource(rights, source, movesBack, metadata.deadLetters());
        NodeVersions versions = NodeVersions.read(link, Duration.ofSeconds(5));
        if (!versions.hasFeatureLevel(Feature.RESENT_COPIES.level())) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-RESEND-REFUSED",
                    "A replay requires feature level " + Feature.RESENT_COPIES.level()
                            + "; upgrade and start all nodes");
        }
        StationsReply.Station from = source.station() == null ? null : stations.get(source.station());

        String vhost = "/";
        String group = "";
        if (movesBack && from != null) {
            AmqpReplay.Queue queue = queues().queueOf(from.name());
            vhost = queue.vhost();
            group = queue.group();
        }
        Request request = new Request(
                source,
                target,
                MendQuery.edits(asked.edits()).stream()
                        .map(PayloadEdit::toString)
                        .toList(),
                group,
                vhost,
                from == null ? List.of() : new StoredSource(link, from, source, group, null).ranges(),
                from == null ? List.of() : streamsOf(from),
                System.currentTimeMillis());
        ReplayTarget to = target(request, rights);
        ItemSource items = source(request, rights.user());
        ItemSource.Count count = items.count();
        if (source.uploadCount() != null && source.uploadCount() != count.messages()) {
            throw Refusal.invalid("This gateway has " + count.messages() + " of the upload's " + source.uploadCount()
                    + " messages; send all parts and the request to the same gateway");
        }
        if (source.deadLetters() != null) {
            Choices.requireMaxCount(source.deadLetters(), count.messages());
        }
        requireEffect(MendQuery.edits(request.edits()), items);
        boolean createsStation = to instanceof ReplayTarget.ToNewTopicStation;
        String summary = String.format(
                        Locale.ROOT,
                        "%s %s%,d message%s to %s.",
                        movesBack ? "Move" : "Replay",
                        count.isExact() ? "" : "at most ",
                        count.messages(),
                        count.messages() == 1 ? "" : "s",
                        to.describe())
                + (source.deadLetters() != null && target.group() == null
                        ? " Each dead letter is deleted once it is stored there."
                        : "")
                + (createsStation
                        ? " This creates station " + MessageTopics.DEFAULT_STATION + "."
                        : firstProblem(items, to, request))
                + to.station()
                        .map(station -> noteOnLimits(station, target, versions))
                        .orElse("");
        String stationName = from != null
                ? from.name()
                : to.station()
                        .map(StationsReply.Station::name)
                        .orElse(createsStation ? MessageTopics.DEFAULT_STATION : "");
        return new Plan(
                stationName,
                count.messages(),
                new String(Json.bytes(request), StandardCharsets.UTF_8),
                null,
                null,
                summary);
    }

    private static Source validSource(@Nullable Source source) {
        if (source == null || given(source.station(), source.deadLetters(), source.upload()) != 1) {
            throw Refusal.invalid("Field 'source' must have exactly one of 'station', 'deadLetters' and 'upload'");
        }
        int ofRange = given(source.partition(), source.from(), source.until(), source.where());
        if (source.station() == null && ofRange + given(source.messages(), source.failedQueue(), source.reason()) > 0) {
            throw Refusal.invalid("A range, filter, cause or list of messages requires 'source.station'");
        }
        if (source.messages() != null && ofRange > 0) {
            throw Refusal.invalid("Field 'source.messages' cannot be combined with a range or filter");
        }
        return source;
    }

    private static Target validTarget(@Nullable Target target, Source source) {
        boolean movesBack = target != null && Boolean.TRUE.equals(target.moveBack());
        if (target == null || given(target.station(), target.topic(), target.exchange()) + (movesBack ? 1 : 0) != 1) {
            throw Refusal.invalid(
                    "Field 'target' must have exactly one of 'station', 'topic', 'exchange' and 'moveBack'");
        }
        if (target.station() == null && given(target.group(), target.subject()) > 0) {
            throw Refusal.invalid("Fields 'target.group' and 'target.subject' require 'target.station'");
        }
        if (target.exchange() == null && given(target.routingKey(), target.vhost()) > 0) {
            throw Refusal.invalid("Fields 'target.routingKey' and 'target.vhost' require 'target.exchange'");
        }
        if (movesBack && source.station() == null) {
            throw Refusal.invalid("Field 'target.moveBack' requires 'source.station'");
        }
        return target;
    }

    private static int given(@Nullable Object... fields) {
        return (int) Arrays.stream(fields).filter(Objects::nonNull).count();
    }

    /// Tries the first message, without sending it.
    private static String firstProblem(ItemSource items, ReplayTarget to, Request request) {
        Item first = items.read(0, 1)
                .flatMap(page -> page.items().stream().findFirst())
                .orElse(null);
        try {
            if (first != null) {
                to.place(first.edited(MendQuery.edits(request.edits())));
            }
            return "";
        } catch (Refusal refusal) {
            if (refusal.kind() != Refusal.Kind.INVALID && refusal.kind() != Refusal.Kind.REFUSED) {
                throw refusal;
            }
            return " The first one will fail: " + refusal.text() + ".";
        }
    }

    private static void requireEffect(List<PayloadEdit> edits, ItemSource items) {
        EditEffects effects = new EditEffects(edits);
        long deadline = System.nanoTime() + EDIT_CHECK.toNanos();
        long position = 0;
        while (effects.needsMore()) {
            ItemSource.Page page = items.read(position, EDIT_CHECK_PAGE).orElse(null);
            if (page == null) {
                break;
            }
            if (System.nanoTime() - deadline > 0) {
                // A later message may still be changed.
                return;
            }
            page.items().forEach(item -> effects.add(item.headers(), item.payload()));
            position = page.position();
        }
        effects.requireAll("message");
    }

    private String noteOnLimits(StationsReply.Station station, Target target, NodeVersions versions) {
        boolean isLimited = List.of("messages", "bytes").contains(station.retentionType());
        String displaces = " They count toward the station's size limit, so they can displace its oldest messages.";
        if (!versions.hasFeatureLevel(Feature.RESEND_ATTEMPTS.level())) {
            return isLimited ? displaces : "";
        }
        if (target.group() != null) {
            return "";
        }
        if (isLimited) {
            return displaces + " The job waits instead of displacing one that a group has not processed.";
        }
        return queues().hasLengthLimit(station) ? " The job waits while the queue is at its length limit." : "";
    }

    private static List<String> streamsOf(StationsReply.Station station) {
        return station.partitions().stream()
                .map(StationsReply.Partition::streamId)
                .toList();
    }

    private ItemSource source(Request request, String user) {
        Source source = request.source();
        if (source.station() != null) {
            StationsReply.Station station = stations.get(source.station());
            if (!streamsOf(station).equals(request.streams())) {
                throw Refusal.invalid("Station " + station.name() + " was recreated after the replay had started");
            }
            return new StoredSource(link, station, source, request.group(), request.ranges());
        }
        if (source.deadLetters() != null) {
            return new DeadLetterSource(
                    metadata.deadLetters(),
                    link,
                    Choices.named(source.deadLetters()),
                    Instant.ofEpochMilli(request.untilMillis() + 1));
        }
        return new UploadSource(uploads.open(user, Objects.requireNonNull(source.upload())));
    }

    /// An edited stored message is another message, but an edited dead letter still ends with its copy.
    private ReplayTarget target(Request request, Rights rights) {
        boolean keepsOrigin = request.edits().isEmpty() || request.source().deadLetters() != null;
        return ReplayTarget.of(
                request.target(),
                new StationPlacer(stations, schemaCheck, rights),
                link,
                rights,
                keepsOrigin,
                request.vhost());
    }

    @Override
    public Work open(Job job, String stored) {
        return new ReplayWork(job, Json.read(stored.getBytes(StandardCharsets.UTF_8), Request.class));
    }

    @Override
    public Map<Long, ResendResults> results(List<Job> jobs) {
        return AttemptsQuery.results(metadata.deadLetters().attempts(), jobs);
    }

    private final class ReplayWork implements Work {
        private final Job job;
        private final Request request;

        /// Kept between steps for an upload, which caches a part.
        private @Nullable ItemSource items;

        ReplayWork(Job job, Request request) {
            this.job = job;
            this.request = request;
        }

        @Override
        public Optional<JobStore.Step> next(long position, int itemsMax) {
            Rights rights = users.apply(job.user())
                    .orElseThrow(() -> Refusal.forbidden("User " + job.user() + ", who started the job, was deleted"));
            boolean movesBack = Boolean.TRUE.equals(request.target().moveBack());
            ReplayPermissions.requireSource(rights, request.source(), movesBack, metadata.deadLetters());
            String upload = request.source().upload();
            if (items == null && upload != null && !uploads.has(job.user(), upload)) {
                throw new OtherGateway("Waiting for the gateway that has the uploaded file");
            }
            ItemSource source = items instanceof UploadSource ? items : source(request, job.user());
            items = source;
            Optional<ItemSource.Page> page = source.read(position, itemsMax);
            if (page.isEmpty()) {
                return Optional.empty();
            }
            ReplayStep step = new ReplayStep(link, job);
            ReplayTarget target = existingTarget(rights);
            List<PayloadEdit> edits = MendQuery.edits(request.edits());
            String group = request.target().group();
            JobStore.Step sent = source instanceof DeadLetterSource letters && group != null
                    ? letters.resend(
                            page.get(),
                            new AttemptRecorder(letters.store().attempts(), link, job, group, edits),
                            () -> step.send(page.get(), target, edits))
                    : step.send(page.get(), target, edits);
            // A group's copy ends its dead letter when the group has finished it.
            boolean moves = movesBack
                    || (request.source().deadLetters() != null
                            && request.target().group() == null);
            if (moves && !step.stored().isEmpty()) {
                source.remove(step.stored());
            } else if (source instanceof DeadLetterSource letters
                    && request.target().group() != null) {
                letters.markResent(step.stored(), request.target().group());
            }
            return Optional.of(sent);
        }

        private ReplayTarget existingTarget(Rights rights) {
            ReplayTarget target = target(request, rights);
            if (!(target instanceof ReplayTarget.ToNewTopicStation)) {
                return target;
            }
            ReplayTarget.ToNewTopicStation.create(stations, job.user());
            return target(request, rights);
        }

        @Override
        public void onDone() {
            Optional.ofNullable(items).ifPresent(ItemSource::onDone);
        }
    }

    /// Deletes the old uploads that no job can need any more.
    public void sweepUploads() {
        try {
            uploads.sweep(
                    Instant.now(),
                    () -> metadata.jobs().list(Long.MAX_VALUE, JOBS_SEARCHED_MAX).stream()
                            .filter(job -> job.kind().equals(name()))
                            .filter(job -> job.state() != Job.State.DONE && job.state() != Job.State.CANCELLED)
                            .flatMap(job -> metadata.jobs().request(job.id()).stream())
                            .map(stored -> Json.read(stored.getBytes(StandardCharsets.UTF_8), Request.class))
                            .flatMap(request ->
                                    Stream.ofNullable(request.source().upload()))
                            .collect(Collectors.toSet()));
        } catch (MetadataException | Refusal e) {
            LOG.debug("Failed to sweep uploads: {}", e.getMessage());
        }
    }
}
