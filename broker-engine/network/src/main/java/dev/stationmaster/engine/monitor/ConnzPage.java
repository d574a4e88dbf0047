package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.monitor.NodeReport.ProducerReport;
import dev.stationmaster.engine.session.ClosedConnections;
import dev.stationmaster.engine.session.Connection;
import dev.stationmaster.engine.session.SessionReport;
import dev.stationmaster.engine.session.SessionReport.Subscribed;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `/connz`: connections, open and lately closed.
///
/// Two parameters are not nats-server's. `state=closed&group=true` returns [ClosedConnections] instead, and
/// `stations=true` adds each client's connection ID and producers.
final class ConnzPage implements Page {
    private final MonitorSources sources;

    ConnzPage(MonitorSources sources) {
        this.sources = sources;
    }

    @Override
    public Answer answer(Query query) {
        if (query.flag("group")) {
            return closedGroups(query);
        }
        List<SessionReport> matching = new ArrayList<>(reports(query.text("state")));
        matching.removeIf(filter(query).negate());
        matching.sort(order(query.text("sort"), query.text("state")));
        boolean auth = query.flag("auth") || !query.text("user").isEmpty();
        boolean subjects = query.subscriptionList();
        boolean stations = query.flag("stations");
        Map<Long, Set<ProducerReport>> producers = stations ? sources.report().producers() : Map.of();
        List<SessionReport> shown = query.page(matching);
        Instant now = Instant.now();
        ObjectNode json = sources.newPage().put("num_connections", shown.size()).put("total", matching.size());
        ArrayNode connections =
                json.put("offset", query.offset()).put("limit", query.limit()).putArray("connections");
        for (SessionReport report : shown) {
            ObjectNode connection = connections.addObject();
            describe(connection, report, now);
            if (auth) {
                OptionalFields.put(connection, "authorized_user", report.user());
                connection.put("account", report.account());
            }
            if (stations) {
                describeStations(connection, report.clientId(), producers.getOrDefault(report.clientId(), Set.of()));
            }
            if (subjects) {
                OptionalFields.put(
                        connection,
                        "subscriptions_list",
                        report.subscriptions().stream().map(Subscribed::subject).toList());
            } else if (query.subscriptionDetails()) {
                ArrayNode details = connection.putArray("subscriptions_list_detail");
                report.subscriptions().forEach(each -> details.add(SubszPage.describe(each, report)));
            }
        }
        return Answer.ok(json);
    }

    private Answer closedGroups(Query query) {
        if (!query.text("state").equals("closed")) {
            throw new Query.BadParameter("group", query.text("group"), "allowed without state=closed");
        }
        ObjectNode json = sources.newPage();
        ArrayNode groups = json.putArray("groups");
        Instant now = sources.clients().services().clock().now();
        for (ClosedConnections.Group group :
                sources.sessions().closedConnections().groups(now)) {
            ClosedConnections.Client client = group.client();
            groups.addObject()
                    .put("refused", group.refused())
                    .put("cause", group.cause().id())
                    .put("message", group.message())
                    .put("type", client.protocol())
                    .put("ip", client.ip())
                    .put("user", client.user())
                    .put("name", client.name())
                    .put("lang", client.lang())
                    .put("version", client.version())
                    .put("count", group.count())
                    .put("first", group.first().toString())
                    .put("last", group.last().toString());
        }
        return Answer.ok(json);
    }

    private void describeStations(ObjectNode json, long clientId, Set<ProducerReport> producers) {
        Connection open = sources.sessions().connection(clientId);
        json.put("connection_id", open == null ? "" : open.connectionId());
        ArrayNode list = json.putArray("producers");
        producers.forEach(
                producer -> list.addObject().put("station", producer.station()).put("name", producer.name()));
    }

    private Predicate<SessionReport> filter(Query query) {
        long cid = query.clientId("cid");
        String user = query.text("user");
        String account = sources.accounts().resolve(query.text("acc"));
        String subject = query.text("filter_subject");
        if (!subject.isEmpty() && !SubjectPattern.isValidPattern(subject)) {
            throw new Query.BadParameter("filter_subject", subject, "a valid subject");
        }
        return report -> query.text("mqtt_client").isEmpty()
                && (cid == 0 || report.clientId() == cid)
                && (user.isEmpty() || report.user().equals(user))
                && (account.isEmpty() || report.account().equals(account))
                && (subject.isEmpty()
                        || report.subscriptions().stream()
                                .anyMatch(each -> SubjectPattern.overlaps(each.subject(), subject)));
    }

    private List<SessionReport> reports(String state) {
        List<SessionReport> reports = new ArrayList<>();
        switch (state) {
            case "", "open" -> addOpen(reports);
            case "closed" -> reports.addAll(sources.sessions().closedReports());
            case "any", "all" -> {
                addOpen(reports);
                reports.addAll(sources.sessions().closedReports());
            }
            default -> throw new Query.BadParameter("state", state, "open, closed, any or all");
        }
        return reports;
    }

    private void addOpen(List<SessionReport> reports) {
        for (Connection session : sources.sessions().connections()) {
            reports.add(session.report());
        }
    }

    private static Comparator<SessionReport> order(String sort, String state) {
        boolean closed = state.equals("closed");
        return switch (sort) {
            case "", "cid" -> Comparator.comparingLong(SessionReport::clientId);
            case "start", "uptime" ->
                sort.equals("start")
                        ? Comparator.comparing(SessionReport::start).reversed()
                        : Comparator.comparing(SessionReport::start);
            case "subs" ->
                descending(
                        Comparator.comparingInt(report -> report.subscriptions().size()));
            case "pending" -> descending(Comparator.comparingLong(SessionReport::pendingBytes));
            case "msgs_to" -> descending(Comparator.comparingLong(SessionReport::outMessages));
            case "msgs_from" -> descending(Comparator.comparingLong(SessionReport::inMessages));
            case "bytes_to" -> descending(Comparator.comparingLong(SessionReport::outBytes));
            case "bytes_from" -> descending(Comparator.comparingLong(SessionReport::inBytes));
            case "last" -> descending(Comparator.comparing(SessionReport::lastActivity));
            case "idle" -> Comparator.comparing(SessionReport::lastActivity);
            case "rtt" -> descending(Comparator.comparingLong(SessionReport::roundTripNanos));
            case "stop", "reason" -> {
                if (!closed) {
                    throw new Query.BadParameter("sort", sort, "allowed without state=closed");
                }
                yield sort.equals("stop")
                        ? descending(Comparator.comparing(SessionReport::stop))
                        : Comparator.comparing(SessionReport::closedReason);
            }
            default -> throw new Query.BadParameter("sort", sort, "a valid sort option");
        };
    }

    private static Comparator<SessionReport> descending(Comparator<SessionReport> ascending) {
        return ascending.reversed();
    }

    private static void describe(ObjectNode json, SessionReport report, Instant now) {
        boolean closed = !report.closedReason().isEmpty();
        Instant end = closed ? report.stop() : now;
        json.put("cid", report.clientId());
        json.put("kind", "Client");
        json.put("type", report.kind());
        json.put("ip", report.ip());
        json.put("port", report.port());
        json.put("start", report.start().toString());
        json.put("last_activity", report.lastActivity().toString());
        if (closed) {
            json.put("stop", report.stop().toString());
            json.put("reason", report.closedReason());
        }
        OptionalFields.putRoundTrip(json, report.roundTripNanos());
        json.put("uptime", Spans.uptime(Duration.between(report.start(), end)));
        json.put("idle", Spans.uptime(Duration.between(report.lastActivity(), end)));
        json.put("pending_bytes", report.pendingBytes());
        json.put("in_msgs", report.inMessages());
        json.put("out_msgs", report.outMessages());
        json.put("in_bytes", report.inBytes());
        json.put("out_bytes", report.outBytes());
        json.put("subscriptions", report.subscriptions().size());
        OptionalFields.put(json, "stalls", report.stalls());
        OptionalFields.put(json, "name", report.name());
        OptionalFields.put(json, "lang", report.lang());
        OptionalFields.put(json, "version", report.version());
        OptionalFields.put(json, "vhost", report.virtualHost());
        report.tls().ifPresent(tls -> describe(json, tls));
    }

    private static void describe(ObjectNode json, SessionReport.TlsDetails tls) {
        json.put("tls_version", tls.protocol().replace("TLSv", "")).put("tls_cipher_suite", tls.cipherSuite());
        for (X509Certificate certificate : tls.peerCertificates()) {
            try {
                json.withArrayProperty("tls_peer_certs")
                        .addObject()
                        .put("subject", certificate.getSubjectX500Principal().getName())
                        .put("spki_sha256", sha256(certificate.getPublicKey().getEncoded()))
                        .put("cert_sha256", sha256(certificate.getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Failed to hash a client certificate", e);
            }
        }
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
