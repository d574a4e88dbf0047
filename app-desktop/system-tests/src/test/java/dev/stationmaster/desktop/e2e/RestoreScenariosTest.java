package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.testing.Eventually.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.link.HttpBackupLink;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.Mirror;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.Source;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Restores into a cluster that is in use.
@IntegrationTest
class RestoreScenariosTest {

    @WithCluster
    private static GatewayCluster cluster;

    private static JetStreamManagement streams;

    @BeforeAll
    static void start() throws Exception {
        streams = cluster.nats().jetStreamManagement();
    }

    @Test
    void aDeletedQueueComesBackWithItsLimitAndBinding() throws Exception {
        Channel channel = cluster.amqp();
        channel.exchangeDeclare("meters", "fanout", true);
        channel.queueDeclare("readings", true, false, false, Map.of("x-max-length", 3));
        channel.queueBind("readings", "meters", "");
        Path file = cluster.backUp("readings");
        channel.queueDelete("readings");
        channel.exchangeDelete("meters");

        cluster.restore(file);

        for (int i = 0; i < 10; i++) {
            channel.basicPublish("meters", "", null, new byte[1]);
        }
        channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
        assertThat(channel.messageCount("readings")).isEqualTo(3);
        channel.queueDelete("readings");
        assertThat(cluster.hasStream("readings$1")).isFalse();
    }

    @Test
    void aTemporaryQueueCannotBeSelected() throws Exception {
        cluster.amqp().queueDeclare("mine", false, true, false, null);

        assertThatThrownBy(() -> cluster.backUp("mine")).hasMessageContaining("temporary queue mine");
    }

    @Test
    void anIntervalKeepsItsNextTimeAndItsMessage() throws Exception {
        cluster.nodes.createStation("jobs", 1);
        cluster.nats()
                .jetStream()
                .publish("jobs$1.final", new Headers().put("Nats-Schedule", "@every 24h"), new byte[1]);
        long next = cluster.nextOccurrenceMillis("jobs");
        Headers headers = streams.getMessage("jobs$1", 1).getHeaders();
        Path file = cluster.backUp("jobs");
        cluster.api.send(StationEndpoints.DELETE.call("jobs"));
        // From here on, a new interval would start at a later second.
        await().atMost(TIMEOUT).until(() -> System.currentTimeMillis() > next - TimeUnit.DAYS.toMillis(1) + 1000);

        cluster.restore(file);

        assertThat(cluster.nextOccurrenceMillis("jobs")).isEqualTo(next);
        assertThat(streams.getMessage("jobs$1", 1).getHeaders()).isEqualTo(headers);
    }

    @Test
    void aNamedConsumerContinuesWhereItWas() throws Exception {
        streams.addStream(
                StreamConfiguration.builder().name("CLICKS").subjects("clicks").build());
        for (String text : List.of("acknowledged", "in flight", "waiting")) {
            cluster.publish("clicks", text);
        }
        streams.addOrUpdateConsumer(
                "CLICKS",
                ConsumerConfiguration.builder()
                        .name("report")
                        .inactiveThreshold(Duration.ofHours(1))
                        .ackWait(Duration.ofHours(1))
                        .build());
        var first = BackupScene.next(cluster.nats(), "CLICKS", "report");
        BackupScene.next(cluster.nats(), "CLICKS", "report");
        // The confirmed acknowledgement also records the second delivery.
        first.ackSync(TIMEOUT);
        Path file = cluster.backUp("stream:CLICKS");
        streams.deleteStream("CLICKS");

        cluster.restore(file);

        ConsumerInfo restored = streams.getConsumerInfo("CLICKS", "report");
        assertThat(restored.getAckFloor().getStreamSequence()).isEqualTo(1);
        assertThat(restored.getNumAckPending()).isEqualTo(1);
        assertThat(restored.getNumPending()).isEqualTo(1);
        assertThat(restored.getConsumerConfiguration().getDurable()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"Limits", "WorkQueue"})
    void aSourceCopiesEachMessageOfARestoredStreamOnce(RetentionPolicy retention) throws Exception {
        String shop = "SHOP_" + retention;
        String archive = "ARCHIVE_" + retention;
        streams.addStream(StreamConfiguration.builder()
                .name(shop)
                .retentionPolicy(retention)
                .build());
        cluster.publish(shop, "saved");
        Path file = cluster.backUp("stream:" + shop);
        streams.addStream(StreamConfiguration.builder()
                .name(archive)
                .sources(Source.builder().name(shop).build())
                .build());
        cluster.publish(shop, "lost 1");
        cluster.publish(shop, "lost 2");
        await().atMost(TIMEOUT).until(() -> cluster.messages(archive).size() == 3);
        streams.deleteStream(shop);

        cluster.restore(file);
        for (int i = 1; i <= 3; i++) {
            cluster.publish(shop, "new " + i);
        }

        await().atMost(TIMEOUT).until(() -> cluster.messages(archive).contains("new 3"));
        assertThat(cluster.messages(archive)).containsExactly("saved", "lost 1", "lost 2", "new 1", "new 2", "new 3");
    }

    @Test
    void aMirrorThatIsAheadOfItsRestoredOriginReportsIt() throws Exception {
        streams.addStream(StreamConfiguration.builder().name("BANK").build());
        streams.addStream(StreamConfiguration.builder()
                .name("AHEAD")
                .mirror(Mirror.builder().name("BANK").build())
                .build());
        Path file = cluster.backUp("stream:BANK");
        cluster.publish("BANK", "lost");
        await().atMost(TIMEOUT).until(() -> cluster.messages("AHEAD").size() == 1);
        streams.deleteStream("BANK");

        cluster.restore(file);
        cluster.publish("BANK", "new 1");
        cluster.publish("BANK", "new 2");

        await().atMost(TIMEOUT)
                .until(() -> cluster.info("AHEAD")
                        .at("/mirror/error")
                        .toString()
                        .contains("BANK was restored to sequence 0, but this mirror is at 1"));
        assertThat(cluster.messages("AHEAD")).containsExactly("lost");
    }

    @Test
    void aStationIsRestoredBesideItsOriginalWithALongerRetention() throws Exception {
        cluster.apply(
                "{'stations': [{'name': 'sales.eu', 'partitions': 2, 'retentionValue': 3600, 'tags': ['money']}]}");
        cluster.publish("sales#eu$2.final", "first");
        streams.addOrUpdateConsumer(
                "sales#eu$2",
                ConsumerConfiguration.builder()
                        .durable("readers")
                        .filterSubject("sales#eu$2.final")
                        .build());
        Path file = cluster.backUp("sales.eu");
        cluster.publish("sales#eu$2.final", "live");

        RestorePlan plan =
                cluster.restore(file, new RestoreOptions(List.of("sales.eu"), 0, "Sales.Old", 86_400, Set.of()));

        assertThat(plan.notes()).contains("Retention rises to 86400 s: sales.old.");
        assertThat(cluster.publish("sales#old$2.final", "copy")).isEqualTo(2);
        assertThat(cluster.messages("sales#eu$2")).containsExactly("first", "live");
        assertThat(BackupScene.next(cluster.nats(), "sales#old$2", "readers").getData())
                .asString()
                .isEqualTo("first");
        assertThat(cluster.info("sales#old$1").at("/config/max_age").asLong()).isEqualTo(86_400_000_000_000L);
        assertThat(cluster.definitions().stations())
                .filteredOn(station -> station.name().startsWith("sales."))
                .extracting(station -> station.name() + " " + station.retentionValue() + " " + station.tags())
                .containsExactly("sales.eu 3600 [money]", "sales.old 86400 [money]");
    }

    @Test
    void aCopyGetsItsOwnDeadLetters() throws Exception {
        cluster.nodes.createStation("invoices", 1);
        cluster.addDeadLetter("invoices", 1);

        cluster.restore(cluster.backUp("invoices"), renaming("invoices", "invoices-old"));

        assertThat(cluster.nodes.deadLetters("invoices")).hasSize(1);
        assertThat(cluster.nodes.deadLetters("invoices-old")).hasSize(1);
    }

    @Test
    void streamsAndBucketsAreRestoredBesideTheirOriginals() throws Exception {
        cluster.apply("""
                {'streams': [{'name': 'LOG', 'config': {'subjects': ['log.>']}}],
                 'buckets': [{'name': 'prices'}], 'objectStores': [{'name': 'photos'}]}""");
        cluster.publish("log.a", "saved");
        streams.addOrUpdateConsumer(
                "LOG",
                ConsumerConfiguration.builder()
                        .durable("push")
                        .deliverSubject("to.live")
                        .build());
        cluster.nats().keyValue("prices").put("coffee", "3.20");
        cluster.nats().objectStore("photos").put("cat", new byte[] {7});
        Path file = cluster.backUp("stream:LOG", "stream:KV_prices", "stream:OBJ_photos");
        cluster.nats().keyValue("prices").put("coffee", "0");
        cluster.nats().objectStore("photos").delete("cat");

        cluster.restore(file, renaming("stream:LOG", "stream:LOG_OLD"));
        cluster.restore(file, renaming("stream:KV_prices", "old"));
        cluster.restore(file, renaming("stream:OBJ_photos", "old"));
        cluster.publish("log.a", "live");

        assertThat(cluster.messages("LOG_OLD")).containsExactly("saved");
        assertThat(streams.getConsumerNames("LOG_OLD")).isEmpty();
        assertThat(cluster.nats().keyValue("old").get("coffee").getValueAsString())
                .isEqualTo("3.20");
        ByteArrayOutputStream photo = new ByteArrayOutputStream();
        cluster.nats().objectStore("old").get("cat", photo);
        assertThat(photo.toByteArray()).containsExactly(7);
        assertThatThrownBy(() -> cluster.restore(file, renaming("stream:LOG", "LOG_OLD")))
                .hasMessageContaining("already exist: stream LOG_OLD");
        assertThatThrownBy(() -> cluster.restore(file, renaming("stream:LOG", "a.b")))
                .hasMessageContaining("Invalid new name 'a.b'");
    }

    @Test
    void aLongerRetentionSavesMessagesThatWouldExpireOnArrival() throws Exception {
        cluster.apply("{'stations': [{'name': 'brief', 'retentionValue': 2, 'idempotencyWindowMillis': 100}]}");
        Path file = await().atMost(TIMEOUT)
                .until(
                        () -> {
                            cluster.publish("brief$1.final", "precious");
                            return cluster.backUp("brief");
                        },
                        saved -> {
                            VerifiedBackup backup = BackupFile.verify(saved, _ -> {});
                            return backup.messages(backup.manifest().stations().getFirst()) > 0;
                        });
        cluster.api.send(StationEndpoints.DELETE.call("brief"));
        BackupManifest manifest = BackupFile.verify(file, _ -> {}).manifest();
        HttpBackupLink link = new HttpBackupLink(cluster.api);
        await().atMost(TIMEOUT)
                .until(() -> link.plan(manifest, RestoreOptions.of(List.of(), 0))
                        .notes()
                        .contains(RestorePlan.EXPIRY_WARNING + "brief."));

        RestorePlan plan = cluster.restore(file, new RestoreOptions(List.of(), 0, "", 3600, Set.of()));

        assertThat(plan.notes()).containsExactly("Retention rises to 3600 s: brief.");
        assertThat(cluster.messages("brief$1")).contains("precious");
    }

    @Test
    void aPartialBackupSavesWhatIsReachableAndNamesTheRest(
            @TempDir Path folder, @WithCluster(nodes = 3) GatewayCluster damaged) throws Exception {
        Path file = folder.resolve("partial.smbackup");
        int lost;
        damaged.apply("{'stations': [{'name': 'spread', 'partitions': 3}]}");
        for (int partition = 1; partition <= 3; partition++) {
            damaged.addDeadLetter("spread", partition);
        }
        lost = BackupFile.verify(damaged.backUp(), _ -> {}).manifest().stations().getFirst().partitions().stream()
                .filter(partition -> partition.group().equals("r1-3"))
                .findFirst()
                .orElseThrow()
                .partition();
        damaged.nodes.stop(3);

        assertThatThrownBy(damaged::backUp).hasMessageContaining("--partial");
        VerifiedBackup backup = BackupFile.save(new HttpBackupLink(damaged.api), List.of(), true, file, _ -> {});

        assertThat(backup.warnings())
                .singleElement()
                .asString()
                .contains("lacks partition " + lost + " of station spread");
        assertThat(backup.deleted()).isEmpty();

        cluster.restore(file, "spread");

        assertThat(cluster.nodes.deadLetters("spread")).hasSize(3);
        for (int partition = 1; partition <= 3; partition++) {
            assertThat(cluster.messages("spread$" + partition)).hasSize(partition == lost ? 0 : 1);
            assertThat(cluster.publish("spread$" + partition + ".final", "next"))
                    .isEqualTo(2);
        }
    }

    private static RestoreOptions renaming(String station, String name) {
        return new RestoreOptions(List.of(station), 0, name, 0, Set.of());
    }
}
