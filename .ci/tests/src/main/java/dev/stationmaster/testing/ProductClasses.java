package dev.stationmaster.testing;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/// Separates the product's classes from test classes, which share their packages and can come from test JARs.
public final class ProductClasses {
    private ProductClasses() {}

    /// Imports packages and their subpackages for architecture rules.
    public static JavaClasses in(String... packages) {
        return new ClassFileImporter()
                .withImportOption(location -> isProduct(location.asURI().toString()))
                .importPackages(packages);
    }

    public static boolean contains(Class<?> type) {
        return isProduct(
                type.getProtectionDomain().getCodeSource().getLocation().toString());
    }

    private static boolean isProduct(String location) {
        return !location.contains("/test-classes/") && !location.contains("-tests.jar");
    }
}
