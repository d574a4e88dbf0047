package dev.stationmaster.gateway.boot;

import dev.stationmaster.engine.contract.CertificateExpiry;
import dev.stationmaster.engine.contract.FeedTicket;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.gateway.NodeAddresses;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.api.DashboardEndpoints;
import dev.stationmaster.gateway.attention.AttentionCheck;
import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.attention.ConnectionCheck;
import dev.stationmaster.gateway.attention.DatabaseCheck;
import dev.stationmaster.gateway.attention.DeadLetterCheck;
import dev.stationmaster.gateway.attention.DroppedBacklogCheck;
import dev.stationmaster.gateway.attention.DroppedMessageCheck;
import dev.stationmaster.gateway.attention.EvidenceReader;
import dev.stationmaster.gateway.attention.GroupCheck;
import dev.stationmaster.gateway.attention.LossCheck;
import dev.stationmaster.gateway.attention.MemberCheck;
import dev.stationmaster.gateway.attention.NodeCheck;
import dev.stationmaster.gateway.attention.PublisherCheck;
import dev.stationmaster.gateway.attention.QuorumCheck;
import dev.stationmaster.gateway.attention.RefusedClientCheck;
import dev.stationmaster.gateway.attention.RejectionCheck;
import dev.stationmaster.gateway.attention.ReplicaCheck;
import dev.stationmaster.gateway.attention.StalledJobCheck;
import dev.stationmaster.gateway.attention.StoppedRouteCheck;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.auth.AdminTokens;
import dev.stationmaster.gateway.auth.KnownUsers;
import dev.stationmaster.gateway.auth.Passwords;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.gateway.backup.ClusterBackup;
import dev.stationmaster.gateway.backup.ClusterRestore;
import dev.stationmaster.gateway.backup.MetadataTransfer;
import dev.stationmaster.gateway.backup.RestorePlanner;
import dev.stationmaster.gateway.broker.Brokers;
import dev.stationmaster.gateway.bucket.Buckets;
import dev.stationmaster.gateway.cluster.AcceptingAddresses;
import dev.stationmaster.gateway.cluster.ClusterQuery;
import dev.stationmaster.gateway.cluster.NodeAdmin;
import dev.stationmaster.gateway.cluster.NodesHistoryQuery;
import dev.stationmaster.gateway.cluster.OverviewQuery;
import dev.stationmaster.gateway.compat.ClientsQuery;
import dev.stationmaster.gateway.compat.ClusterSettings;
import dev.stationmaster.gateway.compat.CompanyLogo;
import dev.stationmaster.gateway.compat.LetterForms;
import dev.stationmaster.gateway.compat.SchemaForms;
import dev.stationmaster.gateway.compat.SessionView;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.compat.StationOverview;
import dev.stationmaster.gateway.connection.ClientProcesses;
import dev.stationmaster.gateway.connection.ClosedConnectionsQuery;
import dev.stationmaster.gateway.connection.ConnectionAdmin;
import dev.stationmaster.gateway.connection.ConnectionSampler;
import dev.stationmaster.gateway.connection.ConnectionsQuery;
import dev.stationmaster.gateway.connection.ConnzReader;
import dev.stationmaster.gateway.connection.MqttSessionAdmin;
import dev.stationmaster.gateway.connection.RoleIndex;
import dev.stationmaster.gateway.connection.SdkClientNames;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.deadletter.AttemptsQuery;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.deadletter.MendQuery;
import dev.stationmaster.gateway.definitions.DefinitionsApplier;
import dev.stationmaster.gateway.definitions.DefinitionsExport;
import dev.stationmaster.gateway.group.GroupAdmin;
import dev.stationmaster.gateway.group.GroupQuery;
import dev.stationmaster.gateway.group.GroupsQuery;
import dev.stationmaster.gateway.group.JourneyQuery;
import dev.stationmaster.gateway.group.OrderQuery;
import dev.stationmaster.gateway.group.RecordedHits;
import dev.stationmaster.gateway.logs.SystemLogs;
import dev.stationmaster.gateway.management.AttemptRoutes;
import dev.stationmaster.gateway.management.AttentionRoutes;
import dev.stationmaster.gateway.management.BackupRoutes;
import dev.stationmaster.gateway.management.BucketRoutes;
import dev.stationmaster.gateway.management.Caller;
import dev.stationmaster.gateway.management.ClosedConnectionRoutes;
import dev.stationmaster.gateway.management.ClusterRoutes;
import dev.stationmaster.gateway.management.CompatMessageRoutes;
import dev.stationmaster.gateway.management.CompatSchemaRoutes;
import dev.stationmaster.gateway.management.CompatStationRoutes;
import dev.stationmaster.gateway.management.CompatUserRoutes;
import dev.stationmaster.gateway.management.ConnectionRoutes;
import dev.stationmaster.gateway.management.DashboardRoutes;
import dev.stationmaster.gateway.management.DeadLetterRoutes;
import dev.stationmaster.gateway.management.DefinitionsRoutes;
import dev.stationmaster.gateway.management.EventRoutes;
import dev.stationmaster.gateway.management.ExchangeRoutes;
import dev.stationmaster.gateway.management.FollowRoutes;
import dev.stationmaster.gateway.management.GroupRoutes;
import dev.stationmaster.gateway.management.HistoryRoutes;
import dev.stationmaster.gateway.management.IntegrationRoutes;
import dev.stationmaster.gateway.management.InventoryRoutes;
import dev.stationmaster.gateway.management.JobRoutes;
import dev.stationmaster.gateway.management.LogRoutes;
import dev.stationmaster.gateway.management.LossRoutes;
import dev.stationmaster.gateway.management.ManagementSite;
import dev.stationmaster.gateway.management.MapRoutes;
import dev.stationmaster.gateway.management.MessageRoutes;
import dev.stationmaster.gateway.management.MonitoringRoutes;
import dev.stationmaster.gateway.management.MqttPublishRoutes;
import dev.stationmaster.gateway.management.MqttSessionRoutes;
import dev.stationmaster.gateway.management.NotificationRoutes;
import dev.stationmaster.gateway.management.PeekRoutes;
import dev.stationmaster.gateway.management.QueueNameRoutes;
import dev.stationmaster.gateway.management.ReplayRoutes;
import dev.stationmaster.gateway.management.ScaleRoutes;
import dev.stationmaster.gateway.management.ScheduleRoutes;
import dev.stationmaster.gateway.management.SchemaRoutes;
import dev.stationmaster.gateway.management.SessionRoutes;
import dev.stationmaster.gateway.management.SettingsRoutes;
import dev.stationmaster.gateway.management.StationDefaultsRoutes;
import dev.stationmaster.gateway.management.StationRoutes;
import dev.stationmaster.gateway.management.StreamRoutes;
import dev.stationmaster.gateway.management.TagRoutes;
import dev.stationmaster.gateway.management.TopicRoutes;
import dev.stationmaster.gateway.management.UserRoutes;
import dev.stationmaster.gateway.map.MapQuery;
import dev.stationmaster.gateway.map.MapSampler;
import dev.stationmaster.gateway.message.ExportQuery;
import dev.stationmaster.gateway.message.FieldReader;
import dev.stationmaster.gateway.message.FollowQuery;
import dev.stationmaster.gateway.message.GoodMessages;
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.message.MessageRemoval;
import dev.stationmaster.gateway.message.MessageSchemas;
import dev.stationmaster.gateway.message.MessagesQuery;
import dev.stationmaster.gateway.message.PeekQuery;
import dev.stationmaster.gateway.message.ScheduleAdmin;
import dev.stationmaster.gateway.message.SchedulesQuery;
import dev.stationmaster.gateway.message.TopicSender;
import dev.stationmaster.gateway.permission.Authorizer;
import dev.stationmaster.gateway.scaling.HostScaler;
import dev.stationmaster.gateway.scaling.ScaleClient;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.SchemaQuery;
import dev.stationmaster.gateway.schema.SchemaReadings;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.gateway.schema.SchemaTrials;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.gateway.station.Exchanges;
import dev.stationmaster.gateway.station.LossPreviews;
import dev.stationmaster.gateway.station.Moves;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationDefaultsAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.gateway.station.StationHistoryQuery;
import dev.stationmaster.gateway.station.StationQuery;
import dev.stationmaster.gateway.station.StationsQuery;
import dev.stationmaster.gateway.station.StreamEditor;
import dev.stationmaster.gateway.topic.RetainedClearing;
import dev.stationmaster.gateway.topic.TopicIndex;
import dev.stationmaster.gateway.topic.TopicsQuery;
import dev.stationmaster.gateway.undo.Undos;
import dev.stationmaster.gateway.user.SignUp;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.gateway.user.UserImpactQuery;
import dev.stationmaster.gateway.user.UserNews;
import dev.stationmaster.gateway.user.UsersQuery;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Release;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Puts the management API together.
final class Sites {
    static final String VERSION = Release.current().version();

    private final GatewayConfig config;
    private final NodeAddresses addresses;
    private final Optional<HostScaler> hostScaler;
    private final Brokers brokers;
    private final MetadataStores metadata;
    private final Watching watching;
    private final Watch watch;
    private final Ports ports;
    private final StationSchemas stationSchemas;
    private final SchemaAdmin schemaAdmin;
    private final SchemaShelf shelf;

    /// Where this gateway listens, once that is known.
    static final class Ports {
        volatile int rest;
        volatile String restUrl = "";
        volatile int api;
        volatile int exporter;
    }

    Sites(
            GatewayConfig config,
            Brokers brokers,
            MetadataStores metadata,
            Watching watching,
            SchemaShelf shelf,
            Ports ports) {
        this.config = config;
        this.addresses = new NodeAddresses(config);
        addresses.follow(watching::clientAddresses);
        this.hostScaler = config.supervisorSocket() == null
                ? Optional.of(new HostScaler(ScaleClient.over(brokers.internal()), metadata.settings()))
                : Optional.empty();
        this.brokers = brokers;
        this.metadata = metadata;
        this.watching = watching;
        this.watch = watching.watch();
        this.ports = ports;
        this.shelf = shelf;
        this.stationSchemas =
                new StationSchemas(new StationAdmin(brokers.internal()), metadata.schemas(), metadata.undos());
        this.schemaAdmin = new SchemaAdmin(metadata.schemas(), stationSchemas, shelf, metadata.undos());
    }

    NodeAddresses addresses() {
        return addresses;
    }

    /// Empty with a supervisor.
    Optional<HostScaler> hostScaler() {
        return hostScaler;
    }

    ManagementSite management(
            Passwords passwords,
            KnownUsers known,
            UserNews news,
            DeadLetterAdmin deadLetters,
            ReplayRoutes replays,
            AuditTrail audit,
            Supplier<Optional<CertificateExpiry>> certificate,
            Consumer<AttentionList> onProblemList,
            Clock clock) {
        AdminTokens tokens = new AdminTokens(config.jwtSecret(), config.refreshJwtSecret(), clock);
        UserLogin login = new UserLogin(metadata.users(), passwords, tokens, known);
        UserAdmin userAdmin = new UserAdmin(metadata.users(), news, supervisor(), config.host());
        StationAdmin stations = new StationAdmin(brokers.internal());
        MessageBrowser browser = new MessageBrowser(brokers.internal(), shelf);
        StationForms forms = new StationForms(watch, metadata, deadLetters);
        StationOverview overview = new StationOverview(stations, browser, watch, metadata, deadLetters);
        ClusterSettings settings = new ClusterSettings(metadata.settings(), config.host(), brokers::maxPayload);
        SystemLogs logs = new SystemLogs(
                Optional.ofNullable(config.dataDirectory()).map(data -> Path.of(data, "logs")),
                () -> settings.oldestLogEntry(clock.instant()));
        SchemaForms schemaForms = new SchemaForms(metadata, stationSchemas);
        MessageRemoval removal = new MessageRemoval(brokers.internal(), stations);
        SessionRoutes users = new SessionRoutes(
                login,
                new SignUp(userAdmin),
                settings,
                user -> FeedTicket.issue(
                        config.internalPassword(),
                        user.name(),
                        user.passwordHash(),
                        clock.instant().plus(AdminTokens.REFRESH_LIFETIME)),
                this::endpoints);
        CompatStationRoutes compatStations = new CompatStationRoutes(
                stations, stationSchemas, forms, deadLetters, browser, new LetterForms(watch, metadata));
        MonitoringRoutes monitoring = new MonitoringRoutes(watch, forms, overview, deadLetters, VERSION);
        MessagesQuery messages = new MessagesQuery(brokers.internal(), browser, shelf, stations, watch, metadata);
        ClusterQuery cluster =
                cluster(deadLetters, () -> certificate.get().flatMap(expiry -> expiry.problem(clock.instant())));
        StationsQuery list = new StationsQuery(watch, metadata, deadLetters);
        GroupsQuery groups = new GroupsQuery(watch, watching.history(), metadata);
        DashboardRoutes dashboard =
                new DashboardRoutes(watch, new OverviewQuery(cluster, list, groups, watching.history()));
        GroupAdmin groupAdmin = new GroupAdmin(brokers.internal(), stations, metadata.undos());
        Undos undos = new Undos(metadata.undos(), List.of(groupAdmin, deadLetters, schemaAdmin, stationSchemas));
        ConnzReader connz = new ConnzReader(addresses);
        AttentionList problems = attentionList(cluster, groups, deadLetters, clock);
        onProblemList.accept(problems);
        return new ManagementSite(
                        login, new Authorizer(metadata, undos, stationSchemas), config.webPages(), audit, watch::last)
                .with(users::addTo)
                .with(new UserRoutes(
                        new UsersQuery(userAdmin, connz), userAdmin, new UserImpactQuery(userAdmin, stations))::addTo)
                .with(connectionRoutes(connz)::addTo)
                .with(mapRoutes(deadLetters, problems)::addTo)
                .with(new MqttSessionRoutes(new MqttSessionAdmin(brokers.internal(), watch::look))::addTo)
                .with(closedConnectionRoutes(connz)::addTo)
                .with(new CompatUserRoutes(userAdmin, config.connectionToken())::addTo)
                .with(compatStations::addTo)
                .with(new TagRoutes(stations, metadata)::addTo)
                .with(monitoring::addTo)
                .with(new ClusterRoutes(cluster, new NodeAdmin(supervisor(), brokers.internal()), this::connect)::addTo)
                .with(new ScaleRoutes(supervisor(), hostScaler, new Moves(brokers.internal()))::addTo)
                .with(stationRoutes(list, stations, deadLetters)::addTo)
                .with(new QueueNameRoutes(watch, brokers.internal())::addTo)
                .with(new StationDefaultsRoutes(new StationDefaultsAdmin(metadata.settings()))::addTo)
                .with(new LossRoutes(new LossPreviews(stations), metadata.deadLetters())::addTo)
                .with(new StreamRoutes(new StreamEditor(stations))::addTo)
                .with(new PeekRoutes(new PeekQuery(brokers.internal(), stations, messages))::addTo)
                .with(new MqttPublishRoutes(new TopicSender(brokers.internal()))::addTo)
                .with(new MessageRoutes(messages, new ExportQuery(stations, browser), removal)::addTo)
                .with(new FollowRoutes(new FollowQuery(
                        stations,
                        browser,
                        shelf,
                        messages,
                        metadata.deadLetters(),
                        watch,
                        new RecordedHits(watching.recordings()),
                        attempts()::of))::addTo)
                .with(new ScheduleRoutes(
                        new SchedulesQuery(brokers.internal(), stations, shelf),
                        new ScheduleAdmin(brokers.internal(), stations, shelf, removal))::addTo)
                .with(
                        new DeadLetterRoutes(
                                        deadLetters,
                                        messages,
                                        new MendQuery(
                                                metadata.deadLetters(),
                                                new GoodMessages(messages, metadata.deadLetters())::of))::addTo)
                .with(new AttemptRoutes(attempts())::addTo)
                .with(new BucketRoutes(new Buckets(brokers.internal()))::addTo)
                .with(topicRoutes(stations, shelf, clock)::addTo)
                .with(new ExchangeRoutes(new Exchanges(brokers.internal(), watch::look))::addTo)
                .with(history()::addTo)
                .with(groups(groups, groupAdmin, messages, undos, problems)::addTo)
                .with(new EventRoutes(watching.events(), Caller::rights)::addTo)
                .with(new JobRoutes(replays.jobs(), audit)::addTo)
                .with(replays::addTo)
                .with(schemaRoutes(stations, browser)::addTo)
                .with(new CompatSchemaRoutes(metadata, schemaAdmin, schemaForms, stations, stationSchemas)::addTo)
                .with(new NotificationRoutes(watching.notifier())::addTo)
                .with(new AttentionRoutes(problems)::addTo)
                .with(dashboard::addTo)
                .showing(DashboardEndpoints.GET_FALLBACK_PAGE, dashboard::page)
                .with(new CompatMessageRoutes(messages, removal)::addTo)
                .with(new InventoryRoutes(
                        watch, stations, forms, schemaForms, new ClientsQuery(metadata, forms), userAdmin, logs)::addTo)
                .with(backupRoutes(userAdmin, audit, clock)::addTo)
                .with(new DefinitionsRoutes(
                        new DefinitionsExport(stations, metadata, userAdmin),
                        new DefinitionsApplier(brokers.internal(), metadata, schemaAdmin, userAdmin))::addTo)
                .with(new LogRoutes(logs)::addTo)
                .with(new SettingsRoutes(settings, new CompanyLogo(metadata.settings()))::addTo)
                .with(new IntegrationRoutes(watching.notifier().slack())::addTo)
                .withOpenApi(VERSION);
    }

    private TopicRoutes topicRoutes(StationAdmin stations, MessageSchemas schemas, Clock clock) {
        TopicIndex index = new TopicIndex(brokers.internal(), watching.watch()::look, clock);
        return new TopicRoutes(
                new TopicsQuery(index, name -> stations.find(name).map(station -> new FieldReader(schemas, station))),
                new RetainedClearing(index));
    }

    private AttentionList attentionList(
            ClusterQuery cluster, GroupsQuery groups, DeadLetterAdmin deadLetters, Clock clock) {
        EvidenceReader evidence = new EvidenceReader(brokers.internal());
        PublisherCheck publishers = new PublisherCheck(evidence, watching.rows()::activeClients);
        List<AttentionCheck> checks = List.of(
                new LossCheck(watch::losses),
                new QuorumCheck(watch::outages),
                new NodeCheck(cluster::nodes, watch::outages),
                new DatabaseCheck(watching.rows()::failingSinceMillis, metadata::health),
                new MemberCheck(evidence, brokers.internal(), sdkClientNames()::members, deadLetters::counts, clock),
                new ConnectionCheck(evidence, sdkClientNames()::read),
                publishers,
                new GroupCheck(rights -> groups.view(Optional.empty(), GroupsQuery.LIMIT_MAX, rights)),
                new DroppedBacklogCheck(watching.rows()::destroyedGroups),
                new RejectionCheck(brokers.internal()),
                new DroppedMessageCheck(brokers.internal(), publishers),
                new StoppedRouteCheck(brokers.internal()),
                new StalledJobCheck(
                        metadata.jobs(), () -> watching.rows().failingSinceMillis() == 0, StalledJobCheck.GRACE),
                new RefusedClientCheck(evidence, sdkClientNames()::read),
                new DeadLetterCheck(deadLetters::counts, metadata.deadLetters(), clock),
                new ReplicaCheck(brokers.internal()));
        return new AttentionList(watch::look, checks, metadata.settings(), clock);
    }

    private BackupRoutes backupRoutes(UserAdmin users, AuditTrail audit, Clock clock) {
        MetadataTransfer transfer = new MetadataTransfer(metadata, users, watching.notifier());
        RestorePlanner planner = new RestorePlanner(brokers.internal(), metadata, transfer, clock);
        return new BackupRoutes(
                new ClusterBackup(brokers.internal(), metadata, transfer, clock),
                planner,
                new ClusterRestore(brokers.internal(), metadata, transfer, planner),
                Optional.ofNullable(config.dataDirectory())
                        .map(data -> Path.of(data, "gateway"))
                        .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))),
                audit);
    }

    private MapRoutes mapRoutes(DeadLetterAdmin deadLetters, AttentionList problems) {
        MapSampler sampler = new MapSampler(watch::look, brokers.internal(), watching.uses(), deadLetters::counts);
        return new MapRoutes(new MapQuery(sampler, problems));
    }

    private ConnectionRoutes connectionRoutes(ConnzReader connz) {
        Supplier<RoleIndex> roles = () ->
                new RoleIndex(watching.rows().activeClients(), watch.look().all());
        ClientProcesses processes = new ClientProcesses(brokers.internal());
        return new ConnectionRoutes(
                new ConnectionsQuery(
                        new ConnectionSampler(
                                connz::readAll, roles, processes, config.internalUser(), System::nanoTime),
                        () -> watch.look().queues()),
                new ConnectionAdmin(connz, roles, brokers.internal(), config.internalUser()));
    }

    private ClosedConnectionRoutes closedConnectionRoutes(ConnzReader connz) {

        return new ClosedConnectionRoutes(new ClosedConnectionsQuery(connz::readClosed, sdkClientNames()::read));
    }

    private SdkClientNames sdkClientNames() {
        return new SdkClientNames(metadata, () -> watching.rows().deadLetters().isPresent());
    }

    private HistoryRoutes history() {
        return new HistoryRoutes(
                new StationHistoryQuery(watch, watching.history(), watching.events()),
                new NodesHistoryQuery(watch, watching.history(), watching.events()));
    }

    private SchemaRoutes schemaRoutes(StationAdmin stations, MessageBrowser browser) {
        return new SchemaRoutes(
                new SchemaQuery(metadata.schemas(), stationSchemas),
                schemaAdmin,
                new SchemaTrials(metadata.schemas(), stations, browser),
                new SchemaReadings(metadata.schemas(), shelf, stations, browser),
                stationSchemas);
    }

    private GroupRoutes groups(
            GroupsQuery groups, GroupAdmin admin, MessagesQuery messages, Undos undos, AttentionList problems) {

        return new GroupRoutes(
                groups,
                new GroupQuery(
                        watch,
                        groups,
                        brokers.internal(),
                        metadata,
                        rights -> problems.view(Integer.MAX_VALUE, rights, AttentionView.CHECK_MEMBERS::equals)),
                admin,
                new OrderQuery(watch, watching.recordings(), brokers.internal(), metadata, messages.keys()),
                new JourneyQuery(messages, watch, watching.recordings(), metadata, attempts()::of),
                watching.recordings(),
                undos);
    }

    private AttemptsQuery attempts() {
        return new AttemptsQuery(metadata.deadLetters(), brokers.internal());
    }

    private SupervisorClient supervisor() {
        return new SupervisorClient(
                Optional.ofNullable(config.supervisorSocket()).map(Path::of));
    }

    private ClusterQuery cluster(DeadLetterAdmin deadLetters, Supplier<Optional<String>> gatewayProblem) {
        return new ClusterQuery(
                watch,
                supervisor(),
                metadata,
                deadLetters,
                watching.events(),
                () -> new ClusterQuery.Gateway(VERSION, ports.rest, ports.api, ports.exporter),
                gatewayProblem);
    }

    private StationRoutes stationRoutes(StationsQuery list, StationAdmin stations, DeadLetterAdmin deadLetters) {
        StationQuery station =
                new StationQuery(watch, watching.history(), stations, metadata, deadLetters, brokers.internal());
        return new StationRoutes(
                list,
                station,
                stations,
                new StationEditor(
                        brokers.internal(),
                        stations,
                        station,
                        metadata.tags(),
                        watching.recordings().settings()));
    }

    private SessionView.Endpoints endpoints() {
        return new SessionView.Endpoints(
                config.host(),
                ports.api,
                portOf(clients().getFirst()),
                ports.rest,
                websocketPort(),
                config.tls() != null);
    }

    private ConnectView connect(String user) {
        List<String> clients = clients();
        return new ConnectView(
                config.host(),
                portOf(clients.getFirst()),
                clients,
                websocketPort(),
                ports.rest,
                ports.restUrl,
                ports.api,
                ports.exporter,
                user,
                1,
                config.tls() == null ? null : config.tls().clients(),
                accepting().protocols());
    }

    private AcceptingAddresses accepting() {
        return AcceptingAddresses.of(
                watch.look().cluster().map(ClusterReply::nodeList).orElse(List.of()),
                () -> supervisor().recentStatus());
    }

    private List<String> clients() {
        return addresses.brokers().stream()
                .map(url -> url.replaceFirst("^nats://", ""))
                .toList();
    }

    private int websocketPort() {
        return accepting().websockets().stream()
                .map(Sites::portOf)
                .filter(port -> port > 0)
                .findFirst()
                .orElse(0);
    }

    private static int portOf(String address) {
        int colon = address.lastIndexOf(':');
        try {
            return colon < 0 ? 0 : Integer.parseInt(address.substring(colon + 1));
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
