package dev.stationmaster.desktop.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Marks tests that run the [Product], whose launcher is a shell script. An assumption would not do: what clears up
/// after the tests would still run, and find no cluster.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell and signals; see installers/try")
@interface NeedsPosix {}
