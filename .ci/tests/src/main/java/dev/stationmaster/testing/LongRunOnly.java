package dev.stationmaster.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/// Marks a test that runs only in `./verify --long`: a slow variant of something that the usual run also covers.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(value = "dev.stationmaster.testing.TestRun#isLong", disabledReason = "only in the long run")
public @interface LongRunOnly {}
