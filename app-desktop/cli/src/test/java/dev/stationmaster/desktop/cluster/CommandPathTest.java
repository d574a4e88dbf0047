package dev.stationmaster.desktop.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.boot.QuorumRecovery;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.testing.ProductClasses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class CommandPathTest {
    private static JavaClasses imported =
            ProductClasses.in("dev.stationmaster.desktop.cluster", "dev.stationmaster.desktop.cli");

    /// A retained class graph lengthens every later full collection in this JVM.
    @AfterAll
    static void releaseClasses() {
        imported = null;
    }

    @Test
    void commandsPrintOnlyThroughOutput() {
        noClasses()
                .that()
                .resideInAPackage("..cli..")
                .and()
                .doNotHaveSimpleName("Output")
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .because("Output escapes the text of users and servers")
                .check(imported);
    }

    @Test
    void theSupervisorKnowsOnlyTheFacesOfOtherModules() {
        noClasses()
                // These two run a node or a gateway in their own process, without a supervisor.
                .that(not(belongToAnyOf(NodeService.class, GatewayService.class)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "dev.stationmaster.engine.*..",
                                "dev.stationmaster.metadata.*..",
                                "dev.stationmaster.gateway.boot..",
                                "dev.stationmaster.gateway.http..")
                        .and(not(resideInAnyPackage(
                                "dev.stationmaster.engine.contract..", "dev.stationmaster.engine.input..")))
                        .and(not(belongToAnyOf(
                                ClusterStorage.class, QuorumRecovery.class, Topology.class, ScalePhase.class))))
                .because("they are other processes; only the files of stopped nodes are handled here")
                .check(imported);
    }
}
