package dev.stationmaster.engine.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.stationapi.StationWorld;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolePermissionsTest {
    private final StationWorld world = new StationWorld();
    private final RolePermissions app = new RolePermissions(
            new UserRef(
                    "app",
                    "application",
                    "",
                    true,
                    List.of("in.*", "kv_prices", "_inbox.shared.*"),
                    List.of("*"),
                    List.of("in.secret*"),
                    List.of("in.*", "*.admin")),
            world);

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @CsvSource({
        "out#eu$1.final, true",
        "in#eu$1.final, false",
        "IN.eu$1.final, false",
        "in#eu$+1.final, false",
        "in.plain, false",
        "svc.x$.admin, false",
        "$JS.API.INFO, true",
        "$memphis_producer_creations, true",
        "$memphis_schema_updates_out, false",
        "$memphis_dls_out.g, false",
        "$JS.EVENT.ADVISORY.STREAM.CREATED.out, false",
        "$SM.NODE.1, false",
        "_SM.ASK.1.x.1, false",
        "_INBOX.a.b, false"
    })
    void publishingNeedsWriteInEverySpelling(String subject, boolean allowed) {
        assertThat(app.mayPublish(subject)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "in#eu$1.final, true, true",
        "orders$1.>, false, false",
        "in.eu.>, true, true",
        "in.>, true, false",
        "in.*.x, true, false",
        "in.secret.>, false, false",
        ">, false, false",
        "*.final, false, false",
        "_INBOX.>, false, false",
        "_INBOX.shared.>, true, true",
        "$KV.prices.>, true, true",
        "$KV.>, false, false",
        "$JS.API.>, false, false",
        "$JS.EVENT.ADVISORY.CONSUMER.*.KV_prices.*, true, true",
        "$JS.EVENT.>, false, false",
        "$memphis_dls_in#eu.g, true, true",
        "$memphis_dls_out.g, false, false",
        "$memphis_schema_updates_in#eu, true, false"
    })
    void aMemberOfAQueueNeedsAllThatItCouldTakeAway(String pattern, boolean alone, boolean inQueue) {
        assertThat(app.maySubscribe(pattern, "")).isEqualTo(alone);
        assertThat(app.maySubscribe(pattern, "q")).isEqualTo(inQueue);
    }

    @ParameterizedTest
    @CsvSource({
        "*, '', $SRV.PING, false, false",
        "*, '', $SRV.INFO.Billing, false, false",
        "$srv.billing, '', $SRV.PING, true, false",
        "$srv.billing, '', $SRV.STATS.Billing, true, true",
        "$srv.billing, '', $SRV.INFO.Billing.x7, true, true",
        "$srv.billing, '', $SRV.INFO.payroll, false, false",
        "$srv.billing, '', $SRV.>, false, false",
        "$srv.billing, '', $SRV.PING.*, false, false",
        "$srv.billing, '', $SYS.REQ.SERVER.PING, false, false",
        "$srv.billing, *, $SRV.PING, false, false",
        "$srv.*, '', $SRV.STATS, true, true",
        "$srv.*, $srv.payroll, $SRV.STATS, true, false",
        "$srv.*, $srv.payroll, $SRV.STATS.payroll, false, false",
        "$srv.*, $srv.payroll, $SRV.STATS.billing, true, true"
    })
    void serviceDiscoveryNeedsAPatternOfItsOwn(String allow, String deny, String subject, boolean read, boolean write) {
        List<String> denied = deny.isEmpty() ? List.of() : List.of(deny);
        var role = new RolePermissions(
                new UserRef("app", "application", "", true, List.of(allow), List.of(allow), denied, denied), world);
        assertThat(role.maySubscribe(subject, "")).isEqualTo(read);
        assertThat(role.mayReceive(subject)).isEqualTo(read);
        assertThat(role.mayPublish(subject)).isEqualTo(write);
    }

    @Test
    void whatIsDeniedIsLeftOutOfWideSubscriptions() {
        assertThat(app.mayReceive("in.eu")).isTrue();
        assertThat(app.mayReceive("in.secret")).isFalse();
        assertThat(app.mayReceive("$memphis_schema_updates_in#secret")).isFalse();
        assertThat(app.mayReceive(new Message("in.eu", "$JS.ACK.OTHER.g.1.1.1.1.0", new byte[0], new byte[0])))
                .isFalse();
    }

    @Test
    void theOlderSubjectOfResentLettersNeedsEveryStationThatItCanMean() {
        var role = new RolePermissions(
                new UserRef("app", "application", "", true, List.of("a"), List.of(), List.of(), List.of()), world);
        world.ask(
                "$memphis_station_creations",
                "{\"name\":\"a\",\"username\":\"root\",\"partitions_number\":1}",
                StationWorld.JS);
        assertThat(role.mayReceive("$memphis_dls_a_b_c")).isTrue();
        world.ask(
                "$memphis_station_creations",
                "{\"name\":\"a_b\",\"username\":\"root\",\"partitions_number\":1}",
                StationWorld.JS);
        assertThat(role.mayReceive("$memphis_dls_a_b_c")).isFalse();
    }

    @Test
    void anInboxOnAnotherNodeIsOpenToItsUserAlone() {
        SwitchBoard board = new SwitchBoard();
        Inboxes ann = new Inboxes(board, "ann");
        Inboxes bob = new Inboxes(board, "bob");
        board.setRemoteInterest(2, ann.mark("_INBOX.a.*"), "", 1);
        board.setRemoteInterest(2, "_INBOX.a.*", "", 1);
        assertThat(List.of("_INBOX.a", "_INBOX.a.1", "_INBOX.a.>"))
                .allMatch(ann::isOpen)
                .noneMatch(bob::isOpen);
        assertThat(List.of("_INBOX.>", "_INBOX.*.1", "_INBOX.x$1.final", "other"))
                .noneMatch(ann::isOpen);
        board.dropNode(2);
        assertThat(bob.isOpen("_INBOX.a.*")).isTrue();
    }
}
