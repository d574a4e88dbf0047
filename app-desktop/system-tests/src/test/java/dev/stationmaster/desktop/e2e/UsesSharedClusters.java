package dev.stationmaster.desktop.e2e;

import dev.stationmaster.testing.StartsProcesses;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Marks a test class that uses [SharedClusters]. `./verify` runs all of them in one JVM.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@StartsProcesses
@Tag("shared-clusters")
@interface UsesSharedClusters {}
