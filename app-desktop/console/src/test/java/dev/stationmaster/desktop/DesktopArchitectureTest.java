package dev.stationmaster.desktop;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.testing.ProductClasses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class DesktopArchitectureTest {
    private static final String ROOT = "dev.stationmaster.desktop";
    private static JavaClasses imported = ProductClasses.in(ROOT);

    /// A retained class graph lengthens every later full collection in this JVM.
    @AfterAll
    static void releaseClasses() {
        imported = null;
    }

    @Test
    void viewModelsKnowNoScene() {
        noClasses()
                .that()
                .haveSimpleNameEndingWith("Model")
                .or()
                .resideInAnyPackage(ROOT + ".live..", ROOT + ".task..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("javafx.scene..", "javafx.stage..")
                .because("they are tested without a toolkit")
                .check(imported);
    }

    @Test
    void onlyTheTaskRoomMakesThreads() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".feature..", ROOT + ".shell..", ROOT + ".control..", ROOT + ".theme..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.Thread")
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent")
                .because("all work off the FX thread goes through background tasks")
                .check(imported);
    }

    @Test
    void otherModulesAreKnownByTheirPublicFacesAlone() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + ".feature..", ROOT + ".shell..", ROOT + ".control..", ROOT + ".link..", ROOT + ".boot..")
                .and()
                .doNotHaveSimpleName("NodeTrainingMain") // is a node itself, during the build
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "dev.stationmaster.engine.(*)..",
                                "dev.stationmaster.metadata.(*)..",
                                "dev.stationmaster.gateway.http..")
                        .and(not(resideInAnyPackage(
                                "dev.stationmaster.engine.contract..", "dev.stationmaster.engine.input"))))
                .because("the console talks to a cluster through its API")
                .check(imported);
    }

    @Test
    void oneControlKnowsTheIncubatorsText() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.control\\.CodeAreaPane(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("jfx.incubator..")
                .because("what an incubator gives may change with each release")
                .check(imported);
    }

    @Test
    void onlyTheLinkSpeaksHttp() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".link..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.net.http..")
                .because("console and command line have one client, with one idea of patience")
                .check(imported);
    }

    @Test
    void controlsKnowNeitherFeaturesNorTheShell() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".control..", ROOT + ".theme..", ROOT + ".task..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + ".feature..", ROOT + ".shell..", ROOT + ".link..")
                .check(imported);
    }

    @Test
    void whatAScreenFollowsEndsWithIt() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".feature..")
                .and()
                .haveSimpleNameNotEndingWith("Model")
                .should()
                .callMethodWhere(target(nameMatching("subscribe|addListener"))
                        .and(target(owner(assignableTo("javafx.beans.Observable")))))
                .because("subscriptions are taken through the screen's Lifetime")
                .check(imported);
    }

    @Test
    void featuresCreateNoLifetime() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".feature..")
                .should()
                .callConstructor(Lifetime.class)
                .because("the shell ends the lifetime of a screen, and DialogService that of a dialog")
                .check(imported);
    }

    @Test
    void featuresDoNotKnowEachOther() {
        slices().matching(ROOT + ".feature.(*)..")
                .should()
                .notDependOnEachOther()
                .check(imported);
        slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(imported);
    }
}
