package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.group.FeatureLevel;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicInteger;

/// Makes a running node behave as it does beside nodes of an earlier release. The product never lowers its level.
public final class FeatureLevels {
    private FeatureLevels() {}

    public static void set(StationServices node, int level) throws ReflectiveOperationException {
        Field current = FeatureLevel.class.getDeclaredField("current");
        current.setAccessible(true);
        FeatureLevel features =
                node.openDetached("", "test", "test").backend().groups().features();
        ((AtomicInteger) current.get(features)).set(level);
    }
}
