package dev.stationmaster.desktop.services;

import static dev.stationmaster.desktop.preview.PreviewAttention.fault;
import static dev.stationmaster.desktop.preview.PreviewAttention.listOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.preview.PreviewAttention;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewMap;
import dev.stationmaster.engine.contract.MemberCounts;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.SystemMapView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceDirectoryTest {
    private final PreviewLink link = new PreviewLink();
    private final ServiceDirectory shop =
            new ServiceDirectory(PreviewMap.shop(), link.groups().groups());

    @Test
    void aProblemWithoutAServiceConcernsItsProducerOrTheConsumersThatHaveIt() {
        assertThat(shop.list(PreviewAttention.six()).stream()
                        .filter(entry -> !entry.problems().isEmpty()))
                .extracting(
                        entry -> entry.service().name(),
                        entry -> entry.problems().stream().map(Item::kind).toList())
                .containsExactly(
                        tuple("ledger", List.of("expiring-backlog")),
                        tuple("checkout", List.of("schema-rejections")),
                        tuple("billing", List.of("stuck-group", "dead-letters")));
    }

    @Test
    void anUnseenServiceIsNotConnectedOnlyIfTheMapIsComplete() {
        ServiceDirectory.Entry gone = unseenService(List.of());
        ServiceDirectory.Entry unknown = unseenService(List.of("The clients of node 3 are missing."));

        assertThat(ServiceText.verdict(gone, true)).startsWith("Not connected, last seen");
        assertThat(ServiceText.instances(gone.service())).isEqualTo("0");
        assertThat(ServiceText.verdict(unknown, true)).startsWith("Unknown, last seen");
        assertThat(ServiceText.instances(unknown.service())).isEqualTo(Figures.UNKNOWN);
    }

    private static ServiceDirectory.Entry unseenService(List<String> gaps) {
        SystemMapView.Vertex vertex = new SystemMapView.Vertex(
                "service:a", SystemMapView.SERVICE, "a", "a", "", List.of("mqtt"), 0, 0L, 1_000, List.of());
        return new ServiceDirectory(new SystemMapView(List.of(vertex), List.of(), gaps), List.of())
                .list(listOf())
                .getFirst();
    }

    @Test
    void aFaultDoesNotConcernTheOtherMembersOfItsGroup() {
        Item fault = inGroup(fault(IncidentKinds.NO_ACKS, "intruder", "nats"), "orders", "billing");

        assertThat(shop.concerned(fault)).extracting(Service::name).containsExactly("intruder");
    }

    @Test
    void aConsumerThatIsNotOnTheMapHasTheInputThatItsProblemNames() {
        Item fault = inGroup(fault(IncidentKinds.CRASH_LOOP, "resizer", "amqp"), "orders", "billing");

        assertThat(shop.find("resizer", listOf(fault)).inputs())
                .extracting(input -> input.peer().name(), input -> input.flow().lag())
                .containsExactly(tuple("orders", 42L));
    }

    @Test
    void theMemberOfAnSdkIsFoundUnderTheNameOfItsGroup() {
        Item fault = inGroup(fault(IncidentKinds.NO_ACKS, "worker", "sdk"), "orders", "billing");

        assertThat(shop.find("worker", listOf(fault)).name()).isEqualTo("billing");
        assertThat(shop.list(listOf(fault)))
                .noneMatch(entry -> entry.service().name().equals("worker"));
    }

    @Test
    void aServiceIsFoundInAnyCaseAndByItsInstanceOrVertex() {
        assertThat(List.of("Billing", "billing-2", "service:billing"))
                .allSatisfy(name ->
                        assertThat(shop.find(name, PreviewAttention.NONE).lag()).isEqualTo(42));
        assertThat(shop.find("unnamed:publishers", PreviewAttention.NONE).outputs())
                .hasSize(1);
    }

    @Test
    void aReportHasOnlyTheConnectionsAndFailuresOfItsService() {
        ServiceDirectory directory = new ServiceDirectory(
                new SystemMapView(
                        List.of(
                                PreviewMap.service("billing", "nats", 1),
                                PreviewMap.service("billing-api", "nats", 1),
                                PreviewMap.station("orders", 0)),
                        List.of(
                                PreviewMap.consume("orders", "billing", 1, 0),
                                new SystemMapView.Flow(
                                        "station:orders",
                                        "service:billing-api",
                                        SystemMapView.CONSUME,
                                        "billing",
                                        "billing",
                                        null,
                                        0L,
                                        0,
                                        List.of())),
                        List.of()),
                List.of());
        Service billing = directory.find("billing", PreviewAttention.NONE);
        GroupView group = link.group("orders", "billing").toBuilder()
                .members(List.of(member("billing-2", 37), member("billing-api", 5)))
                .build();
        ConnectionsView open =
                new ConnectionsView(List.of(connection("billing-2"), connection("billing-api")), 2, List.of());
        ClosedConnectionsView ended = new ClosedConnectionsView(
                List.of(
                        ended("billing-*", "slow-consumer"),
                        ended("billing-1", "client-closed"),
                        ended("billing-api", "keep-alive")),
                3,
                List.of());

        ServiceReport report = ServiceReport.of(directory, billing, List.of(group), open, ended);

        assertThat(report.instances())
                .extracting(row -> row.connection().name(), ServiceReport.Instance::unacknowledged)
                .containsExactly(tuple("billing-2", 10L));
        assertThat(report.failures())
                .extracting(ServiceReport.Failure::text)
                .satisfiesExactly(
                        text -> assertThat(text).isEqualTo("billing-2: 37 late acks in group billing on orders"),
                        text -> assertThat(text).isEqualTo("3 dead letters of group billing on orders"),
                        text -> assertThat(text).endsWith("slow-consumer"));
        assertThat(report.hasAllFailures()).isTrue();
        assertThat(ServiceReport.of(directory, billing, List.of(), open, ended).hasAllFailures())
                .as("without its group")
                .isFalse();
    }

    private static Item inGroup(Item.Builder fault, String station, String group) {
        return fault.station(station).group(group).build();
    }

    private static GroupView.Member member(String name, long lateAcks) {
        return new GroupView.Member(
                name, "go", 1, true, null, null, 10, 5.0, 50, 0, new MemberCounts(lateAcks, 0, 0, 0));
    }

    private static ConnectionsView.Row connection(String name) {
        return ConnectionsView.Row.builder(1, name.length())
                .name(name)
                .protocol("nats")
                .roles(new ConnectionRoles(
                        List.of(), List.of(new ConnectionRoles.Member("orders", "billing", name)), true))
                .build();
    }

    private static ClosedConnectionsView.Row ended(String name, String reason) {
        return new ClosedConnectionsView.Row(1, false, reason, reason, "nats", "", name, "", "", 2, 0, 0);
    }
}
