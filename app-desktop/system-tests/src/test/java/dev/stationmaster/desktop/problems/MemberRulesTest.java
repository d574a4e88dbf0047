package dev.stationmaster.desktop.problems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ClientLookup.Ref;
import dev.stationmaster.engine.contract.MemberEvidence.Episode;
import dev.stationmaster.engine.contract.MemberEvidence.Holder;
import dev.stationmaster.engine.contract.MemberEvidence.Loop;
import dev.stationmaster.engine.contract.MemberEvidence.MemberState;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The limits of the rules about members, which scenes with real clients would need minutes to reach.
class MemberRulesTest {
    private static final long NOW = ScriptedCluster.NOW;
    private static final Ref FIRST = new Ref(1, 1);

    private final ScriptedCluster cluster = new ScriptedCluster();

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void instancesThatAreStoppedTogetherAreNoCrashLoop(boolean eachIsARestart, int items) {
        List<Holder> holders = new ArrayList<>();
        for (int id = 1; id <= 5; id++) {
            long deliveredMillis = NOW - 10_000 + id * 1_000L;
            holders.add(new Holder(new Ref(1, id), 0, 0, 1, deliveredMillis, deliveredMillis + 10));
            cluster.clients.add(MemberRows.client(
                    id,
                    "amqp",
                    "packer-" + id,
                    eachIsARestart ? deliveredMillis - 100 : NOW - 100_000,
                    deliveredMillis + 10));
        }
        MemberRows.observe(cluster, true, List.of(), List.of(new Loop(7, holders, false)));

        assertThat(items()).hasSize(items).allMatch(item -> item.text().startsWith("packer disconnected 5 times"));
    }

    @ParameterizedTest
    @CsvSource({
        "one pause,            40, 40,   100, 9000,  100,",
        "ack wait lengthened,  40, 40, 60000, 4000,  100,",
        "large batch,          40, 40, 60000, 9000,  100, Fetch at most 25 messages at once.",
        "a few slow messages,  60,  0, 60000, 9000,  100, Lengthen the consumer's ack_wait to 18 s.",
        "slow messages,        60, 60, 60000, 9000, 6000, Lengthen the consumer's ack_wait to 18 s.",
        "two pauses,           40, 38, 60000, 9000,  100, 'Lengthen the consumer''s ack_wait to 18 s. If it was only"
                + " paused, as in a debugger, no change is needed.'"
    })
    void theRemedyForLateAcksFollowsTheirCause(
            String name, int count, int queued, int spanMillis, int longestMillis, int workMillis, String remedy) {
        Episode late = new Episode(count, queued, 0, 100, NOW - spanMillis, NOW, longestMillis);
        observe("nats", "packer", new MemberState(FIRST, NOW, 0, 0, 0, 100, 0, workMillis, -1, late, null));

        assertThat(items())
                .as(name)
                .extracting(item -> item.details().remedy())
                .isEqualTo(Stream.ofNullable(remedy).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "first long job,             1,  100000,  0,      0,   -1, 0",
        "first message for ever,     1,  400000,  0,      0,   -1, 1",
        "jobs are always long,      10,  100000, 50,  90000,   -1, 0",
        "prefetch used up by leaks, 10,  100000, 50,    100,   -1, 1",
        "holds some and has room,   10,  100000, 50,    100, 1000, 0",
        "no prefetch and no acks,   10,  100000,  0,      0, 1000, 1"
    })
    void longWorkIsNotMistakenForMissingAcks(
            String name, int held, int silenceMillis, int replies, int workMillis, int idleMillis, int items) {
        observe(
                "amqp",
                "packer",
                new MemberState(
                        FIRST,
                        NOW,
                        held,
                        silenceMillis,
                        silenceMillis,
                        replies,
                        0,
                        workMillis,
                        idleMillis,
                        null,
                        null));

        assertThat(items()).as(name).hasSize(items).allMatch(item -> item.kind().equals("no-acks"));
    }

    @ParameterizedTest
    @CsvSource({"amqp, 1, true", "amqp, 2, false", "mqtt, 1, false"})
    void aLimitOfDeliveriesIsSuggestedOnlyWhereItWorksAndHarmsNothing(String protocol, int held, boolean isSuggested) {
        cluster.clients.add(MemberRows.client(1, protocol, "packer", NOW - 100_000, 0));
        List<Holder> holders = List.of(new Holder(FIRST, 0, 0, 4, NOW - 20_000, NOW));
        MemberRows.observe(
                cluster,
                true,
                List.of(),
                IntStream.range(7, 7 + held)
                        .mapToObj(sequence -> new Loop(sequence, holders, false))
                        .toList());

        Item item = items().getFirst();

        assertThat(item.text().endsWith("among others.")).isEqualTo(held > 1);
        assertThat(item.details().remedy().contains("limit of deliveries")).isEqualTo(isSuggested);
        assertThat(item.details().command().contains("--max-deliveries=5")).isEqualTo(isSuggested);
    }

    @Test
    void aStandbyIsIdleByDesign() {
        cluster.clients.add(MemberRows.client(1, "amqp", "packer", 1, 0));
        cluster.clients.add(MemberRows.client(2, "amqp", "standby", 1, 0));
        MemberRows.observe(
                cluster,
                false,
                List.of(
                        new MemberState(FIRST, NOW, 200, 20_000, 100, 20, 0, 1_000, -1, null, null),
                        new MemberState(new Ref(1, 2), NOW, 0, 0, 0, 0, 0, 0, 20_000, null, null)),
                List.of());

        assertThat(items()).isEmpty();
    }

    @Test
    void aConnectionThatIsYoungerThanTheEvidenceIsNotBlamed() {
        cluster.clients.add(MemberRows.client(1, "amqp", "newcomer", NOW - 1_000, 0));
        MemberRows.observe(
                cluster,
                true,
                List.of(),
                List.of(new Loop(7, List.of(new Holder(FIRST, 50, 0, 0, NOW - 60_000, NOW - 30_000)), false)));

        assertThat(items()).isEmpty();
    }

    @Test
    void aCauseReplacesTheLagOfItsGroupUnlessItIsExpected() {
        cluster.billing = Diagnosis.of(Diagnosis.Kind.BEHIND);
        observe("amqp", "packer", silent());
        assertThat(items()).extracting(Item::kind).containsExactly("no-acks");

        cluster.list().expect(AttentionView.Expected.of(items().getFirst()), Rights.ROOT);

        assertThat(items()).extracting(Item::kind).containsExactly("lagging-group");
    }

    @ParameterizedTest
    @CsvSource({"0,", "4, 'packer rejected 4 messages of group billing on orders, each after several deliveries.'"})
    void aFewDiscardedMessagesAreListedIfTheyWereRetried(int retried, String text) {
        cluster.keepsDeadLetters = false;
        Episode rejections = new Episode(4, 0, retried, 200, NOW - 60_000, NOW, 10);
        observe("nats", "packer", new MemberState(FIRST, NOW, 0, 0, 0, 200, 0, 100, -1, null, rejections));

        assertThat(items())
                .extracting(Item::text)
                .isEqualTo(Stream.ofNullable(text).toList());
    }

    @Test
    void dismissingRejectionsDismissesTheDeadLettersThatTheyExplain() {
        cluster.addDeadLetter();
        cluster.storedLetters = 3;
        observe(
                "nats",
                "packer",
                new MemberState(
                        FIRST, NOW, 0, 0, 0, 20, 0, 100, -1, null, new Episode(3, 0, 0, 20, NOW - 1_000, NOW, 10)));
        assertThat(items()).extracting(Item::kind).containsExactly("rejections");

        cluster.list().dismiss(AttentionView.Dismissal.of(items().getFirst()), Rights.ROOT);

        assertThat(items()).isEmpty();
    }

    @Test
    void onlyAnAdministratorLearnsTheProcessOrTheUser() {
        observe("amqp", "", silent());
        Item item = items().getFirst();
        Rights reader =
                new Rights("ann", UserKind.MANAGEMENT, new Role(List.of("orders"), List.of(), List.of(), List.of()));

        assertThat(item.text()).startsWith("pack.py holds 9 messages");
        assertThat(cluster.list().view(3, reader).items())
                .singleElement()
                .asString()
                .contains("An unnamed AMQP client")
                .doesNotContain("pack.py", "shop", "127.0.0.1");

        cluster.list().expect(AttentionView.Expected.of(item), Rights.ROOT);

        assertThat(cluster.list().view(3, reader).expected())
                .singleElement()
                .asString()
                .doesNotContain("pack.py");
    }

    private static MemberState silent() {
        return new MemberState(FIRST, NOW, 9, 70_000, 70_000, 0, 0, 0, -1, null, null);
    }

    private void observe(String protocol, String name, MemberState member) {
        cluster.clients.add(MemberRows.client(1, protocol, name, 1, 0));
        MemberRows.observe(cluster, true, List.of(member), List.of());
    }

    private List<Item> items() {
        return ProblemDisplaysTest.view(cluster).items();
    }
}
