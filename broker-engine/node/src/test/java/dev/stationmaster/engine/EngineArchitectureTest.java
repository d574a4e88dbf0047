package dev.stationmaster.engine;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.stationmaster.testing.ProductClasses;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The arrows between the rooms of the engine, and which room a foreign library lives in.
class EngineArchitectureTest {
    private static final String ROOT = "dev.stationmaster.engine";

    /// From the composition root down to the words that everybody speaks: a room may use those after it, never before.
    private static final List<String> ROOMS = List.of(
            "boot",
            "config",
            "mqtt",
            "amqp",
            "grpc",
            "protocolserver",
            "stationclient",
            "nodeapi",
            "scaling",
            "monitor",
            "leaf",
            "link",
            "net",
            "session",
            "protocol",
            "ingest",
            "stationapi",
            "backup",
            "station",
            "deadletter",
            "leader",
            "delivery",
            "copying",
            "jsapi",
            "account",
            "auth",
            "meta",
            "browse",
            "partition",
            "group",
            "origin",
            "replication",
            "tls",
            "stream",
            "schedule",
            "consumer",
            "storage",
            "router",
            "schema",
            "subject",
            "message",
            "error",
            "sequence",
            "image",
            "time",
            "metrics",
            "contract",
            "amqpcodec",
            "input",
            "worker");

    private static JavaClasses engine;

    @BeforeAll
    static void readClasses() {
        engine = ProductClasses.in(ROOT);
    }

    /// A retained class graph lengthens every later full collection in this JVM.
    @AfterAll
    static void releaseClasses() {
        engine = null;
    }

    @Test
    void everyRoomIsInTheList() {
        Set<String> found = engine.stream()
                .filter(type -> !type.getPackageName().equals(ROOT))
                .map(type -> type.getPackageName().substring(ROOT.length() + 1).split("\\.")[0])
                .collect(Collectors.toSet());
        assertThat(found).containsExactlyInAnyOrderElementsOf(ROOMS);
    }

    @Test
    void roomsUseOnlyThoseAfterThem() {
        for (int i = 1; i < ROOMS.size(); i++) {
            noClasses()
                    .that(resideInAPackage(ROOT + "." + ROOMS.get(i) + ".."))
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(rooms(ROOMS.subList(0, i).toArray(String[]::new))))
                    .because("an arrow that turns round ties two rooms together")
                    .check(engine);
        }
    }

    @Test
    void whatRunsAGroupKnowsNoStreams() {
        noClasses()
                .that(resideInAnyPackage(rooms("group", "origin")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(rooms("stream", "consumer"))
                .because("a group runs any state: that of names just as that of streams")
                .check(engine);
    }

    @Test
    void whatIsReplicatedKnowsNoRouter() {
        noClasses()
                .that(resideInAPackage(ROOT + ".partition.."))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".router..")
                .because("apply tells what the leader shall do and does nothing itself")
                .check(engine);
    }

    @Test
    void nettyLivesWhereSocketsAre() {
        noClasses()
                .that(not(resideInAnyPackage(rooms(
                        "net",
                        "protocol",
                        "session",
                        "monitor",
                        "link",
                        "leaf",
                        "protocolserver",
                        "mqtt",
                        "amqp",
                        "amqpcodec",
                        "grpc"))))
                .and()
                .doNotHaveSimpleName("NatsArchiveWriter") // uses only the Snappy codec
                .and()
                .doNotHaveSimpleName("ProtocolPart") // only passes channels to their servers
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..")
                .because("nothing below the router knows that sockets exist")
                .check(engine);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mqtt", "amqp", "grpc"})
    void aProtocolReachesStationsOnlyThroughTheStationClient(String protocol) {
        String[] allowed = rooms(
                protocol,
                "protocolserver",
                "stationclient",
                "net",
                "session",
                "message",
                "subject",
                "contract",
                "amqpcodec",
                "time",
                "input");
        noClasses()
                .that(resideInAPackage(ROOT + "." + protocol + ".."))
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "..").and(not(resideInAnyPackage(allowed))))
                .because("a station is the same thing for every protocol")
                .check(engine);
    }

    @Test
    void oneClassUsesTheInternalsOfTheRabbitMqClient() {
        noClasses()
                .that(not(fullName(ROOT + ".amqp.MethodCodec")))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.rabbitmq.client.impl..")
                .because("that API may change with any release, and its readers must not see unchecked input")
                .check(engine);
    }

    @Test
    void ratisLivesBehindItsPort() {
        noClasses()
                .that(not(resideInAPackage(ROOT + ".replication.ratis..")))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis..")
                .because("the replicated log is a port; its adapter can be replaced")
                .check(engine);
    }

    @Test
    void protobufLivesInItsRoom() {
        noClasses()
                .that(not(resideInAPackage(ROOT + ".schema.protobuf..")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.squareup.wire..", "okio..", "kotlin..")
                .because("who asks about a schema does not care what it is written in")
                .check(engine);
        noClasses()
                .that(not(resideInAnyPackage(rooms("schema.protobuf", "grpc"))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.google.protobuf..")
                .because("only Protobuf schemas and the gRPC API have Protobuf messages")
                .check(engine);
    }

    @Test
    void grpcJavaStaysInTheGrpcPackage() {
        noClasses()
                .that(not(resideInAPackage(ROOT + ".grpc..")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.grpc..", "dev.stationmaster.grpc..")
                .because("a node that does not serve gRPC should not load its classes")
                .check(engine);
    }

    @Test
    void guavaIsOnlyADependencyOfGrpcJava() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.google.common..")
                .because("grpc-java decides its version, and the JDK has what we need")
                .check(engine);
    }

    @Test
    void graphqlJavaLivesWithItsKindOfSchema() {
        noClasses()
                .that(not(resideInAPackage(ROOT + ".schema.graphql..")))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("graphql..")
                .because("each kind of schema has a room of its own, with the library that knows it")
                .check(engine);
    }

    @Test
    void avroLivesInItsRoom() {
        noClasses()
                .that(not(resideInAPackage(ROOT + ".schema.avro..")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.apache.avro..", "com.fasterxml.jackson.core..", "com.fasterxml.jackson.databind..")
                .because("it brings an older Jackson, which must not be taken for ours")
                .check(engine);
    }

    @Test
    void fileChannelsLiveInStorage() {
        noClasses()
                .that(not(resideInAnyPackage(rooms("storage", "replication.local", "image", "boot"))))
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.nio.channels.FileChannel")
                .because(
                        "streams have one room for what is on disk, a log of its own another; boot only locks its directory")
                .check(engine);
    }

    @Test
    void databaseAccessStaysInTheMetadataModule() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "org.jdbi..", "com.zaxxer..", "org.postgresql..")
                .because("stores are interfaces of the metadata module")
                .check(engine);
    }

    @Test
    void pureRoomsKnowNoRuntime() {
        noClasses()
                .that(resideInAnyPackage(rooms("subject", "message", "stream", "consumer", "error")))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "io.netty..", "org.apache.ratis..", "java.nio.channels..", "java.nio.file..", "java.net.."))
                .because("what has no threads, clocks and files can be simulated")
                .check(engine);
    }

    @Test
    void vocabularyDependsOnNothingOfOurs() {
        String[] words =
                rooms("subject", "message", "error", "time", "metrics", "contract", "amqpcodec", "input", "worker");
        noClasses()
                .that(resideInAnyPackage(words))
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "..").and(not(resideInAnyPackage(words))))
                .because("everybody speaks these words")
                .check(engine);
    }

    @Test
    void theProtocolKnowsNoSessionsAndNoPolicy() {
        noClasses()
                .that(resideInAPackage(ROOT + ".protocol.."))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(rooms("session", "auth", "router", "net", "group", "origin", "partition"))
                .because("bytes are one thing, what is allowed another")
                .check(engine);
    }

    @Test
    void sessionsReachTheRestThroughTheRouter() {
        noClasses()
                .that(resideInAnyPackage(rooms("session", "protocol", "net")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(rooms(
                        "partition",
                        "group",
                        "origin",
                        "leader",
                        "delivery",
                        "jsapi",
                        "stationapi",
                        "replication",
                        "storage",
                        "link"))
                .because("a client's conversation does not know what is behind a subject")
                .check(engine);
    }

    @Test
    void roomsAreNotNamedAfterNothing() {
        classes()
                .should()
                .resideOutsideOfPackages("..util..", "..common..", "..helper..", "..manager..")
                .because("a helper sits beside its only user")
                .check(engine);
    }

    private static DescribedPredicate<JavaClass> fullName(String name) {
        return DescribedPredicate.describe(name, type -> type.getFullName().equals(name));
    }

    private static String[] rooms(String... names) {
        String[] packages = new String[names.length];
        for (int i = 0; i < names.length; i++) {
            packages[i] = ROOT + "." + names[i] + "..";
        }
        return packages;
    }
}
