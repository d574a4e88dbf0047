package dev.stationmaster.gateway;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.stationmaster.testing.ProductClasses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Keeps the rooms of the gateway apart.
class GatewayArchitectureTest {
    private static final String ROOT = "dev.stationmaster.gateway";
    private static JavaClasses classes;

    @BeforeAll
    static void read() {
        classes = ProductClasses.in(ROOT);
    }

    private static void onlyIn(String library, String room, String because) {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "." + room + "..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .because(because)
                .check(classes);
    }

    /// A retained class graph lengthens every later full collection in this JVM.
    @AfterAll
    static void releaseClasses() {
        classes = null;
    }

    @Test
    void aLibraryLivesInOneRoom() {
        onlyIn("io.netty..", "http", "use cases must not know how HTTP is spoken");
        onlyIn("org.brotli..", "http", "bodies reach the rest unpacked");
        onlyIn("io.nats..", "broker", "the port to the brokers is what the rest sees");
        onlyIn("io.micrometer..", "export", "only the exporter knows how metrics are written");
        onlyIn("com.github.victools..", "openapi", "elsewhere a record says what JSON it is");
    }

    @Test
    void databasesAndTheInsidesOfOtherModulesStayOutside() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.sql..", "javax.sql..", "org.jdbi..", "org.postgresql..", "dev.stationmaster.metadata.*..")
                .because("the gateway is a client of the brokers and of the metadata's face")
                .check(classes);
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("dev.stationmaster.engine..")
                        .and(not(resideInAnyPackage(
                                "dev.stationmaster.engine.contract..",
                                "dev.stationmaster.engine.input",
                                "dev.stationmaster.engine.message",
                                "dev.stationmaster.engine.metrics.registry",
                                "dev.stationmaster.engine.net.http",
                                "dev.stationmaster.engine.schema"))))
                .because("brokers are other processes: what crosses their border is all that is known of them, and how"
                        + " schemas and headers are read, which is pure and must be the same on both sides")
                .check(classes);
    }

    @Test
    void useCasesKnowNoHttp() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + ".attention..",
                        ROOT + ".auth..",
                        ROOT + ".bucket..",
                        ROOT + ".produce..",
                        ROOT + ".consume..",
                        ROOT + ".compat..",
                        ROOT + ".cluster..",
                        ROOT + ".map..",
                        ROOT + ".message..",
                        ROOT + ".schema..",
                        ROOT + ".station..",
                        ROOT + ".deadletter..",
                        ROOT + ".mend..",
                        ROOT + ".jobs..",
                        ROOT + ".notify..",
                        ROOT + ".audit..",
                        ROOT + ".user..",
                        ROOT + ".sdk..",
                        ROOT + ".watch..",
                        ROOT + ".events..",
                        ROOT + ".history..",
                        ROOT + ".broker..",
                        ROOT + ".status..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".http..")
                .because("they are reached over HTTP today, and tested without")
                .check(classes);
    }

    @Test
    void endpointDeclarationsAreIndependentOfTheServer() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".api..", ROOT + ".endpoint..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + ".http..", ROOT + ".management..", ROOT + ".permission..")
                .because("the Java client uses them too")
                .check(classes);
    }

    @Test
    void mendingIsPure() {
        classes()
                .that()
                .resideInAPackage(ROOT + ".mend..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        ROOT,
                        ROOT + ".mend..",
                        ROOT + ".contract..",
                        "dev.stationmaster.engine.contract.filter..",
                        "java.lang..",
                        "java.math..",
                        "java.nio",
                        "java.nio.charset..",
                        "java.util..",
                        "com.google.re2j..",
                        "tools.jackson..",
                        "org.jspecify..")
                .because("a preview must show what a sending does")
                .check(classes);
    }

    @Test
    void onlyBootKnowsEverybody() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".boot..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".boot..")
                .because("rooms are put together in one place")
                .check(classes);
    }

    @Test
    void roomsHaveNoCycles() {
        slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(classes);
    }
}
