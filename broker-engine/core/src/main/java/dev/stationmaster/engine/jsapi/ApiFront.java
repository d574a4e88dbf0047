package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.auth.AccountLimits;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.MetaClient;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StreamMoves;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.router.Router;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's front for `$JS.API.>`, `$JS.ACK.>`, `$JS.FC.>` and `$JS.SNAPSHOT.ACK.>`: looks up the stream and passes
/// the request to the leader of its group, or answers by itself what needs names only. Thread-safe; never blocks.
public final class ApiFront implements Router.ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ApiFront.class);
    private static final String FLOW = "$JS.FC.";
    private static final String SNAPSHOT_ACK = "$JS.SNAPSHOT.ACK.";

    /// Clients give up after 5 s.
    private static final long LEADER_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(4500);

    private static final Executor SOON = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private final Router router;
    private final Directory directory;
    private final Access access;
    private final GroupClient groups;
    private final Answers answers;
    private final NameCalls names;
    private final GatherCalls gathers;
    private final Quota quota;
    private final RestoreCalls restores;
    private final ApiAudit audit;
    private final BooleanSupplier clustered;
    private final String domain;
    private final AtomicLong calls = new AtomicLong();

    /// @param clustered whether there are other nodes
    /// @param room what the whole broker may keep
    /// @param domain whose subjects are taken as well, `""` for none
    public ApiFront(
            Router router,
            Directory directory,
            MetaClient meta,
            StreamMoves moves,
            GroupClient groups,
            Inquiries inquiries,
            RestoreCalls restores,
            ApiAudit audit,
            BooleanSupplier clustered,
            AccountLimits limits,
            Quota.Room room,
            String domain) {
        this.router = router;
        this.audit = audit;
        this.restores = restores;
        this.clustered = clustered;
        this.domain = domain;
        this.directory = directory;
        this.access = new Access(directory);
        this.groups = groups;
        this.answers = new Answers(router);
        this.gathers = new GatherCalls(directory, inquiries, answers, domain, limits);
        this.quota = new Quota(limits, room, directory, gathers::used);
        this.names = new NameCalls(directory, meta, moves, inquiries, answers, quota);
    }

    /// Takes the subjects of the API. Called once, before clients connect.
    public void serve(Router router) {
        router.serve("$JS.API.>", this);
        router.serve("$JS.ACK.>", this);
        router.serve("$JS.FC.>", this);
        router.serve(SNAPSHOT_ACK + ">", this);
        if (!domain.isEmpty()) {
            DomainSubjects.serve(router, domain);
        }
    }

    /// How many calls came in here.
    public long calls() {
        return calls.get();
    }

    /// How many of them were refused here, beside those that leaders refused.
    public long refusals() {
        return answers.refusals();
    }

    @Override
    public void handle(Message request, ClientIdentity from) {
        String subject = request.subject();
        if (subject.startsWith(AckSubject.PREFIX)) {
            pass(AckSubject.streamOf(subject), request, from);
        } else if (subject.startsWith(FLOW)) {
            pass(token(subject, FLOW.length()), request, from);
        } else if (subject.startsWith(SNAPSHOT_ACK)) {
            pass(token(subject, SNAPSHOT_ACK.length()), request, from);
        } else {
            calls.incrementAndGet();
            ApiSubject parsed = ApiSubject.parse(subject);
            Message watched = audit.watched(request, parsed.call(), from);
            try {
                checkAsked(parsed.call(), watched);
                access.role(from)
                        .ifPresent(role -> new CallRights(from.user(), role, router).check(parsed, request.payload()));
                audit.allowed(parsed, request, directory, from);
                handleApi(parsed, watched, from);
            } catch (ApiRefusal refusal) {
                refuse(parsed, watched, refusal.error());
            } catch (RuntimeException e) {
                // A request that we cannot take must not end the connection that it came on.
                LOG.error("JetStream API request {} failed", subject, e);
                refuse(parsed, watched, JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);
            }
        }
    }

    private static String token(String subject, int start) {
        int end = subject.indexOf('.', start);
        return end < 0 ? "" : subject.substring(start, end);
    }

    private void pass(String stream, Message request, ClientIdentity from) {
        StreamRef ref = directory.stream(stream);
        // To who may not read it there is no such stream: clients take any answer but 503 for a confirmation.
        if (ref != null && access.mayRead(from, stream)) {
            groups.request(ref.group(), new GroupRequest(request, from));
        } else if (from.noResponders() && !router.isHeard(request.subject())) {
            // Who hears it has the stream: another broker, behind a leaf connection. That one answers.
            answers.sendStatus(request.reply(), "503");
        }
    }

    /// Refuses what asks for more than this broker can do. Requests that are answered by a status are looked at where
    /// they are answered.
    private static void checkAsked(ApiSubject.Call call, Message request) {
        if (call.givesMessages()) {
            return;
        }
        if (ApiLevel.isAbove(request.headers())) {
            throw new ApiRefusal(JetStreamErrors.JETSTREAM_MINIMUM_API_LEVEL_REQUIRED);
        }
        RequestShape shape = call.shape();
        if (shape != null) {
            shape.check(RequestBody.parse(request.payload()));
        }
    }

    private void handleApi(ApiSubject subject, Message request, ClientIdentity from) {
        switch (subject.call()) {
            case INFO -> info(subject, request, System.nanoTime());
            case STREAM_CREATE -> names.create(subject, request, from);
            case STREAM_UPDATE -> names.update(subject, request, from);
            case STREAM_DELETE -> names.delete(subject, request, from);
            case STREAM_NAMES -> names.names(request, stream -> isListed(stream, from));
            case STREAM_LIST -> gathers.list(request, stream -> isListed(stream, from));
            case STREAM_RESTORE -> {
                quota.checkCount();
                restores.start(subject, request, from);
            }
            case STREAM_PEER_REMOVE -> {
                requireCluster();
                names.removePeer(subject, request);
            }
            case STREAM_LEADER_STEPDOWN, CONSUMER_LEADER_STEPDOWN -> {
                requireCluster();
                toLeader(subject, request, from);
            }
            case META_LEADER_STEPDOWN -> {
                // As for every account but the system's: no answer.
                if (from.internal()) {
                    requireCluster();
                    groups.request(GroupId.META, new GroupRequest(request, from));
                }
            }
            case UNKNOWN -> throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
            case STREAM_INFO,
                    STREAM_SNAPSHOT,
                    STREAM_PURGE,
                    STREAM_MSG_GET,
                    STREAM_MSG_DELETE,
                    CONSUMER_CREATE,
                    CONSUMER_DURABLE_CREATE,
                    CONSUMER_NAMES,
                    CONSUMER_LIST,
                    CONSUMER_INFO,
                    CONSUMER_DELETE,
                    CONSUMER_PAUSE,
                    CONSUMER_RESET,
                    CONSUMER_UNPIN,
                    CONSUMER_MSG_NEXT,
                    DIRECT_GET -> toLeader(subject, request, from);
        }
    }

    /// A test suite's clean-up deletes every stream that is listed.
    private boolean isListed(StreamRef stream, ClientIdentity from) {
        return (from.internal() || !StreamRules.isInternal(stream.name())) && access.mayRead(from, stream.name());
    }

    /// Waits while the cluster elects: SDKs ask this when they connect, and give up at an error.
    private void info(ApiSubject subject, Message request, long sinceTicks) {
        if (!clustered.getAsBoolean() || groups.leader(GroupId.META) != 0) {
            gathers.accountInfo(request, calls.get(), answers.refusals());
        } else if (System.nanoTime() - sinceTicks < LEADER_WAIT_NANOS) {
            CompletableFuture.runAsync(() -> info(subject, request, sinceTicks), SOON);
        } else {
            refuse(subject, request, JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);
        }
    }

    private void requireCluster() {
        if (!clustered.getAsBoolean()) {
            throw new ApiRefusal(JetStreamErrors.JETSTREAM_CLUSTERING_SUPPORT_REQUIRED);
        }
    }

    private void toLeader(ApiSubject subject, Message request, ClientIdentity from) {
        boolean removesMessages =
                subject.call() == ApiSubject.Call.STREAM_PURGE || subject.call() == ApiSubject.Call.STREAM_MSG_DELETE;
        if (removesMessages && !from.internal() && StreamRules.isInternal(subject.stream())) {
            StreamRules.refuseReserved(subject.stream());
        }
        // A request that deletes data names its stream exactly: `ORDERS` must not reach a partition of station
        // `orders`.
        StreamRef stream = switch (subject.call()) {
            case STREAM_PURGE, STREAM_MSG_DELETE, CONSUMER_DELETE, CONSUMER_RESET -> directory.stream(subject.stream());
            default -> PartitionNames.resolve(directory, subject.stream());
        };
        if (stream != null) {
            Message passed = stream.name().equals(subject.stream())
                    ? request
                    : new Message(
                            subject.subjectFor(stream.name()), request.reply(), request.headers(), request.payload());
            groups.request(stream.group(), new GroupRequest(passed, from));
        } else if (!subject.call().givesMessages()) {
            throw new ApiRefusal(JetStreamErrors.STREAM_NOT_FOUND);
        } else if (from.noResponders()) {
            answers.sendStatus(request.reply(), "503");
        }
    }

    private void refuse(ApiSubject subject, Message request, JetStreamError error) {
        if (subject.call().givesMessages()) {
            answers.sendStatus(request.reply(), error.code() + " " + error.description());
        } else {
            answers.refuse(request.reply(), subject.call().response(), error);
        }
    }
}
