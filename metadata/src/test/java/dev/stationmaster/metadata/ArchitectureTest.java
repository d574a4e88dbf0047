package dev.stationmaster.metadata;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static JavaClasses imported = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.stationmaster.metadata");

    /// A retained class graph lengthens every later full collection in this JVM.
    @AfterAll
    static void releaseClasses() {
        imported = null;
    }

    @Test
    void roomsBesideTheFaceHaveNoCycles() {
        slices().matching("dev.stationmaster.metadata.(*)..")
                .should()
                .beFreeOfCycles()
                .because("the face names all rooms in its factories, but the rooms stay apart")
                .check(imported);
    }

    @Test
    void databaseLibrariesStayInTheirRooms() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..metadata.postgres..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.jdbi..", "com.zaxxer..", "org.flywaydb..")
                .because("stores are used through their interfaces")
                .check(imported);
        noClasses()
                .that()
                .resideOutsideOfPackages("..metadata.postgres..", "..metadata.embedded..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "org.postgresql..")
                .because("SQL is beside the stores")
                .check(imported);
    }

    @Test
    void onlyTheEmbeddedRoomStartsProcesses() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..metadata.embedded..")
                .should()
                .dependOnClassesThat()
                .areAssignableTo(ProcessBuilder.class)
                .because("a store must not fork")
                .check(imported);
    }
}
